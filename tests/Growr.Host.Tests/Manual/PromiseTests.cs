using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Manual;

public sealed partial class PromiseTests
{
    [Fact]
    public void Every_test_that_is_said_to_hold_a_promise_is_there()
    {
        var files = Directory.GetDirectories(Path.Combine(Sources.Root, "tests"), "*.Tests")
            .SelectMany(project => Directory.GetFiles(project, "*Tests.cs", SearchOption.AllDirectories))
            .ToLookup(Path.GetFileNameWithoutExtension);
        var named = Test().Matches(new ManualPage("tests/Growr.Host.Tests/Manual/promises.md").Text);
        Assert.NotEmpty(named);
        Assert.All(named, test => Assert.Contains(files[test.Groups[1].Value], file =>
            File.ReadAllText(file).Contains($" {test.Groups[2].Value}(", StringComparison.Ordinal)));
    }

    [GeneratedRegex(@"`(\w+Tests)\.(\w+)`")]
    private static partial Regex Test();
}
