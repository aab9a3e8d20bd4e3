namespace Growr.Hypercore.Tests.Seeding;

public sealed class TestPlanTests
{
    private static readonly TestPlan Plan = new([
        "# A comment.",
        "[quick]", "Host.Cli", "Host.Rails.PayoutTests.One_story   # Another comment.",
        "[always]", "Host.Rails.PayoutTests", "*release*",
        "",
        "[turn1]", "Host.Rails",
        "[turn2]", "Interop",
    ]);

    [Theory]
    [InlineData("Growr.Host.Tests.Cli.UsageTests.Any", "quick")]
    [InlineData("Growr.Host.Tests.Rails.PayoutTests.One_story", "quick")]
    [InlineData("Growr.Host.Tests.Rails.PayoutTests.One_story_more", "always")]
    [InlineData("Growr.Host.Tests.Rails.Bitcoin.FeeTests.Any", "turn1")]
    [InlineData("Growr.Interop.Tests.Gateway.ReleasedSchemaTests.Any", "always")]
    [InlineData("Growr.Interop.Tests.Bee.BeeTests.Any", "turn2")]
    [InlineData("Growr.Host.Tests.Clients.NewTests.Any", "turn8")]
    public void A_test_belongs_to_the_first_suite_that_names_it_or_else_to_the_last_turn(string test, string suite) =>
        Assert.Equal(suite, Plan.SuiteOf(test, Trait("Other", "any"), hasChanged: false));

    [Theory]
    [InlineData("Slow", "true", false, "turn8")]
    [InlineData("Needs", "Root", false, "turn8")]
    [InlineData("Needs", "Deep", false, "deep")]
    [InlineData("Other", "any", true, "quick")]
    [InlineData("Slow", "true", true, "always")]
    [InlineData("Needs", "Deep", true, "deep")]
    public void A_marked_test_is_never_quick_and_waits_for_its_turn_unless_it_has_changed(
        string trait, string value, bool hasChanged, string suite) =>
        Assert.Equal(suite, Plan.SuiteOf("Growr.Host.Tests.Cli.UsageTests.Any", Trait(trait, value), hasChanged));

    [Theory]
    [InlineData("[turn9]")]
    [InlineData("Host.Cli")]
    public void A_line_outside_the_known_suites_is_refused(string line) =>
        Assert.Contains(line, Assert.Throws<FormatException>(() => new TestPlan([line])).Message);

    [Theory]
    [InlineData("tests/Growr.Host.Tests/Api/BaseTests.cs", true)]
    [InlineData("README.md\ntests/Growr.Host.Tests/Api/DerivedTests.cs", true)]
    [InlineData("tests/Growr.Actors.Tests/Api/DerivedTests.cs", false)]
    [InlineData("", false)]
    public void A_test_changes_with_the_file_of_its_method_or_of_its_class(string paths, bool hasChanged) =>
        Assert.Equal(hasChanged, new ChangedTests(paths)
            .Contains("Growr.Host.Tests.Api.DerivedTests", "/clone/tests/Growr.Host.Tests/Api/BaseTests.cs"));

    private static Dictionary<string, HashSet<string>> Trait(string name, string value) => new() { [name] = [value] };
}
