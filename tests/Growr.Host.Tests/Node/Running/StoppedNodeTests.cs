using System.Runtime.CompilerServices;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class StoppedNodeTests
{
    [Fact, Slow]
    public async Task A_late_read_opens_no_database_again()
    {
        using var folder = new TestFolder();
        var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path });
        var (journal, tables, accounts) = (node.Journal, node.Tenancy.Tables, node.Get<AccountsStore>());
        await node.DisposeAsync();
        Assert.Throws<ObjectDisposedException>(() => journal.NewestOffset());
        foreach (var file in tables.All) Assert.Throws<ObjectDisposedException>(() => file.Has("users"));
        await Assert.ThrowsAsync<ObjectDisposedException>(() => accounts.DoAsync(_ => Task.FromResult(true)));
    }

    [Fact]
    public void Waiting_for_what_never_happens_to_a_single_node_does_not_keep_it_in_memory()
    {
        var waiting = Waiting();
        GC.Collect();
        Assert.False(waiting.IsAlive);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference Waiting() => new(NodeFolder.Never.ContinueWith(_ => { }, TaskScheduler.Default));
}
