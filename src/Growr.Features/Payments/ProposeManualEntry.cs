using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Proposes an entry that makes an account agree with its statement. It counts once `confirmCashEntry` has approved
/// it, and changes no loan and no project's capital.
/// </summary>
/// <param name="Kind">What happened. Deposits and withdrawals have their own commands.</param>
/// <param name="Account">The account; for a transfer, the one that the money has left.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The reference in the statement. That of a transfer counts once.</param>
/// <param name="ValueDate">The day in the statement. Not in the future.</param>
/// <param name="To">Only for a transfer: the account that the money has reached.</param>
[Needs(Act.MoveLoans)]
internal sealed record ProposeManualEntry(
    CashEntryKind Kind, PaymentRail Account, Money Amount, string Reference, DateOnly ValueDate, PaymentRail? To = null)
    : Command<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        var facts = new CashFacts(Kind, Account, To, Amount, Input.Words(Reference), ValueDate);
        var propose = new CashFloatCommands.ProposeEntry(
            call.FloatOf(null), call.Command, call.User, call.NewId("manual entry"), facts, await call.TodayAsync());
        if (Kind == CashEntryKind.Transfer)
            await call.EnterSlipAsync(facts.Reference, propose);
        else
            (await call.Node.Entities.Send(propose)).OrThrow();
        return await CashBook.EntryAsync(call, propose.EntityId, propose.Key);
    }
}
