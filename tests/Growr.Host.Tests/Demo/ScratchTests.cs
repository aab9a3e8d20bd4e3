using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Demo;

/// <summary>What a demo without a folder leaves behind.</summary>
[Slow]
public sealed class ScratchTests
{
    [Theory, InlineData("Starting a node"), InlineData("opens a project")]
    public async Task A_demo_that_is_stopped_in_the_middle_ends_with_130_and_leaves_nothing_behind(string said)
    {
        using var temp = new TestFolder();
        await using var demo = GrowrProcess.StartIn(temp.Path, "demo");
        await demo.SaysAsync(said);
        Assert.NotEmpty(Directory.GetDirectories(temp.Path, "growr-demo-*"));
        await demo.SignalAsync("INT");
        var ended = await demo.EndAsync();
        Assert.Equal(130, ended.ExitCode);
        Assert.Contains("stopped before it had finished", ended.Errors[^1], StringComparison.Ordinal);
        // The runtime's own debugging pipe aside.
        Assert.DoesNotContain(Directory.GetFileSystemEntries(temp.Path), entry => !Path.GetFileName(entry).StartsWith("clr-", StringComparison.Ordinal)
            && !Path.GetFileName(entry).StartsWith("dotnet-", StringComparison.Ordinal));
    }
}
