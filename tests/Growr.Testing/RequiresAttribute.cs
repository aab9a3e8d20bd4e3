using Xunit.v3;

namespace Growr.Testing;

/// <summary>Gives tests the trait <c>Needs</c>, which leaves them to <c>tests/run full</c>.</summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class | AttributeTargets.Method)]
public sealed class RequiresAttribute(params Need[] needs) : Attribute, ITraitAttribute
{
    public const string Trait = "Needs";

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() =>
        [.. needs.Select(need => KeyValuePair.Create(Trait, need.ToString()))];

    /// <summary>
    /// Fails the running test unless it has the trait. A fixture calls this before it uses what is needed, so a missing
    /// trait is noticed on a machine that has everything, too.
    /// </summary>
    public static void Check(Need need)
    {
        var now = TestContext.Current;
        // Benchmarks use the fixtures outside any test.
        if ((now.Test?.Traits ?? now.TestClass?.Traits ?? now.TestCollection?.Traits) is { } traits)
            Assert.True(
                traits.TryGetValue(Trait, out var named) && named.Contains(need.ToString()),
                $"Add [Requires(Need.{need})] to the test, or to its class if a fixture of the class needs it.");
    }
}
