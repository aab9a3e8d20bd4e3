using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;

namespace Growr.Actors.Accounting;

/// <summary>What a project owes on a day beyond what its entries of capital show, or a change of that.</summary>
/// <param name="Yield">Earned by investors, and neither paid nor lost.</param>
/// <param name="Lost">Investors' principal that is no longer owed.</param>
/// <param name="CashBack">Earned by borrowers and not paid.</param>
/// <param name="Own">The organization's own capital that its entries have left among the liabilities.</param>
/// <param name="Deposits">Risk deposits that cover losses, and that no entry has used yet.</param>
/// <param name="Debt">Investors' principal that has covered costs, and is still owed.</param>
internal sealed record CapitalValuation(Money Yield, Money Lost, Money CashBack, Money Own, Money Deposits, Money Debt)
{
    /// <param name="account">With the entries that count for the day; null for a project without investors.</param>
    /// <param name="loans">All of the project.</param>
    /// <param name="own">Own capital that was posted as a liability, by the rules of release 1.2.0.</param>
    /// <param name="used">Risk deposits that entries have used, in minor units.</param>
    /// <param name="on">The day.</param>
    /// <param name="shared">Null unless junior capital shares by time.</param>
    public static CapitalValuation Of(
        FundingView? account, LoanFunds loans, Money own, long used, DateOnly on, SharingDays? shared)
    {
        var (none, cashBack) = (In(0), In(loans.CashBackAccrued));
        var deposits = In(Math.Min(loans.Lost, loans.Deposits) - used);
        if (account is null)
            return new(none, none, cashBack, own, deposits, none);
        var (then, sums) = loans.AsSums(on, own.Currency).Rewind(account with { Missing = account.Missing?.Gone() });
        sums = sums with { Past = shared?.Sums };
        // A junior investor's profit is owed even while it is lent again.
        var lines = RepaymentPlan.AtBookValue(then, on, sums).Lines
            .Zip(CostDebt.PlanOf(then, on, sums).Lines,
                (book, line) => line with { PrincipalNow = book.PrincipalNow, YieldNow = book.YieldNow })
            .Where(line => line.Tranche == Tranche.Senior || line.IntentId is not null).ToList();
        var lost = Sum(lines.Select(line => Money.Min(line.Lost, line.Principal)));
        var yield = Sum(lines.Select(line => line.Expected - line.Principal)) + lost;
        // The rest of the debt is yield.
        var debt = Sum(lines.Select(line =>
            Money.Min(line.CostDebt ?? none, Money.Max(none, line.Principal - line.Lost))));
        return new(yield, lost, cashBack, own + Sum(Passed(then, on)), deposits, debt);

        Money In(long minorUnits) => new(minorUnits, own.Currency);

        Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(none, (sum, one) => sum + one);
    }

    public CapitalValuation Since(CapitalValuation? before) => before is null
        ? this
        : new(Yield - before.Yield, Lost - before.Lost, CashBack - before.CashBack, Own - before.Own,
            Deposits - before.Deposits, Debt - before.Debt);

    public IEnumerable<Posting> Postings(DateOnly on, string document) =>
    [
        Posting.Of(on, "Change of yield earned and not paid", document,
            [new(LedgerAccount.Yield, Yield), new(LedgerAccount.YieldOwed, -Yield)]),
        Posting.Of(on, "Change of cash-back earned and not paid", document,
            [new(LedgerAccount.CashBack, CashBack), new(LedgerAccount.CashBackOwed, -CashBack)]),
        Posting.Of(on, "Change of losses that investors bear", document,
            [new(LedgerAccount.Capital, Lost), new(LedgerAccount.InvestorLosses, -Lost)]),
        Posting.Of(on, "Own capital moved to equity", document,
            [new(LedgerAccount.Capital, Own), new(LedgerAccount.OwnCapital, -Own)]),
        Posting.Of(on, "Change of risk deposits that cover losses", document,
            [new(LedgerAccount.Deposits, Deposits), new(LedgerAccount.Recoveries, -Deposits)]),
        Posting.Of(on, "Change of investors' capital that has covered costs", document,
            [new(LedgerAccount.Capital, Debt), new(LedgerAccount.CostDebt, -Debt)]),
    ];

    /// <summary>The parts of refunds that were posted as own capital, and have reached contracts.</summary>
    private static IEnumerable<Money> Passed(FundingView account, DateOnly on)
    {
        var own = account.Rows.Where(one => CapitalPostings.IsOwn(one.Row)).Select(one => one.Row.Key).ToHashSet();
        return InvestorClaim.Of(account, on).SelectMany(claim => claim.Entries)
            .Where(row => row is { IntentId: not null, Kind: FundingKind.Principal } && own.Contains(row.Key))
            .Select(row => row.Amount);
    }
}
