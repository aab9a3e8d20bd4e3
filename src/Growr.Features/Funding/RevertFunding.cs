using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Reverses an entry, once, by adding another one. Money from a wallet is then unmatched again. The reversal
/// waits for `confirmFunding`.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The entry: `key` of its row in `fundingEntries`.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="EnteredWrongly">True if the entry was a mistake: the reversal then has its day, and its reference can
/// be used again. False for money that bounced.</param>
/// <param name="ValueDate">The day on which the money bounced; by default today.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record RevertFunding(
    ProjectKey ProjectKey, FundingKey FundingKey, string Reason, bool EnteredWrongly, DateOnly? ValueDate = null)
    : Command<FundingRowView>
{
    protected override Task<FundingRowView> RunAsync(Call call) => PostAsync(call, approved: null);

    /// <summary>With the key of a proposal, this enters it.</summary>
    internal async Task<FundingRowView> PostAsync(Call call, FundingKey? approved)
    {
        var account = await call.AccountAsync(ProjectKey);
        var entry = new HandEntry.FundingReversal(call.FundsOf(ProjectKey), FundingKey);
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, account, approved));
    }

    private async Task<FundingRowView> SendAsync(Call call, FundingView account, FundingKey? approved)
    {
        var (funds, key, reason) = (call.FundsOf(ProjectKey), approved ?? call.NewEntry(), Input.Words(Reason));
        var reverted = account.Find(FundingKey)?.Row
            ?? throw RefusedError.NotFound($"There is no entry {FundingKey} of capital in this project.");
        // A repeat and a confirmation have the day of the first request.
        var on = account.Find(key)?.Row.ValueDate ?? DayOf(reverted.ValueDate, await call.TodayAsync());
        var box = call.Get<AccountKeys>().SealReason(call.Tenant, reason);
        var revert = new FundingCommands.Revert(funds, call.Command, call.User, key, FundingKey, box, on)
        {
            Proposal = approved is null ? new(box, EnteredWrongly) : null,
            HasBounced = account.Senior is not null && !EnteredWrongly
                && reverted is { PaymentType: FundingDirection.Outgoing, Tranche: Tranche.Senior },
        };
        var reply = await call.Node.Funding.Send(revert);
        // Release 1.2.0 sent the reason unsealed, and so must the repeat of its command.
        if (reply is Replies.Refused { Refusal.Code: Codes.Conflict } && account.Rows.Any(one => one.Row.Key == key))
            reply = await call.Node.Funding.Send(revert with { Reason = reason });
        reply.OrThrow();
        var entry = await call.ShownAsync(ProjectKey, key, account.IntentsIn(reverted));
        if (entry.Status == FundingRowStatus.Proposed)
            return entry;
        // Money that was assigned to another network holds its proof on both.
        if (EnteredWrongly)
            foreach (var network in Enum.GetValues<FundingNetwork>())
                await call.ReleaseProofAsync($"{network}", reverted.Proof, $"{funds}/{FundingKey}");
        if (revert.HasBounced)
            foreach (var (investor, _) in InvestorEntries.PartsOf(account, reverted)
                .Where(one => Ids.IsValid(one.Investor)))
                await call.Get<Outbox>().TellAsync(Notice.RefundBounced, new(investor), call.Tenant, call.Command);
        return entry;
    }

    private DateOnly DayOf(DateOnly entryOn, DateOnly today) =>
        Actors.Common.ValueDate.ReversalFault(entryOn, today, EnteredWrongly, ValueDate) is { } fault
            ? throw new RefusedError(fault)
            : Actors.Common.ValueDate.OfReversal(entryOn, today, EnteredWrongly, ValueDate);
}
