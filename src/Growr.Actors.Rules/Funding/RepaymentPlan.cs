using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>What is owed for one intent, or for all capital of a source that came without an intent.</summary>
/// <param name="SourceId">ID of the source that the capital came through.</param>
/// <param name="IntentId">ID of the intent; null for capital that came without one.</param>
/// <param name="Tranche">Whether it is junior or senior capital. Senior capital is paid back first.</param>
/// <param name="Principal">Principal that was paid in and has not gone back.</param>
/// <param name="Yield">Yield that senior capital has earned until the day of the plan and that was not paid yet,
/// counted by ACT/360. Zero for junior capital.</param>
/// <param name="PrincipalNow">Part of the principal that the project's cash covers.</param>
/// <param name="YieldNow">Part of the yield that the project's cash covers. For junior capital, its share of what is
/// left.</param>
/// <param name="Lost">Part of principal and yield that neither cash nor running loans cover, because of losses that
/// have happened.</param>
public sealed record RepaymentLine(string SourceId, string? IntentId, Tranche Tranche, Money Principal, Money Yield,
    Money PrincipalNow, Money YieldNow, Money Lost)
{
    /// <summary>Principal and yield without what is lost. For junior capital it includes `yieldNow`.</summary>
    public Money Expected => Principal + (Tranche == Tranche.Junior ? YieldNow : Yield) - Lost
        + (ProfitOwed ?? Money.Zero(Principal.Currency));

    /// <summary>The part of `expected` that has covered the organization's costs or missing cash, and that the
    /// organization owes from its own money; null for none.</summary>
    public Money? CostDebt { get; init; }

    /// <summary>The part of that debt which has come out of a junior investor's profit.</summary>
    internal Money? ProfitOwed { get; init; }

    /// <summary>What lost cash has taken from a junior claim; null unless claims are shared by their worth.</summary>
    internal Money? LostCash { get; init; }
}

