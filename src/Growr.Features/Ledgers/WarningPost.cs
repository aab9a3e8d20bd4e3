using System.Collections.Immutable;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Tenancy;

namespace Growr.Features.Ledgers;

/// <summary>Tells each warning once: by a letter, and by an event that the webhooks of a fund hear of.</summary>
internal sealed class WarningPost(GrowrNode node, EntityGateway entities)
{
    /// <param name="investment">Its ID.</param>
    /// <param name="warnings">All that hold now.</param>
    /// <param name="send">Sends the letter about the new ones.</param>
    public async Task TellAsync(
        string investment, IEnumerable<LedgerWarning> warnings, Func<List<LedgerWarning>, CommandId, Task> send)
    {
        var id = IdOf(investment);
        var command = new CommandId(Ids.NewRandom());
        var holding = warnings.GroupBy(one => one.Code).SelectMany(same => same.TakeLast(OfOneCodeMax))
            .ToImmutableArray();
        var told = (await entities.Query<ToldWarnings>(new GetToldWarnings(id)))!;
        var news = told.NewOf(holding).ToList();
        // The letter comes first, so that a crash repeats it and does not lose it.
        if (news is not [])
            await send(news, command);
        if (news is not [] || told.EndedOf(holding, node.Now).Any())
            (await entities.Send(new ReviewWarnings(id, command, ActorId.System, holding))).OrThrow();
    }

    /// <summary>What the investor was warned of, also if it is over.</summary>
    public ImmutableArray<WarningPeriod> HistoryOf(InvestorLedger investment) => WarningPeriod.Of(
        from stored in node.Journal.ReadSome(IdOf(investment.InvestmentId), WarningWire.Types)
        where stored.Event is not WarningRaised raised || !investment.Ledger.IsUnfounded(raised.Warning)
        select (IWarningEvent)stored.Event);

    private static EntityId IdOf(string investment) => EntityId.Of(MembershipRules.Node, ToldWarnings.Kind, investment);

    // A lender could invent thousands of entries.
    private const int OfOneCodeMax = 100;
}
