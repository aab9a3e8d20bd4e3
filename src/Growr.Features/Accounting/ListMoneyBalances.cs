using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounting;

/// <summary>
/// What your organization's accounts of money hold now by its ledger: cash, mobile money, the bank and wallets. It
/// replays no loans. Accounts that were never used are left out.
/// </summary>
[Named("moneyBalances"), Needs(Act.MoveLoans), ForKeys(ApiRight.ReadAccounts), Costly]
internal sealed record ListMoneyBalances : Query<IReadOnlyList<MoneyBalance>>
{
    protected override async Task<IReadOnlyList<MoneyBalance>> RunAsync(Call call)
    {
        var lines = await MoneyAccounts.LinesAsync(call, until: null);
        return
        [
            .. from line in lines
               where line.Account.Number < LedgerAccount.Loans.Number
               group line.Amount by (line.Account, line.Amount.Currency) into same
               orderby same.Key.Account.Number, same.Key.Currency.Code
               select new MoneyBalance(
                   same.Key.Account.Number, same.Key.Account.Name, same.Aggregate((sum, one) => sum + one)),
        ];
    }
}

/// <summary>What an account of money holds in one currency.</summary>
/// <param name="Account">Its number in the ledger, such as 1020 for the bank.</param>
/// <param name="Name">Its name, in English.</param>
/// <param name="Balance">Below zero if more has left it than was entered as coming in.</param>
internal sealed record MoneyBalance(int Account, string Name, Money Balance);
