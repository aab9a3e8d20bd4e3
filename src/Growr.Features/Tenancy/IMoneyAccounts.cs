using Growr.Actors.Accounting;

namespace Growr.Features.Tenancy;

internal interface IMoneyAccounts
{
    /// <summary>What an account held at the end of a day, by the value dates of all that counts now.</summary>
    Task<Money> BalanceAsync(Call call, LedgerAccount account, Currency currency, DateOnly day);
}
