using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Lending;

namespace Growr.Features.Projects;

/// <summary>How a project performs. Figures that are not published are null.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="IsPublished">True for published figures, which are less exact.</param>
/// <param name="AsOf">The day of the figures; for published ones the last day of the month.</param>
/// <param name="Loans">Number of loans that were paid out.</param>
/// <param name="Disbursed">Sum of all loans that were paid out.</param>
/// <param name="Repaid">Principal, interest and charges that were repaid, also by top-ups.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed on running and defaulted loans: the gross
/// portfolio.</param>
/// <param name="WrittenOff">Principal that was written off, also what has come back since.</param>
/// <param name="Recovered">What was still paid after a write-off.</param>
/// <param name="AtRisk">Principal of late loans, by how late they are, and its share of the portfolio.</param>
/// <param name="OnTimePercent">How many percent of the instalments due so far were paid on time; null unless
/// published.</param>
/// <param name="Utilization">How much of the capital in the project is lent; null for people outside the
/// organization.</param>
internal sealed record ProjectPerformance(ProjectKey ProjectKey, bool IsPublished, DateOnly AsOf, int Loans, Money? Disbursed, Money? Repaid, Money? OutstandingPrincipal, Money? WrittenOff, Money? Recovered,
    ImmutableArray<PrincipalAtRisk> AtRisk, int? OnTimePercent, RateE4? Utilization)
{
    private static readonly ImmutableArray<int> Exact = [0, 30, 60, 90, 180];
    private static readonly ImmutableArray<int> Coarse = [30, 60, 90];

    /// <summary>
    /// The published PAR 30, as in `par30Percent` of a published month: a band, also where `atRisk` keeps the exact
    /// share back. Null if neither is published.
    /// </summary>
    public Band? Par30Band { get; init; }

    /// <summary>What is at risk today; null for published figures.</summary>
    public PortfolioRisk? Risk { get; init; }

    /// <summary>The published share at risk, as exactly as it is published; null if it is not.</summary>
    public Band? AtRiskBand { get; init; }

    /// <param name="key">The project.</param>
    /// <param name="today">The organization's day.</param>
    /// <param name="currency">Of the project.</param>
    /// <param name="loans">All of its loans.</param>
    /// <param name="capital">In place; null before there is an account.</param>
    public static ProjectPerformance Of(
        ProjectKey key, DateOnly today, Currency currency, IEnumerable<LoanSum> loans, Money? capital)
    {
        var paidOut = loans.Where(loan => loan.IsPaidOut).ToList();
        var quality = new PortfolioQuality(currency, paidOut.Select(loan => loan.AsOne));
        return new ProjectPerformance(key, IsPublished: false, today, paidOut.Sum(loan => loan.Count),
            Sum(paidOut, loan => loan.ContractAmount), Sum(paidOut, loan => loan.Repaid), quality.GrossLoanPortfolio,
            Sum(paidOut, loan => loan.WrittenOffPrincipal),
                Sum(paidOut, loan => loan.Recovered),
            [.. Exact.Select(days => (Days: days, Late: quality.LateByMoreThan(days))).Select(one => new PrincipalAtRisk(one.Days, one.Late.Amount, one.Late.Ratio))], null,
            capital is { } place ? RateE4.Ratio(quality.GrossLoanPortfolio.Exact(), place.Exact()) : null);

        Money Sum(IEnumerable<LoanSum> some, Func<LoanSum, Money> part) =>
            some.Aggregate(Money.Zero(currency), (sum, loan) => sum + part(loan));
    }

    /// <summary>A month's figures from the public book of loans.</summary>
    public static ProjectPerformance OfPublished(ProjectKey key, JsonObject row)
    {
        var currency = Currency.Parse(row["currency"]!.GetValue<string>());
        var month = DateOnly.ParseExact(row["month"]!.GetValue<string>(), "yyyy-MM", CultureInfo.InvariantCulture);
        return new ProjectPerformance(key, IsPublished: true, month.AddMonths(1).AddDays(-1), row["loans"]!.GetValue<int>(), Amount("disbursed"), Amount("repaid"), Amount("outstandingPrincipal"), Amount("writtenOff"),
            Amount("recovered"), [.. Coarse.Where(days => row[Percent(days)] is not null).Select(days => new PrincipalAtRisk(days, null, RateE4.FromPercent(row[Percent(days)]!.GetValue<int>())))],
            row["onTimePercent"]?.GetValue<int>(), null)
        {
            Par30Band = (int?)row[Percent(30)] is { } exact ? new(exact, exact) : Band.Of(row["par30Band"]),
            AtRiskBand = (int?)row["atRiskPercent"] is { } share ? new(share, share) : Band.Of(row["atRiskBand"]),
        };

        Money? Amount(string name) => row[name] is { } text ? Money.Parse(text.GetValue<string>(), currency) : null;
        static string Percent(int days) => $"par{days}Percent";
    }
}

/// <summary>Principal of loans that are late.</summary>
/// <param name="DaysLateMoreThan">Counts loans that are late by more than this number of days; 0 counts every late
/// loan.</param>
/// <param name="Amount">Their principal; null if only the share is published.</param>
/// <param name="Ratio">Their share of the portfolio; null if the portfolio is empty.</param>
internal sealed record PrincipalAtRisk(int DaysLateMoreThan, Money? Amount, RateE4? Ratio);
