using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Whether running costs are more than their account holds, so that a person can be asked before they are proposed or
/// confirmed. Null if they are not.
/// </summary>
/// <param name="Account">The account that has paid them.</param>
/// <param name="Amount">The amount that was typed.</param>
[Named("expenseCheck"), Needs(Act.MoveLoans), Costly]
internal sealed record CheckExpense(PaymentRail Account, Money Amount) : Query<UnusualAmount?>
{
    public async Task<UnusualAmount?> FindAsync(Call call)
    {
        var held = await call.Get<IMoneyAccounts>()
            .BalanceAsync(call, Account, Amount.Currency, await call.TodayAsync());
        return Amount.IsPositive && Amount > held ? new(AmountDoubt.AboveBalance, held) : null;
    }

    protected override Task<UnusualAmount?> RunAsync(Call call) => FindAsync(call);
}
