using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;

namespace Growr.Features.Reports;

/// <summary>
/// What your organization earned and spent in a period, by account of the exported journal and by currency.
/// </summary>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day.</param>
[Named("income"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadAccounts), Costly]
internal sealed record ListIncome(DateOnly From, DateOnly Until) : ListQuery<Page<IncomeLine>>
{
    protected override async Task<Page<IncomeLine>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var currencies =
            Until.Year < 2000 ? [] : (await call.Get<PeriodCounts>().ReportAsync(call, From, Until)).Currencies;
        return this.PageOf(
            from sum in currencies.SelectMany(figures => figures.Accounts)
            where sum.Account >= LedgerAccount.Interest.Number && (sum.Debit.IsPositive || sum.Credit.IsPositive)
            select new IncomeLine(sum.Account, sum.Name, sum.Credit - sum.Debit),
            "account/", line => $"{line.Amount.Currency}/{line.Account}");
    }
}

/// <summary>One kind of income or expense.</summary>
/// <param name="Account">Number of the account.</param>
/// <param name="Name">Name of the account, in English.</param>
/// <param name="Amount">Above zero for income, below zero for expenses.</param>
internal sealed record IncomeLine(int Account, string Name, Money Amount);
