/// Casts a value to its own type.
///
/// For generic code that has compared the types already; `as!` would ask the runtime again, at many times
/// the cost.
///
/// - Precondition: the two types are the same.
@inline(__always)
func identity<Source, Target>(_ value: Source, as target: Target.Type) -> Target {
  precondition(Source.self == Target.self, "the types must be identical")
  // SAFETY: by the precondition, the source and target types are identical.
  return unsafe unsafeBitCast(value, to: Target.self)
}
