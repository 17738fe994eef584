// A preloaded library that makes the calls fail that Linux has and macOS lacks, so that tests on
// Linux run the fallback paths on which macOS depends.

#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdarg.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static int fail(int number) {
  errno = number;
  return -1;
}

// The writer of a pipe cannot ask how many bytes are unread.
int ioctl(int descriptor, unsigned long request, ...) {
  va_list arguments;
  va_start(arguments, request);
  void *argument = va_arg(arguments, void *);
  va_end(arguments);
  if (request == TIOCOUTQ || request == FIONREAD) return fail(ENOTTY);
  return syscall(SYS_ioctl, descriptor, request, argument);
}

// A pipe cannot be resized.
int fcntl(int descriptor, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  void *argument = va_arg(arguments, void *);
  va_end(arguments);
  if (command == F_SETPIPE_SZ) return fail(EINVAL);
  return syscall(SYS_fcntl, descriptor, command, argument);
}

int fcntl64(int descriptor, int command, ...) __attribute__((alias("fcntl")));

int sched_getaffinity(pid_t process, size_t size, cpu_set_t *set) { return fail(ENOSYS); }

int timerfd_create(int clock, int flags) { return fail(ENOSYS); }

int clock_getcpuclockid(pid_t process, clockid_t *clock) { return ENOSYS; }
