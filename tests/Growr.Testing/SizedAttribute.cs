using Xunit.v3;

namespace Growr.Testing;

/// <summary>Marks quick tests that are larger in a full run, so that <c>tests/run rest</c> has them.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SizedAttribute : Attribute, ITraitAttribute
{
    public const string Trait = "Sized";

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, "true")];
}
