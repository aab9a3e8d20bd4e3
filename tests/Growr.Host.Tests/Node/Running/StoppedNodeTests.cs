using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class StoppedNodeTests
{
    [Fact, Slow]
    public async Task A_late_read_does_not_open_the_journal_again()
    {
        using var folder = new TestFolder();
        var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path });
        var journal = node.Journal;
        await node.DisposeAsync();
        Assert.Throws<ObjectDisposedException>(() => journal.NewestOffset());
    }
}
