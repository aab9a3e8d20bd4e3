using Growr.Host.Commands;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>Real processes, killed with SIGKILL at the steps of an investment, and then away for ten days.</summary>
[Slow, Requires(Need.Tools)]
public sealed class KilledInvestingTests(ITestOutputHelper output)
{
    [Fact]
    public async Task An_investment_is_settled_once_whichever_node_is_killed_at_whichever_step()
    {
        await using var pair = new KilledPair();
        var office = await pair.OpenLenderAsync(NetworkCommand.DidOf(pair.Fund.Data));
        await pair.Fund.StartAsync(pair.Joining);
        var investor = await Office.InvestorAsync(await pair.Fund.OperatorAsync(), () => pair.Fund.Public, pair.Clock);

        foreach (var kills in Depth.Pick([Some()], [Some()], All()))
        {
            var deal = await office.OfferAsync(investor);
            foreach (var move in Enum.GetValues<Move>())
            {
                if (kills.Find(one => one.Move == move) is not { } kill)
                {
                    await deal.GoAsync(move, move);
                    continue;
                }
                var victim = kill.IsLender ? pair.Lender : pair.Fund;
                await pair.KillAtAsync(deal, move, victim, kill.IsDelivered);
                await pair.Clock.LeapAsync(TimeSpan.FromDays(10));
                // For a lender that has kept running, the leap is a jump of its clock.
                if (!kill.IsLender)
                    await office.ConfirmDateAsync(pair.Clock.GetUtcNow());
                await victim.StartAsync();
                // A lender that was off for so long doubts its clock, too.
                if (kill.IsLender)
                    await office.ConfirmDateAsync(pair.Clock.GetUtcNow());
                await deal.ArrivesAsync(move);
                output.WriteLine($"{kill}: {deal.Seen.GetProperty("status")}");
            }
            await deal.IsSettledOnceAsync();
            output.WriteLine("Settled, with each step and each payment once.");
        }
    }

    private static List<Kill>[] All() =>
    [
        .. from isDelivered in (bool[])[true, false]
           from isLender in (bool[])[true, false]
           select Enum.GetValues<Move>().Where(move => !isDelivered || Investment.IsInvestors(move))
               .Select(move => new Kill(move, isLender, isDelivered)).ToList(),
    ];

    /// <summary>Each node is killed once, one of them between the lender's storing and its answer.</summary>
    private static List<Kill> Some()
    {
        var all = All().SelectMany(kills => kills).ToArray();
        new Random(Depth.Seed).Shuffle(all);
        // An acceptance is the step that a lender would take twice.
        var first = all.First(kill => kill.IsDelivered && kill.Move == Move.Accept);
        return [first, all.First(kill => kill.IsLender != first.IsLender && kill.Move != first.Move)];
    }

    private sealed record Kill(Move Move, bool IsLender, bool IsDelivered);
}
