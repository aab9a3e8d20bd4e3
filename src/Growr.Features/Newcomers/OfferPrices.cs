using System.Collections.Concurrent;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Loans;

namespace Growr.Features.Newcomers;

/// <summary>Prices published terms in the same way as a member's quote and agreement.</summary>
internal static class OfferPrices
{
    public const int ListedMax = 50;

    /// <summary>
    /// Each set of terms needs a schedule, and anybody can ask. So many are priced for this node's lenders, and as many
    /// for all other nodes together.
    /// </summary>
    public const int TermsMax = 500;

    // A rate follows from its key alone, so none can become stale.
    private static readonly ConcurrentDictionary<(LoanContract Loan, DateOnly On), RateE4?> YearlyRates = [];

    public static LoanOfferSearch Cheapest(
        IEnumerable<MarketLender> lenders, Money amount, int months, CancellationToken stop)
    {
        List<SameTerms> all =
        [
            .. from lender in lenders
               from project in lender.ForBorrowers()
               let duration = project.Loans!.DurationOf(amount, months)
               where duration is not null
               group (lender, project)
                   by (lender.NodeDid, lender.Today, project.Loans!.Terms, Duration: duration.Value) into same
               select new SameTerms(same.Key.Terms, same.Key.Duration, [.. same]),
        ];
        var chosen = all.GroupBy(same => same.Lender.NodeDid is null).SelectMany(ChooseInTurns).ToList();
        var priced = (
            from same in chosen
            let quote = Quote(new(same.Terms, amount, same.Duration), same.Lender.Today, stop)
            where quote is not null
            from offer in same.Offers
            where !(quote.YearlyRateWithoutCashBack > offer.Lender.Own?.YearlyRateMax)
            select (offer.Lender, offer.Project, Quote: quote)).ToList();
        var listed = priced.OrderBy(one => (one.Quote.YearlyRateWithoutCashBack, one.Quote.Cost.TotalCost.MinorUnits))
            .ThenBy(one => $"{one.Lender.Did}/{one.Project.Key}", StringComparer.Ordinal)
            .Take(ListedMax).Select(one => LoanOffer.Of(one.Lender, one.Project, one.Quote));
        return new([.. listed], Unlisted: Math.Max(0, priced.Count - ListedMax),
            Unpriced: all.Sum(same => same.Offers.Count) - chosen.Sum(same => same.Offers.Count));
    }

    /// <summary>A project's usual example, or its shortest or longest loan if only that is within the caps.</summary>
    public static (Money Amount, int Months) Example(MarketLender lender, ListedProject project)
    {
        var (loans, usual) = (project.Loans!, project.Loans!.Example());
        return new[] { usual, (usual.Amount, Months(loans.DurationMin)), (loans.Max, Months(loans.DurationMax)) }
            .FirstOrDefault(IsOffered, usual);

        int Months(int periods) => Math.Clamp((int)Math.Round(periods * loans.MonthsEach), 1, ListedLoans.MonthsMax);

        bool IsOffered((Money Amount, int Months) loan) =>
            !Cheapest([lender with { Projects = [project] }], loan.Amount, loan.Months, default).Offers.IsEmpty;
    }

    /// <summary>The effective yearly rate of a project's largest and longest loan; null if it has none.</summary>
    public static RateE4? YearlyRate(ListedLoans? loans, DateOnly today)
    {
        if (loans is null)
            return null;
        if (YearlyRates.Count >= TermsMax)
            YearlyRates.Clear();
        var largest = new LoanContract(loans.Terms, loans.Max, loans.DurationMax);
        return YearlyRates.GetOrAdd(
            (largest, today), key => Quote(key.Loan, key.On, default)?.YearlyRateWithoutCashBack);
    }

    /// <summary>
    /// Each node, or lender of this node, gives its lowest nominal rate in turn, so that none can crowd out the others.
    /// </summary>
    private static IEnumerable<SameTerms> ChooseInTurns(IEnumerable<SameTerms> all) => all
        .GroupBy(same => (same.Lender.NodeDid, same.Lender.Own?.Id))
        .SelectMany(ofPublisher => ofPublisher.OrderBy(same => same.Terms.InterestRate).Index())
        .OrderBy(turn => (turn.Index, turn.Item.Terms.InterestRate)).Take(TermsMax).Select(turn => turn.Item);

    /// <summary>Returns null if the terms give no loan, for example because a fee takes the whole amount.</summary>
    private static LoanQuote? Quote(LoanContract loan, DateOnly today, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        try
        {
            return loan.Payout.IsPositive && CostCap.Allows(loan, today) && LoanQuote.Of(new("offer"), loan, today)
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

    /// <summary>Projects of one node that share a schedule.</summary>
    private sealed record SameTerms(
        LoanTerms Terms, int Duration, List<(MarketLender Lender, ListedProject Project)> Offers)
    {
        public MarketLender Lender => Offers[0].Lender;
    }
}
