using Growr.Actors.Common;
using Growr.Host.Commands;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A lender's process, the relay in front of it, and the processes of a fund.</summary>
internal sealed class KilledPair : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Relay _relay;
    private readonly string _lenderDid;

    public KilledPair()
    {
        Clock = new(In("clock"));
        (Lender, Fund, Second) = (new(In("lender"), Clock), new(In("fund"), Clock), new(In("second"), Clock));
        (_relay, _lenderDid) = (new(Lender.Port), NetworkCommand.DidOf(Lender.Data));
    }

    public LeapingClock Clock { get; }

    public NodeProcess Lender { get; }

    public NodeProcess Fund { get; }

    /// <summary>Another member, if the fund is a cluster.</summary>
    public NodeProcess Second { get; }

    /// <summary>The options by which a fund finds the lender.</summary>
    public string[] Joining => ["--join", _relay.Address, "--trust", _lenderDid];

    public string In(string name) => Path.Combine(_folder.Path, name);

    public async Task<Office> OpenLenderAsync(string fundDid)
    {
        await Lender.StartAsync("--network-address", _relay.Address, "--trust", fundDid);
        return await Office.OpenAsync(await Lender.OperatorAsync(), () => Lender.Public, Clock);
    }

    /// <summary>Takes a step, and kills a process before the other side has heard of it.</summary>
    /// <param name="deal">The investment.</param>
    /// <param name="move">The step.</param>
    /// <param name="victim">Who is killed.</param>
    /// <param name="isDelivered">True to let the lender store an investor's step first, and lose its answer.</param>
    public async Task KillAtAsync(Investment deal, Move move, NodeProcess victim, bool isDelivered)
    {
        TaskCompletionSource stored = new(), killed = new();
        await deal.Office.Admin.ClientAsync();
        _relay.IsCut = !isDelivered;
        _relay.BeforeAnswer = !isDelivered ? null : async () =>
        {
            if (!await deal.IsStoredAsync(move))
                return;
            stored.TrySetResult();
            await killed.Task;
            throw new IOException("The answer is lost.");
        };
        await deal.TakeAsync(move);
        if (isDelivered)
            await stored.Task.WaitAsync(TimeSpan.FromMinutes(1));
        if (Investment.IsInvestors(move))
        {
            await deal.LookAsync();
            Assert.NotNull(deal.Seen.Text("waitingStep"));
            Assert.Equal(isDelivered, await deal.IsStoredAsync(move));
        }
        await victim.KillAsync();
        killed.SetResult();
        (_relay.BeforeAnswer, _relay.IsCut) = (null, false);
    }

    public async ValueTask DisposeAsync()
    {
        await Second.DisposeAsync();
        await Fund.DisposeAsync();
        await Lender.DisposeAsync();
        await _relay.DisposeAsync();
        _folder.Dispose();
    }
}
