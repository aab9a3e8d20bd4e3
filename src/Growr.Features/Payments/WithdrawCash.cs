using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash that the office has drawn from the bank, such as for payouts.</summary>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The bank's reference for the withdrawal. Each counts once.</param>
/// <param name="ValueDate">The day it was drawn; by default the business date. Not in the future.</param>
/// <param name="ReusesReference">True if other money by bank rightly has this reference. It needs `valueDate`. The same
/// amount on the same day is still refused.</param>
/// <param name="IsUnusual">True if the amount is meant, even if `withdrawalCheck` finds it unusual. Otherwise such an
/// amount waits for `confirmCashEntry`.</param>
/// <param name="BankAccount">The number of the bank account. It is needed if several are open.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record WithdrawCash(
    Money Amount, string Reference, DateOnly? ValueDate = null, bool ReusesReference = false, bool IsUnusual = false,
    int? BankAccount = null)
    : Command<OfficeCash>
{
    protected override async Task<OfficeCash> RunAsync(Call call)
    {
        var reference = Input.Words(Reference);
        var account = await call.BankAccountAsync(BankAccount, isAtBank: true, call.FloatOf(null));
        Money? reusing = ReusesReference ? Amount : null;
        var isDoubted = !IsUnusual && await new CheckWithdrawal(Amount).FindAsync(call) is not null;
        var proposal = await call.EnterDatedAsync(reference, ValueDate, reusing,
            (today, needsApproval) =>
                EntryOn(call, today) with { NeedsApproval = needsApproval, BankAccount = account },
            isDoubted);
        return await OfficeCash.ReadAsync(call, Amount.Currency) with { ProposalId = proposal };
    }

    /// <summary>Checks it without entering it.</summary>
    /// <exception cref="RefusedError">VALIDATION, DUPLICATE.</exception>
    internal async Task RequirePossibleAsync(Call call)
    {
        var entry = EntryOn(call, await call.TodayAsync());
        await call.BankAccountAsync(BankAccount, isAtBank: true, entry.EntityId);
        var office = new CashFloat(entry.EntityId, [.. await CashBook.OfAsync(call.Node, entry.EntityId)]);
        if (office.Decide(entry, EventMeta.OfStep(office.Id, 0, call.Now)) is Decision<ICashFloatEvent>.Refused refused)
            throw new RefusedError(refused.Refusal);
        if (!ReusesReference && await call.Node.ProofHolders.IsTakenAsync(call.Tenant, entry.Reference, $"{office.Id}"))
            throw new RefusedError(Proof.Used);
    }

    private CashFloatCommands.WithdrawCash EntryOn(Call call, DateOnly today) => new(call.FloatOf(null), call.Command,
        call.User, call.NewId("withdrawal"), Amount, Input.Words(Reference), today, ValueDate)
    {
        SharesReference = ReusesReference,
    };
}