/// <summary>Who would be paid what, were all cash of a project given back on a day: tranche after tranche, and within one in proportion to what each is owed.</summary>
/// <param name="AsOf">Movements up to this day count.</param>
/// <param name="Cash">Free to lend, income and deposits that cover losses, less cash-back and missing cash.</param>
/// <param name="Waterfall">How it falls down the tranches.</param>
/// <param name="Lines">By source and intent.</param>
/// <param name="Imported">The organization's line for the principal of imported loans; it has no source.</param>
/// <param name="Donations">What the cash has of donations that cover no loss. It is paid to nobody.</param>
public sealed record RepaymentPlan(DateOnly AsOf, Money Cash, Waterfall Waterfall, ImmutableArray<RepaymentLine> Lines,
    RepaymentLine Imported, Money Donations)
{
    /// <summary>Promised to senior capital and not paid; it comes before whatever junior capital gets.</summary>
    public Money SeniorYield => Lines.Where(line => line.Tranche == Tranche.Senior).Aggregate(Money.Zero(Cash.Currency), (sum, line) => sum + line.Yield);

    /// <summary>What is lost of junior capital.</summary>
    public Money JuniorLost => Lines.Where(line => line.Tranche == Tranche.Junior)
        .Aggregate(Money.Zero(Cash.Currency), (sum, line) => sum + line.Lost);

    /// <summary>What the organization owes for costs; zero unless this is <see cref="Funding.CostDebt.PlanOf"/>.
    /// </summary>
    public Money CostDebt =>
        Lines.Select(line => line.CostDebt).OfType<Money>()
            .Aggregate(Money.Zero(Cash.Currency), (sum, debt) => sum + debt);

    /// <summary>Missing cash counts as lost in it.</summary>
    /// <param name="account">The project's.</param>
    /// <param name="asOf">The day.</param>
    /// <param name="loans">Without them nothing is set aside, and nothing is lost.</param>
    public static RepaymentPlan Of(FundingView account, DateOnly asOf, LoanSums? loans = null)
    {
        var (plan, covered) = Plans(account, asOf, loans);
        if (loans is null)
            return plan;
        if (!ShowsLosses(account, loans))
        {
            var lostCash = account.MissingOrNone().Lost();
            if (lostCash.IsZero)
                return plan;
            // Only the cash is lost. The interest of running loans is expected to fill the rest of the gap.
            var gap = plan.Lines.Append(plan.Imported)
                .Aggregate(-AssetsOf(account, loans) - lostCash, (sum, line) => sum + line.Principal + line.Yield);
            if (gap.IsPositive)
                covered = AtBookValue(account, asOf, loans with { Lent = loans.Lent + gap });
        }
        return plan with
        {
            Lines = [.. plan.Lines.Zip(covered.Lines, WithLoss)],
            Imported = WithLoss(plan.Imported, covered.Imported),
        };
    }

    /// <summary>The plan as it would be if the principal of all running loans were back.</summary>
    internal static RepaymentPlan AtBookValue(FundingView account, DateOnly asOf, LoanSums loans) =>
        Plans(account, asOf, loans).AtBookValue;

    // Senior yield grows by the day, and the interest of loans only when it is paid: the gap is not a loss.
    internal static bool ShowsLosses(FundingView account, LoanSums loans) =>
        !loans.Lost.IsZero || !(loans.Lent + account.Reserved).IsPositive;

    /// <summary>A day, or that of the last movement if it is later: an earlier one would hide claims and
    /// payments.</summary>
    public static DateOnly LastDay(FundingView account, DateOnly on) => account.Rows
        .Where(one => one.Status != FundingRowStatus.Reverted).Select(one => InvestorClaim.DayOf(one.Row)).Append(on)
            .Max();

    private static (RepaymentPlan OfCash, RepaymentPlan AtBookValue) Plans(
        FundingView account, DateOnly asOf, LoanSums? loans)
    {
        var claims = InvestorClaim.Of(account, asOf);
        var cash = Divide(account, claims, asOf, CashOf(account, loans));
        var book = loans is null ? cash : Divide(account, claims, asOf, AssetsOf(account, loans));
        var junior = claims.FindAll(claim => claim.Tranche == Tranche.Junior);
        var lostCash = account.MissingOrNone().Lost();
        var lostByJunior = loans is null || lostCash.IsZero ? Money.Zero(account.Currency)
            : Divide(account, claims, asOf, AssetsOf(account, loans) + lostCash).ForJunior - book.ForJunior;
        return JuniorShares.Of(account, junior, book.ForJunior, lostByJunior, loans) is var (worth, lost)
            ? (cash.ByWorth(junior, worth, lost), book.ByWorth(junior, worth, lost))
            : (cash, book);
    }

    private Money ForJunior => Waterfall.JuniorPrincipal + Waterfall.JuniorYield;

    /// <summary>Shares the junior part again: first the principal that each has left, then each one's profit.</summary>
    private RepaymentPlan ByWorth(List<InvestorClaim> claims, Money[] worth, Money[] lostCash)
    {
        var byTranche = Lines.Append(Imported).ToLookup(line => line.Tranche);
        var left = byTranche[Tranche.Junior].Zip(worth, (line, all) => Money.Min(line.Principal, all)).ToList();
        var principal = Money.Min(ForJunior, left.Aggregate((sum, one) => sum + one));
        var principals = FairShares.Of(principal, [.. claims.Select((one, at) => (left[at] + one.Ahead, one.Ahead))]);
        var yields = FairShares.Of(ForJunior - principal,
            [.. claims.Select((one, at) => (worth[at] - left[at] + one.YieldPaid, one.YieldPaid))]);
        var lines = byTranche[Tranche.Junior].Select((line, at) =>
            line with { PrincipalNow = principals[at], YieldNow = yields[at], LostCash = lostCash[at] }).ToList();
        return this with
        {
            Waterfall = Waterfall with { JuniorPrincipal = principal, JuniorYield = ForJunior - principal },
            Lines = [.. byTranche[Tranche.Senior], .. lines[..^1]],
            Imported = lines[^1],
        };
    }

    /// <summary>Whether loans were written off, or cash was lost or spent.</summary>
    internal static bool HasLosses(FundingView account, LoanSums loans) =>
        loans.Lost.IsPositive || account.MissingOrNone().Lost().IsPositive;

    internal static Money BookedCashOf(FundingView account) =>
        account.Available + account.Income + (account.Held ?? Money.Zero(account.Currency));

    internal static Money CashOf(FundingView account, LoanSums? loans)
    {
        var cash = BookedCashOf(account) - account.MissingOrNone().Total();
        return loans is null
            ? cash
            : cash + loans.DepositsUsed - (account.DepositsUsed ?? Money.Zero(account.Currency)) - loans.CashBack;
    }

    private static Money AssetsOf(FundingView account, LoanSums loans) =>
        CashOf(account, loans) + account.Reserved + loans.Lent + account.MissingOrNone().UsedByOthers;

    private static RepaymentLine WithLoss(RepaymentLine line, RepaymentLine covered) => line with
    {
        Lost = line.Principal - covered.PrincipalNow + line.Yield - Money.Min(line.Yield, covered.YieldNow),
        LostCash = covered.LostCash,
    };

    private static RepaymentPlan Divide(FundingView account, List<InvestorClaim> claims, DateOnly asOf, Money money)
    {
        var none = Money.Zero(account.Currency);
        var (cash, byTranche) = (Money.Max(money, none), claims.ToLookup(claim => claim.Tranche));
        var (senior, junior) = (byTranche[Tranche.Senior].ToList(), byTranche[Tranche.Junior].ToList());
        var waterfall = Waterfall.Distribute(cash,
            new TrancheClaims(Sum(senior.Select(YieldOf)), Sum(senior.Select(PrincipalOf)),
                Sum(junior.Select(PrincipalOf))));
        var donations = Money.Min(waterfall.JuniorYield, Sum(
            from one in account.Rows
            where one is { Status: FundingRowStatus.Confirmed, Row: { Kind: FundingKind.Donation, Reverts: null } }
            select one.Row.Amount));
        waterfall = waterfall with { JuniorYield = waterfall.JuniorYield - donations };
        List<RepaymentLine> lines =
        [
            .. Paid(senior, waterfall.SeniorPrincipal, waterfall.SeniorInterest, claim =>
                YieldOf(claim) + claim.YieldPaid),
            .. Paid(junior, waterfall.JuniorPrincipal, waterfall.JuniorYield, claim => claim.Given),
        ];
        return new RepaymentPlan(asOf, cash, waterfall, [.. lines[..^1]], lines[^1], donations);

        Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(none, (sum, one) => sum + one);

        Money PrincipalOf(InvestorClaim claim) => Money.Max(claim.Principal, none);

        Money YieldOf(InvestorClaim claim) => Money.Max(claim.YieldOn(asOf), none);

        IEnumerable<RepaymentLine> Paid(List<InvestorClaim> some, Money principal, Money yield, Func<InvestorClaim,
            Money> share) => some
            .Zip(FairShares.Of(principal, some.ConvertAll(claim => (PrincipalOf(claim) + claim.Ahead, claim.Ahead))),
                FairShares.Of(yield, some.ConvertAll(claim => (share(claim), claim.YieldPaid))))
            .Select(one => new RepaymentLine(one.First.Source?.Id ?? "", one.First.IntentId, one.First.Tranche,
                PrincipalOf(one.First), YieldOf(one.First), one.Second, one.Third, none));
    }
}
