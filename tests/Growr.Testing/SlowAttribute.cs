using Xunit.v3;

namespace Growr.Testing;

/// <summary>
/// Keeps tests out of the quick run, even if <c>tests/plan.txt</c> lists their class or project for it.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    public const string Trait = "Slow";

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, "true")];
}
