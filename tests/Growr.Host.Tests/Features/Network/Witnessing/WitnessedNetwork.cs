using System.Diagnostics.Metrics;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Host.Demo;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Witnessing;

/// <summary>A mirror and a lender that names it as its witness. A test starts the nodes that it needs.</summary>
public abstract class WitnessedNetwork : IAsyncLifetime
{
    private protected WitnessedNetwork() => (Witness, Reader, Third) =
        (new(Clock) { Changed = on => on with { Database = Database } }, new(Clock), new(Clock));

    private protected DemoClock Clock { get; } = new(new(2027, 1, 12, 9, 0, 0, TimeSpan.Zero));
    private protected string? Database { get; set; }
    private protected TestNode Witness { get; }
    private protected TestNode Reader { get; }
    private protected TestNode Third { get; }
    private protected TwoFacedLender Lender { get; private set; } = null!;

    /// <summary>A mirror that trusts the lender and cannot dial it.</summary>
    private protected NetworkSettings Waiting => Lender.Front.Seen with { IsMirror = true, Join = [] };

    public async ValueTask InitializeAsync() => Lender = await TwoFacedLender.StartAsync(Clock, Witness.Did);

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        var log = $"{Witness.Log}{Reader.Log}{Third.Log}";
        foreach (var node in (IAsyncDisposable[])[Third, Reader, Witness, Lender]) await node.DisposeAsync();
        TestContext.Current.TestOutputHelper!.Write(log);
        // Tests stop nodes that others have joined.
        Assert.All(log.Split('\n', StringSplitOptions.RemoveEmptyEntries), line => Assert.Contains("--join", line));
    }

    private protected async Task<OrganizationHeads?> HeadsAtAsync(TestNode node, bool history = false) =>
        (await Lender.Front.CallAsync<HeadList>(node, "heads", new GetHeads([Lender.Did], history), greets: false))
        .Organizations.SingleOrDefault();

    private protected async Task<bool> IsMarkedAsync(TestNode node) =>
        await node.Gate.Get<KnownOrganizations>().FindAsync(Lender.Did) is { IsInConflict: true };

    /// <summary>Waits until a node shows the book of loans as one face has it now.</summary>
    private protected static Task ShowsAsync(TestNode node, TwoFacedLender.Face face) => Wait.UntilAsync(async () =>
    {
        using var copy = await node.Node.Copies.OpenAsync(face.Loans.Core.Key);
        return copy?.WithRows("agg/")?.Head.IsSameAs(face.Loans.Core.Head) == true;
    });

    /// <summary>The head of a book that a stranger copies whole from the mirror; null if it is not served.</summary>
    private protected async Task<string?> ServedAsync(CoreKey book)
    {
        var stop = TestContext.Current.CancellationToken;
        await using var stranger = await LonePeer.StartAsync();
        using var line = await stranger.Peers.DialAsync(Witness.Node.Endpoint, stop);
        using var copy = await line.OpenAsync(book, stop);
        if (copy is not null) await copy.CopyAllAsync(copy.Core.Head.LengthBlocks, stop);
        return copy?.Core.Head.TreeHash.ToHex();
    }

    private protected static async Task<string> RefusalOfAsync(Func<Task> call) =>
        (await Assert.ThrowsAsync<RefusedError>(call)).Refusal.Code;

    /// <summary>The value of one of the network's gauges.</summary>
    internal static long? Gauge(Gate gate, string name)
    {
        long? seen = null;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (gauge, by) =>
        {
            if (gauge.Meter == gate.Get<NetworkMetrics>().Meter && gauge.Name == $"growr.network.{name}")
                by.EnableMeasurementEvents(gauge);
        };
        listener.SetMeasurementEventCallback<long>((_, value, _, _) => seen = value);
        listener.Start();
        listener.RecordObservableInstruments();
        return seen;
    }
}
