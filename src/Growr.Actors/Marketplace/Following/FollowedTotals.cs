using System.Collections.Immutable;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Marketplace.Following;

/// <summary>What the loans of an investors' book add up to, in minor units. It follows each change of a loan.</summary>
public sealed record FollowedTotals
{
    /// <summary>The length of the book that was added up.</summary>
    public long LengthBlocks { get; init; }

    /// <summary>Since this length, no known loan has got another contract amount.</summary>
    public long AmountsSinceBlocks { get; init; }

    public int Loans { get; init; }

    /// <summary>Those that are not repaid, written off or cancelled.</summary>
    public int RunningLoans { get; init; }

    /// <summary>Those whose rows do not state their risk.</summary>
    public int UnratedLoans { get; init; }

    public long Principal { get; init; }

    /// <summary>The principal that is over 30 days late.</summary>
    public long Late { get; init; }

    public long AtRisk { get; init; }

    public ImmutableDictionary<string, long> LossesByMonth { get; init; } = [];

    public ImmutableDictionary<string, long> PayoutsByMonth { get; init; } = [];

    public static FollowedTotals Of(IEnumerable<FollowedLoan> loans) =>
        loans.Aggregate(new FollowedTotals(), (totals, loan) => totals.Plus(loan, sign: 1));

    /// <param name="before">Null for a new loan.</param>
    /// <param name="after">The loan at <see cref="LengthBlocks"/>.</param>
    public FollowedTotals Replace(FollowedLoan? before, FollowedLoan after) => before is null
        ? Plus(after, sign: 1)
        : Plus(before, sign: -1).Plus(after, sign: 1) with
        {
            AmountsSinceBlocks = before.ContractAmount == after.ContractAmount ? AmountsSinceBlocks : LengthBlocks,
        };

    /// <summary>Ended loans are not limited in number, so their losses must be kept from overflowing.</summary>
    public bool IsTooLarge() =>
        RunningLoans > FollowedRows.RunningLoansMax || Principal + LossesByMonth.Values.Sum() > long.MaxValue / 2;

    /// <summary>What is at risk on a day; null if a row does not state it.</summary>
    public PortfolioRisk? RiskOn(DateOnly on, Currency currency)
    {
        if (UnratedLoans > 0)
            return null;
        var first = on.AddMonths(-11).ToString("yyyy-MM", CultureInfo.InvariantCulture);
        var lost = LossesByMonth.Where(month => string.CompareOrdinal(month.Key, first) >= 0).Sum(month => month.Value);
        return new(new(Principal, currency), new(lost, currency), new(lost + AtRisk, currency));
    }

    /// <summary>The first day of the last month with a payout; null without one.</summary>
    public DateOnly? LastPayoutIn() => PayoutsByMonth.Keys.Max(StringComparer.Ordinal) is { } month
        ? DateOnly.ParseExact(month, "yyyy-MM", CultureInfo.InvariantCulture)
        : null;

    private FollowedTotals Plus(FollowedLoan loan, int sign)
    {
        var owed = loan.Status is "DISBURSED" or "DEFAULTED" ? sign * loan.OutstandingPrincipal.MinorUnits : 0;
        return this with
        {
            Loans = Loans + sign,
            RunningLoans = RunningLoans + (loan.Status is "REPAID" or "WRITTEN_OFF" or "CANCELLED" ? 0 : sign),
            UnratedLoans = UnratedLoans + (loan.Risk is null ? sign : 0),
            Principal = checked(Principal + owed),
            Late = Late + (loan.Bucket is "CURRENT" or "1-30" ? 0 : owed),
            AtRisk = AtRisk + (loan.Risk is { IsAtRisk: true } ? owed : 0),
            LossesByMonth = Plus(LossesByMonth, loan.Risk?.WrittenOffIn, sign * loan.Risk?.WrittenOff.MinorUnits ?? 0),
            PayoutsByMonth = Plus(PayoutsByMonth, loan.PaidOutIn, sign),
        };
    }

    private static ImmutableDictionary<string, long> Plus(
        ImmutableDictionary<string, long> sums, string? month, long more)
    {
        if (month is null)
            return sums;
        var sum = checked(sums.GetValueOrDefault(month) + more);
        return sum == 0 ? sums.Remove(month) : sums.SetItem(month, sum);
    }
}
