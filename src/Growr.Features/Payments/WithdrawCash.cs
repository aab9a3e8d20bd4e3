using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash that the office has drawn from the bank, such as for payouts.</summary>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The bank's reference for the withdrawal. Each counts once.</param>
/// <param name="ValueDate">The day it was drawn; by default the business date. Not in the future.</param>
[Needs(Act.MoveLoans)]
internal sealed record WithdrawCash(Money Amount, string Reference, DateOnly? ValueDate = null) : Command<OfficeCash>
{
    protected override async Task<OfficeCash> RunAsync(Call call)
    {
        var reference = Input.Words(Reference);
        await call.EnterSlipAsync(reference, new CashFloatCommands.WithdrawCash(
            CashFloat.IdOf(call.OwnTenant, CashFloat.Office), call.Command, call.User, call.NewId("withdrawal"), Amount,
            reference, await call.TodayAsync(), ValueDate));
        return await OfficeCash.ReadAsync(call, Amount.Currency);
    }
}
