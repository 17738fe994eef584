import Driving
import Libc
import Platform

StandardStreams.takePlaces()
let status = StressCommand.run()
ErrorStream.flush()
exit(status)
