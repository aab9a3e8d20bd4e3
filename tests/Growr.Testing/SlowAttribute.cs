using Xunit.v3;

namespace Growr.Testing;

/// <summary>
/// Leaves tests to <c>tests/run full</c> that need nothing but time, or whose course depends on real time.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    public const string Trait = "Slow";

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, "true")];
}
