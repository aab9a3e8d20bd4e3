using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Features.Loans;

/// <summary>What a top-up keeps back, for all that tell a borrower what they get.</summary>
internal sealed class TopUpQuotes(GrowrNode node, LoanLookup lookup, BorrowerTexts texts, LateTopUps late)
{
    /// <returns>Null if the borrower gets, or got, the whole payout.</returns>
    public async Task<TopUp?> OfAsync(LoanView loan, bool mayShowReference = true)
    {
        var tenant = loan.OrganizationId;
        var today = await node.TodayAsync(loan.OrganizationId);
        var payout = loan.Disbursement?.PaymentKey ?? loan.PayoutUnderWay ?? loan.MisenteredPayout?.PaymentKey;
        var kept = payout is { } key ? (await node.Payments.Find(tenant, key))?.Facts.Settles
            : loan.Status is LoanStatus.Draft or LoanStatus.Approved ? await OfTodayAsync(loan, today)
            : null;
        if (kept is null)
            return null;
        var earlier = (await node.Lending.Find(tenant, kept.LoanKey, today))!;
        var number = await texts.NumberAsync(mayShowReference ? earlier : earlier with { Reference = null });
        return new(earlier.Key, number, kept.Amount, loan.PayoutAmount - Money.Min(kept.Amount, loan.PayoutAmount))
        {
            IsFinal = payout is not null,
            IsLate = loan.Disbursement is null && await late.IsLateAsync(tenant, earlier.Key, today),
        };
    }

    /// <summary>What settles each running loan among some on a day, the smallest first.</summary>
    public async Task<List<Settlement>> SettlementsAsync(
        IEnumerable<LoanView> loans, Currency currency, PaymentRail rail, DateOnly on)
    {
        var settlements = new List<Settlement>();
        foreach (var loan in loans.Where(loan => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted))
            if (await node.Lending.PayoffOn(loan.OrganizationId, loan.Key, on) is { Payoff: var payoff }
                && payoff.Currency == currency)
                settlements.Add(new(loan.Key, loan.ProjectKey, Settlement.AmountOf(payoff, rail)));
        return [.. settlements.OrderBy(settlement => settlement.Amount.MinorUnits)];
    }

    // An application of release 1.4.0 names no loan.
    private async Task<Settlement?> OfTodayAsync(LoanView loan, DateOnly today)
    {
        if (!loan.IsTopUp || await lookup.BorrowerOfAsync(loan.OrganizationId, loan) is not { } borrower)
            return null;
        var loans = (await lookup.LoansOfAsync(loan.OrganizationId, borrower.Id))
            .Where(own => loan.Settles is null || own.Key == loan.Settles.LoanKey);
        return (await SettlementsAsync(loans, loan.PayoutAmount.Currency, loan.PayoutTo.Rail, today)).FirstOrDefault();
    }
}

/// <summary>How the payout of a top-up is divided.</summary>
/// <param name="EarlierKey">Key of the loan that it settles.</param>
/// <param name="EarlierNumber">The number by which people know that loan.</param>
/// <param name="Payoff">What is kept back for that loan.</param>
/// <param name="Rest">What the borrower receives.</param>
internal sealed record TopUp(LoanKey EarlierKey, string EarlierNumber, Money Payoff, Money Rest)
{
    /// <summary>True once the payout is ordered. Until then, the amounts are those of today.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Before the payout: true if the earlier loan is late or at risk today.</summary>
    public bool IsLate { get; init; }
}
