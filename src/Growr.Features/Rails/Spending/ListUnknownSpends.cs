using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Money that has left a wallet and that nothing explains, oldest first. Enter each with its `proof`: by
/// `settlePayout`, `confirmDisbursement`, `confirmReturn` or `refund`. For other money there is `dismissSpend`.
/// </summary>
[Named("unknownSpends"), Needs(Act.MoveLoans)]
internal sealed record ListUnknownSpends : ListQuery<CountedPage<UnknownSpend>>
{
    protected override async Task<CountedPage<UnknownSpend>> RunAsync(Call call)
    {
        var rows = new List<SpendRow>();
        foreach (var rail in call.SpendingRails())
            rows.AddRange(await call.Get<SpendingStore>().SpendsAsync(rail, row => row.State == SpendState.Unknown));
        var open = await call.Get<Proposals>().ListAsync<string>(call.Tenant, ApprovalRule.DismissingSpend.Name);
        var admins = open.ToDictionary(proposal => proposal.Subject, ActorId? (proposal) => proposal.By);
        return new(this.PageOf(rows, "spend/", row => $"{row.At.UtcTicks:D20}/{row.Proof}", row => new UnknownSpend(
            row.Provider, row.Proof, row.IsStandIn() ? null : row.Tokens(), row.At, row.Confirmations,
            PayoutDoubt.UnknownSpend, admins.GetValueOrDefault(SpendDismissalProposal.SubjectOf(row)))), rows.Count);
    }
}

/// <summary>Money that has left a wallet without a payout.</summary>
/// <param name="Provider">Name of the rail, such as BITCOIN.</param>
/// <param name="Proof">The transaction with the place in it, or the hash of the invoice.</param>
/// <param name="Tokens">What has left. Null where it stands for a former wallet after a restore: on Lightning
/// compare its history yourself, and on Bitcoin move its coins to the new wallet. Also null for pruned blocks.</param>
/// <param name="At">When it left.</param>
/// <param name="Confirmations">0 while it is on its way.</param>
/// <param name="Doubt">Always UNKNOWN_SPEND.</param>
/// <param name="DismissedBy">ID of the first admin who has dismissed it; null if none has.</param>
internal sealed record UnknownSpend(
    string Provider, string Proof, TokenAmount? Tokens, DateTimeOffset At, int Confirmations, PayoutDoubt Doubt,
    ActorId? DismissedBy)
{
    /// <summary>Ends the proof that stands for the coins of a former wallet.</summary>
    public const string OldCoins = "-coins";

    /// <summary>Ends the proof that stands for blocks which were pruned before they were read.</summary>
    public const string Pruned = "-pruned";

    internal static string OfPrunedBlocks(int? lastHeight) => $"{SpendingHolds.Unread}{lastHeight}{Pruned}";
}
