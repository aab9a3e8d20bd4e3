using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash of the office that was brought to the bank.</summary>
/// <param name="Amount">The amount, more than zero and at most what the office has got and not brought back.</param>
/// <param name="Reference">The bank's reference for the deposit. Each counts once.</param>
/// <param name="ValueDate">The day of the deposit; by default the business date. Not in the future.</param>
/// <param name="ReusesReference">True if other money by bank rightly has this reference. It needs `valueDate`. The same
/// amount on the same day is still refused.</param>
/// <param name="BankAccount">The number of the bank account. It is needed if several are open.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record DepositOfficeCash(
    Money Amount, string Reference, DateOnly? ValueDate = null, bool ReusesReference = false, int? BankAccount = null)
    : Command<OfficeCash>
{
    protected override async Task<OfficeCash> RunAsync(Call call)
    {
        var reference = Input.Words(Reference);
        var got = (await CashBook.AllAsync(call.Node, call.OwnTenant))
            .Where(entry => entry is { Status: CashEntryStatus.Posted, Facts.Kind: not CashEntryKind.Deposit })
            .Where(entry => entry.AgentId is null || entry.Facts.Kind == CashEntryKind.Handover)
            .SelectMany(entry => entry.Facts.Changes().Where(one => entry.AgentId is null || one.Amount.IsPositive))
            .Where(one => one.Account == PaymentRail.Cash && one.Amount.Currency == Amount.Currency)
            .Aggregate(Money.Zero(Amount.Currency), (sum, one) => sum + one.Amount);
        var collected = new PaymentFilter { CollectedBy = CashFloat.Office, Status = PaymentStatus.Confirmed };
        foreach (var sum in collected.SumsIn(await call.Node.ListsAsync(call.OwnTenant)))
            if (sum.Amount.Currency == Amount.Currency)
                got += sum.Direction.Signed(sum.Amount);
        var account = await call.BankAccountAsync(BankAccount, isAtBank: true, call.FloatOf(null));
        Money? reusing = ReusesReference ? Amount : null;
        var proposal = await call.EnterDatedAsync(reference, ValueDate, reusing, (today, needsApproval) =>
            new CashFloatCommands.DepositCash(
                call.FloatOf(null), call.Command, call.User, call.NewId("deposit"), Amount, reference, today, got)
            {
                ValueDate = ValueDate,
                NeedsApproval = needsApproval,
                SharesReference = ReusesReference,
                BankAccount = account,
            });
        return await OfficeCash.ReadAsync(call, Amount.Currency) with { ProposalId = proposal };
    }
}
