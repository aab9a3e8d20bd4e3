using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Manual;

public sealed partial class PromiseTests
{
    [Fact]
    public void Every_test_that_is_said_to_hold_a_promise_is_there()
    {
        var files = TestFiles();
        var named = Test().Matches(new ManualPage("tests/Growr.Host.Tests/Manual/promises.md").Text);
        Assert.NotEmpty(named);
        Assert.All(named, test => Assert.Contains(files[test.Groups[1].Value], file =>
            File.ReadAllText(file).Contains($" {test.Groups[2].Value}(", StringComparison.Ordinal)));
    }

    [Fact]
    public void Every_invariant_names_tests_that_are_there()
    {
        var files = TestFiles();
        var rows = Invariant().Matches(new ManualPage("docs/internals/invariants.md").Text);
        Assert.NotEmpty(rows);
        Assert.All(rows, row =>
        {
            var named = TestClass().Matches(row.Value);
            Assert.True(named.Count > 0, $"No test is named in {row.Value}");
            Assert.All(named, test => Assert.True(files.Contains(test.Groups[1].Value), $"{test.Value} is missing."));
        });
    }

    private static ILookup<string?, string> TestFiles() =>
        Directory.GetDirectories(Path.Combine(Sources.Root, "tests"), "*.Tests")
            .SelectMany(project => Directory.GetFiles(project, "*Tests.cs", SearchOption.AllDirectories))
            .ToLookup(Path.GetFileNameWithoutExtension);

    /// <summary>A row of a table, but neither its heading nor the line below that.</summary>
    [GeneratedRegex(@"^\|(?! invariant \||-).*", RegexOptions.Multiline)]
    private static partial Regex Invariant();

    [GeneratedRegex(@"`(\w+Tests)`")]
    private static partial Regex TestClass();

    [GeneratedRegex(@"`(\w+Tests)\.(\w+)`")]
    private static partial Regex Test();
}
