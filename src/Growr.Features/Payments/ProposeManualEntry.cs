using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// Proposes an entry that makes an account agree with its statement or its count. It counts once `confirmCashEntry`
/// has approved it. Money that is gone lowers the cash that investors are shown (`missingCash`), and changes no loan.
/// </summary>
/// <param name="Kind">What happened. Deposits and withdrawals have their own commands.</param>
/// <param name="Account">The account; for a transfer, the one that the money has left.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The reference in the statement. That of a TRANSFER or of HELD money counts once.
/// HELD money with the reference, account and day of a divided transfer is taken from its rest.</param>
/// <param name="ValueDate">The day in the statement. Not in the future.</param>
/// <param name="To">Only for a transfer: the account that the money has reached.</param>
/// <param name="HolderId">For a SHORTAGE, SURPLUS or EXPENSE of cash: the person who held it, also one who has left.
/// By default it is the office.</param>
/// <param name="HeldFor">Only for HELD: why the money is held.</param>
/// <param name="HeldKey">Only for HELD_PAYOUT: key of the entry in `heldMoney` whose money has left.</param>
/// <param name="ReusesReference">Only for TRANSFER and HELD: true if other money by bank rightly has this reference.
/// The same amount on the same day is still refused.</param>
/// <param name="IsUnusual">Only for EXPENSE: true if the amount is meant, even if `expenseCheck` finds it unusual.
/// Otherwise such an amount is refused.</param>
/// <param name="MemberId">Only for HELD: ID of the member whose money it is.</param>
/// <param name="BankAccount">If `account` is BANK: the number of that bank account. It is needed if several are open.
/// </param>
/// <param name="ToBankAccount">The same if `to` is BANK.</param>
/// <param name="Branch">The branch in whose accounts it is; by default that of `holderId`, or else the head office.
/// </param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ProposeManualEntry(
    CashEntryKind Kind, PaymentRail Account, Money Amount, string Reference, DateOnly ValueDate, PaymentRail? To = null,
    ActorId? HolderId = null, HeldFor? HeldFor = null, string? HeldKey = null, bool ReusesReference = false,
    bool IsUnusual = false, ActorId? MemberId = null, int? BankAccount = null, int? ToBankAccount = null,
    int? Branch = null)
    : Command<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        var box = call.FloatOf(HolderId);
        var facts = new CashFacts(Kind, Account, To, Amount, Input.Words(Reference), ValueDate)
        {
            HeldFor = HeldFor,
            HeldKey = HeldKey,
            MemberId = MemberId,
            BankAccount = await call.BankAccountAsync(BankAccount, Account == PaymentRail.Bank, box),
            ToBankAccount = await call.BankAccountAsync(ToBankAccount, To == PaymentRail.Bank, box, "toBankAccount"),
            Branch = call.ReadBranch(Branch) ?? await call.BranchOfAsync(HolderId),
        };
        if (ReusesReference && Kind is not (CashEntryKind.Transfer or CashEntryKind.Held))
            throw RefusedError.Invalid("reusesReference", "Leave this out: it is only for transfers and held money.");
        var propose = new CashFloatCommands.ProposeEntry(
            box, call.Command, call.User, call.NewId("manual entry"), facts, await call.TodayAsync())
        {
            Collected = HolderId is { } holder ? await CollectedAsync(call, holder) : null,
        };
        if (MemberId is { } member && !await IsMemberAsync(call, member)
            && !await call.Node.Entities.HasDone(propose.EntityId, call.Command))
            throw new RefusedError(Codes.NotFound, "No such borrower.", "memberId");
        if (!await call.Node.Entities.HasDone(propose.EntityId, call.Command))
            await Shortages.RequireHeldAsync(call, facts, HolderId);
        if (Kind == CashEntryKind.Expense && !IsUnusual
            && await CheckExpense.Of(facts).FindAsync(call) is { Compared: var held }
            && !await call.Node.Entities.HasDone(propose.EntityId, call.Command))
            throw RefusedError.Invalid(
                "amount", $"This account has only {held}. Correct the amount, or state that it is meant.");
        if (Kind == CashEntryKind.TaxPayment && !await call.Node.Entities.HasDone(propose.EntityId, call.Command))
            await WithheldTax.RequireOwedAsync(call, Amount);
        if (facts.Remits() is not null && !await call.Node.Entities.HasDone(propose.EntityId, call.Command))
            await ListChargesOwed.RequireAsync(call, facts);
        if (Kind == CashEntryKind.Held)
            await Holding.ProposeAsync(call, propose, ReusesReference);
        else if (Kind == CashEntryKind.Transfer)
            await call.ProposeSlipAsync(propose, ReusesReference);
        else
            (await call.Node.Entities.Send(propose)).OrThrow();
        return await CashBook.EntryAsync(call, propose.EntityId, propose.Key);
    }

    private static async Task<bool> IsMemberAsync(Call call, ActorId id) =>
        (await call.Get<People>().FindAsync(call.OwnTenant, [id])).GetValueOrDefault(id)
            is { Type: UserType.Borrower, Status: not (UserStatus.Erased or UserStatus.Left) };

    private async Task<Money> CollectedAsync(Call call, ActorId holder)
    {
        var moved = await CashMovements.ReadAsync(call);
        return moved.People.Contains(holder) || await CashBook.OfAsync(call.Node, call.FloatOf(holder)) is not []
            ? moved.NetOf(holder, Amount.Currency)
            : throw new RefusedError(Codes.NotFound, "This person has never held cash.", "holderId");
    }
}
