using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Loans;

namespace Growr.Features.Newcomers;

/// <summary>Prices published terms in the same way as a member's quote and agreement.</summary>
internal static class OfferPrices
{
    public const int ListedMax = 50;

    /// <summary>
    /// Each set of terms needs a schedule, and another node can publish any number of them. Those with the lowest
    /// nominal rates are priced.
    /// </summary>
    public const int TermsOfNodeMax = 500;

    public static ImmutableArray<LoanOffer> Cheapest(
        IEnumerable<MarketLender> lenders, Money amount, int months, CancellationToken stop)
    {
        var alike =
            from lender in lenders
            from project in lender.ForBorrowers()
            let duration = project.Loans!.DurationOf(amount, months)
            where duration is not null
            group (Lender: lender, Project: project)
                by (lender.NodeDid, lender.Today, project.Loans!.Terms, Duration: duration.Value);
        var priced =
            from node in alike.GroupBy(same => same.Key.NodeDid)
            from same in node.OrderBy(same => same.Key.Terms.InterestRate)
                .Take(node.Key is null ? int.MaxValue : TermsOfNodeMax)
            let quote = Quote(new(same.Key.Terms, amount, same.Key.Duration), same.Key.Today, stop)
            where quote is not null
            from one in same
            where !(quote.YearlyRateWithoutCashBack > one.Lender.Own?.YearlyRateMax)
            select (one.Lender, one.Project, Quote: quote);
        return [.. priced.OrderBy(one => (one.Quote.YearlyRateWithoutCashBack, one.Quote.Cost.TotalCost.MinorUnits))
            .ThenBy(one => $"{one.Lender.Did}/{one.Project.Key}", StringComparer.Ordinal)
            .Take(ListedMax).Select(one => LoanOffer.Of(one.Lender, one.Project, one.Quote))];
    }

    /// <summary>A project's usual example, or its shortest or longest loan if only that is within the cap.</summary>
    public static (Money Amount, int Months) Example(MarketLender lender, ListedProject project)
    {
        var (loans, usual) = (project.Loans!, project.Loans!.Example());
        if (lender.Own?.YearlyRateMax is null) return usual;
        return new[] { usual, (usual.Amount, Months(loans.DurationMin)), (loans.Max, Months(loans.DurationMax)) }
            .FirstOrDefault(IsOffered, usual);

        int Months(int periods) => Math.Clamp((int)Math.Round(periods * loans.MonthsEach), 1, ListedLoans.MonthsMax);

        bool IsOffered((Money Amount, int Months) loan) =>
            !Cheapest([lender with { Projects = [project] }], loan.Amount, loan.Months, default).IsEmpty;
    }

    /// <summary>The effective yearly rate of a project's largest and longest loan; null if it has none.</summary>
    public static RateE4? YearlyRate(ListedLoans? loans, DateOnly today) => loans is null
        ? null
        : Quote(new(loans.Terms, loans.Max, loans.DurationMax), today, default)?.YearlyRateWithoutCashBack;

    /// <summary>Returns null if the terms give no loan, for example because a fee takes the whole amount.</summary>
    private static LoanQuote? Quote(LoanContract loan, DateOnly today, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        try
        {
            return loan.Payout.IsPositive && LoanQuote.Of(new("offer"), loan, today)
                is { YearlyRateWithoutCashBack.Value: >= 0, Cost.TotalCost.IsNegative: false } quote
                ? quote
                : null;
        }
        catch (Exception wrong) when (wrong is OverflowException or ArgumentOutOfRangeException)
        {
            // Terms that are each valid can still lead to amounts or dates that are too large.
            return null;
        }
    }
}
