using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Enters money that was paid back to an investor, up to what `planRepayment` gives them. For money that has left in
/// another order there is `proposeRefund`. An investor's refund needs its `intentId` and a `proof`, and
/// `confirmFunding` if it is dated over 35 days back or its proof is a transaction's hash. Money without a
/// countersigned contract, such as the organization's own, always needs `confirmFunding`. Own money is refused while
/// the organization has a `costDebt` in any project.
/// </summary>
[Needs(Act.HandleFunding), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record Refund(ProjectKey ProjectKey, OutgoingFunding Funding) : Command<FundingRowView>
{
    protected override Task<FundingRowView> RunAsync(Call call) => PostAsync(call, approved: null);

    /// <summary>With the key of a proposal, this enters it.</summary>
    internal async Task<FundingRowView> PostAsync(Call call, FundingKey? approved)
    {
        var account = await call.AccountAsync(ProjectKey);
        var row = approved is { } key
            ? Funding.AsRow(key)
            : (await Funding.PlacedAsync(call, account)).AsRow(call.NewEntry());
        var intent = await call.IntentOfAsync(account, Funding.IntentId);
        await call.CheckValueDateAsync(Funding.ValueDate);
        if (account.Rows.All(entry => entry.Row.Key != row.Key))
            await call.RequireNoCostDebtAsync(account, row);
        var needsApproval = approved is null && await NeedsApprovalAsync(call, account, row, intent);
        var entry = new HandEntry.Refund(call.FundsOf(ProjectKey), Funding.Proof)
        {
            Reuse = call.ReuseOf(account, row, Funding.ReusesReference),
        };
        return await call.Get<HandEntries>()
            .EnterAsync(call, entry, () => SendAsync(call, account, row, needsApproval));
    }

    private async Task<bool> NeedsApprovalAsync(Call call, FundingView account, FundingRow row, Intent? intent)
    {
        var parts = InvestorEntries.PartsOf(account, row);
        // Without a contract no investor would dispute the entry, and it would explain a theft on the bank's statement.
        if (parts is [] && !account.IsSenior(Funding.SourceId))
            return true;
        var lack = parts.Exists(one => one.Part.IntentId != Funding.IntentId)
            ? RefusedError.Invalid("funding.intentId", "This money belongs to an investor's contract. Enter the "
                + "refund for that contract.")
            : Funding.Proof is null
                ? RefusedError.Invalid("funding.proof", "A refund to an investor needs the reference of its transfer.")
                : null;
        if (lack is not null && account.Find(row.Key) is null)
            throw lack;
        // It would explain a transfer out of a wallet, whatever that has paid, and to whom.
        if (SameMoney.MayBeTransaction(Funding.Proof))
            return true;
        // One admin can invent an investor, but cannot countersign for an account that she has entered.
        return intent?.Contract?.Originator is null || await call.IsFarBackAsync(Funding.ValueDate);
    }

    private async Task<FundingRowView> SendAsync(Call call, FundingView account, FundingRow row, bool needsApproval)
    {
        await call.RequireFreeReferenceAsync(account, row.Key, row.Proof);
        (await call.Node.Funding.Send(new FundingCommands.Refund(
            call.FundsOf(ProjectKey), call.Command, call.User, row.Key, Funding.SourceId, Funding.Amount, Funding.Kind,
            Funding.IntentId, Funding.Proof, Funding.ValueDate)
        {
            OfImportedLoans = Funding.OfImportedLoans,
            WithheldTax = Funding.WithheldTax,
            BankAccount = row.BankAccount,
            Loans = await call.RefundSumsAsync(account, Funding.SourceId),
            Proposal = needsApproval ? new() : null,
        })).OrThrow();
        return await call.ShownAsync(ProjectKey, row.Key, account.IntentsIn(row));
    }
}
