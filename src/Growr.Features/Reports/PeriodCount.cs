using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;

namespace Growr.Features.Reports;

/// <summary>The figures of a period, and what it takes to close it as it was counted.</summary>
/// <param name="Report">The figures.</param>
/// <param name="Period">How far the journal and the books had come.</param>
/// <param name="ClosedBefore">How many months were closed or proposed then.</param>
/// <param name="Postings">Those of open days up to its end that belong to no loan.</param>
internal sealed record PeriodCount(
    PeriodReport Report, ClosedPeriod Period, int ClosedBefore, IReadOnlyList<PlacedPosting> Postings)
{
    public static PeriodCount Of(
        LedgerReading ledger, Organization organization, DateOnly from, DateOnly until, CancellationToken stop)
    {
        var (calendar, tallies) = (ledger.Loans.Calendar, new Dictionary<Currency, PortfolioTally>());
        var table = calendar.TableOn(until);
        var accounts = ledger.Balances(from, until, Add, stop).ToLookup(account => account.Opening.Currency);
        var figures = accounts.Select(some => some.Key).OrderBy(currency => currency.Code, StringComparer.Ordinal)
            .Prepend(organization.Currency).Distinct().Select(currency => TallyOf(currency).With(accounts[currency]));
        return new(
            new(organization.LegalName, from, until, table, [.. figures]),
            new(until, ledger.Loans.Offset, (long)ledger.Others.FundingBlocks, table), calendar.Closings.Length,
            [.. ledger.Others.Open().Where(one => one.Posting.On <= until)]);

        void Add(PastLoan loan)
        {
            if (loan.State.Account is { } account)
                TallyOf(account.Currency).Add(loan);
        }

        PortfolioTally TallyOf(Currency currency) =>
            tallies.GetValueOrDefault(currency) ?? (tallies[currency] = new(currency, until, calendar));
    }
}
