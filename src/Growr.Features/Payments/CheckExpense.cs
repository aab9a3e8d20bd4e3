using Growr.Actors.Accounting;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Whether running costs are more than their account holds, so that a person can be asked before they are proposed or
/// confirmed. Null if they are not.
/// </summary>
/// <param name="Account">The account that has paid them.</param>
/// <param name="Amount">The amount that was typed.</param>
/// <param name="BankAccount">For money by bank: the number of its account. It is needed if several are open.</param>
[Named("expenseCheck"), Needs(Act.MoveLoans), Costly]
internal sealed record CheckExpense(PaymentRail Account, Money Amount, int? BankAccount = null) : Query<UnusualAmount?>
{
    public static CheckExpense Of(CashFacts facts) => new(facts.Account, facts.Amount,
        facts.Account == PaymentRail.Bank ? facts.BankAccount ?? OfficeLists.FirstBankAccount : null);

    public async Task<UnusualAmount?> FindAsync(Call call)
    {
        var bankAccount = call.Organization.ReadBankAccount(BankAccount, Account == PaymentRail.Bank);
        var held = await call.Get<IMoneyAccounts>()
            .BalanceAsync(call, LedgerAccount.Of(Account, bankAccount), Amount.Currency, await call.TodayAsync());
        return Amount.IsPositive && Amount > held ? new(AmountDoubt.AboveBalance, held) : null;
    }

    protected override Task<UnusualAmount?> RunAsync(Call call) => FindAsync(call);
}
