using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash from `withdrawCash` that was brought back to the bank.</summary>
/// <param name="Amount">The amount, more than zero and at most what was drawn and not brought back.</param>
/// <param name="Reference">The bank's reference for the deposit. Each counts once.</param>
[Needs(Act.MoveLoans)]
internal sealed record DepositOfficeCash(Money Amount, string Reference) : Command<OfficeCash>
{
    protected override async Task<OfficeCash> RunAsync(Call call)
    {
        var reference = Input.Words(Reference);
        await call.EnterSlipAsync(reference, new CashFloatCommands.DepositCash(
            CashFloat.IdOf(call.OwnTenant, CashFloat.Office), call.Command, call.User, call.NewId("deposit"), Amount,
            reference, await call.TodayAsync(), (await OfficeCash.ReadAsync(call, Amount.Currency)).Withdrawn));
        return await OfficeCash.ReadAsync(call, Amount.Currency);
    }
}
