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
        var rows = Invariant().Matches(Invariants.Split(LocksHeading)[0]);
        Assert.NotEmpty(rows);
        Assert.All(rows, row =>
        {
            var named = TestClass().Matches(row.Value);
            Assert.True(named.Count > 0, $"No test is named in {row.Value}");
            Assert.All(named, test => Assert.True(files.Contains(test.Groups[1].Value), $"{test.Value} is missing."));
        });
    }

    [Fact]
    public void Every_keyed_lock_is_in_the_table_of_locks_and_every_row_names_a_file()
    {
        var files = Directory.GetFiles(Path.Combine(Sources.Root, "src"), "*.cs", SearchOption.AllDirectories);
        var listed = LockRow().Matches(Invariants.Split(LocksHeading)[1]).Select(row => row.Groups[1].Value).ToList();
        var owners = files.Where(file => File.ReadAllText(file).Contains(" KeyedLock", StringComparison.Ordinal))
            .Select(file => Path.GetFileNameWithoutExtension(file)).ToList();
        Assert.Equal(["KeyedLock"], owners.Except(listed));
        Assert.Empty(listed.Except(files.Select(file => Path.GetFileNameWithoutExtension(file))));
    }

    private const string LocksHeading = "\n## Locks\n";

    private static string Invariants => new ManualPage("docs/internals/invariants.md").Text;

    private static ILookup<string?, string> TestFiles() =>
        Directory.GetDirectories(Path.Combine(Sources.Root, "tests"), "*.Tests")
            .SelectMany(project => Directory.GetFiles(project, "*Tests.cs", SearchOption.AllDirectories))
            .ToLookup(Path.GetFileNameWithoutExtension);

    /// <summary>A row of a table, but neither its heading nor the line below that.</summary>
    [GeneratedRegex(@"^\|(?! invariant \||-).*", RegexOptions.Multiline)]
    private static partial Regex Invariant();

    [GeneratedRegex(@"^\| `(\w+)`", RegexOptions.Multiline)]
    private static partial Regex LockRow();

    [GeneratedRegex(@"`(\w+Tests)`")]
    private static partial Regex TestClass();

    [GeneratedRegex(@"`(\w+Tests)\.(\w+)`")]
    private static partial Regex Test();
}
