using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using static Growr.Actors.Funding.FundingEvents;

namespace Growr.Features.Funding;

/// <summary>
/// Who has entered or proposed a movement of capital: a person's account, an API key, or the node. It is null if your
/// organization has no such entry.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Key">Key of the entry.</param>
[Named("fundingEntryAuthor"), Needs(Act.HandleFunding), Costly]
internal sealed record GetFundingEntryAuthor(ProjectKey ProjectKey, FundingKey Key) : Query<ActorId?>
{
    protected override async Task<ActorId?> RunAsync(Call call) => await call.FindAccountAsync(ProjectKey) is null
        ? null
        : call.Node.Journal
            .ReadSome(call.FundsOf(ProjectKey), FundingWire.Types.Where(one => Rows.ContainsKey(one.Type)))
            .Select(stored => stored.Event).FirstOrDefault(one => Rows[one.GetType()](one).Key == Key)?.Meta.By;

    /// <summary>The events with which an entry can begin.</summary>
    private static readonly Dictionary<Type, Func<IDomainEvent, FundingRow>> Rows = new(
    [
        Of<FundingAnnounced>(e => e.Row), Of<FundingReceived>(e => e.Row), Of<FundingUnmatched>(e => e.Row),
        Of<FundingRepaid>(e => e.Row), Of<FundingReverted>(e => e.Row), Of<RefundProposed>(e => e.Row),
        Of<HeldRefundEvents.RefundHeld>(e => e.Row), Of<ProposedEntryEvents.EntryProposed>(e => e.Row),
    ]);

    private static KeyValuePair<Type, Func<IDomainEvent, FundingRow>> Of<T>(Func<T, FundingRow> row) =>
        new(typeof(T), happened => row((T)happened));
}
