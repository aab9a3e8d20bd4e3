using System.Net;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Features.Network.Hosts;

/// <summary>A lender at its old host, which keeps all its keys, and the host to which it will move.</summary>
public abstract class TwoHosts : IAsyncLifetime
{
    private static readonly DateOnly Month = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);

    private readonly List<IAsyncDisposable> _nodes = [];

    private protected ScriptedNode Old { get; private set; } = null!;

    private protected ScriptedNode New { get; private set; } = null!;

    private protected ScriptedLender Lender { get; } = Reporting(new ScriptedLender("Hill").Offers("p", "Hens"));

    /// <summary>The lender with the books of its new host, which have the same figures.</summary>
    private protected ScriptedLender Moved => field ??= Reporting(Lender.Moved().Offers("p", "Hens"));

    private protected DnsEndPoint[] Hosts => [Old.Address, New.Address];

    public async ValueTask InitializeAsync()
    {
        (Old, New) = (await HostAsync(), await HostAsync());
        Old.Show(Lender);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        foreach (var node in Enumerable.Reverse(_nodes)) await node.DisposeAsync();
    }

    private protected async Task<ScriptedNode> HostAsync()
    {
        var host = await ScriptedNode.StartAsync(TimeProvider.System);
        _nodes.Add(host);
        host.Show();
        return host;
    }

    private protected Follower Node(string? program = null)
    {
        var node = new Follower(program);
        _nodes.Add(node);
        return node;
    }

    /// <summary>A mirror that trusts both hosts, and has signed the lender's books.</summary>
    private protected async Task<Follower> WitnessAsync(string? program = null)
    {
        var witness = Node(program);
        await witness.StartAsync(Hosts, [Old.Did, New.Did], isMirror: true);
        await witness.ShowsAsync(Lender, "witnessedMonths", "{witnessedMonths:1}");
        return witness;
    }

    private protected static ScriptedLender Reporting(ScriptedLender lender, int loans = 10) =>
        lender.Reports("p", Month, loans);

    private protected Task ReportAsync(Follower to, Conflict proof) =>
        Old.CallAsync<ReportConflict.Heard>(to.Address, "reportConflict", new ReportConflict(Lender.Did, proof));

    private protected async Task<IReadOnlyList<Conflict>> ServedAsync(Follower by) =>
        (await New.CallAsync<HeadList>(by.Address, "heads", new GetHeads([Lender.Did]))).Organizations
        .SingleOrDefault()?.Conflicts ?? [];

    /// <summary>What anybody with the keys of the old host can sign.</summary>
    private protected Conflict Forge(string how)
    {
        var forger = how == "invent" ? Reporting(Lender.Moved()) : Reporting(Lender.Forked(), loans: 99);
        var (genuine, forged) = (Lender.Loans.Core, forger.Loans.Core);
        if (how != "fork") return CutBack(forger) with { ListedIn = forger.ManifestAt(Old.Did) };
        Assert.True(SignedLog.TryRead(forged, forged.Head, forged.Head.LengthBlocks, out var shown));
        CoreConflict.Compare(genuine, 0, forged.Head.LengthBlocks, shown!, out var evidence, out _);
        return Conflict.Of(genuine.Key, evidence!);
    }

    private protected static Conflict CutBack(ScriptedLender lender)
    {
        var (book, keys) = (lender.Loans.Core, lender.Loans.Keys);
        book.Commit(Feed.PlanTruncate(book, Manifest.ForWriter(keys.PublicKey), keys, 2));
        return Conflict.Of(book.Key, book.Head);
    }

    /// <summary>Nodes tell each other times in whole seconds.</summary>
    private protected static Task NextSecondAsync()
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        return Wait.UntilAsync(() => TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() > now);
    }
}
