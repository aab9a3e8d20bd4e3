using Growr.Actors.Common;

namespace Growr.Actors.Lending;

// The rules that judge lateness. Its fields are in the protocol, because the payment of a top-up carries them.
public readonly partial record struct Lateness
{
    public static Lateness Of(LoanAccount account, DateOnly on)
    {
        account = Unforgiven(account);
        var own = OfPlans(account, on);
        return Backing.IsAtRisk(account, on) ? own.After(OfPlans(Backing.Without(account), on)) : own;
    }

    /// <summary>What a loan passes on to the top-up that settles it; null unless it is late or at risk.</summary>
    public static Lateness? PassedOn(LoanAccount account, DateOnly on) =>
        !account.IsRepaid && Of(account, on) is var own && (own.DaysOn(on) > 0 || own.IsAtRiskOn(on)) ? own : null;

    public int DaysOn(DateOnly on) => Math.Max(0, on.DayNumber - DueOn.DayNumber);

    /// <summary>The instalments in arrears, at most one a week; 0 for a loan that is paid monthly or less.</summary>
    public int InstalmentsOn(DateOnly on) =>
        PeriodDays == 0 ? 0 : Math.Min(Unpaid, (DaysOn(on) + PeriodDays - 1) / PeriodDays);

    public bool IsAtRiskOn(DateOnly on) => IsRescheduledNotCured || DaysOn(on) > SafeDaysMax;

    /// <summary>
    /// The due date of the third instalment in a row that was paid on time under a new plan; null without one.
    /// </summary>
    internal static DateOnly? KeptOn(LoanAccount account)
    {
        if (account is { Replaced: null, Contract.Refinanced: null })
            return null;
        var inRow = 0;
        foreach (var one in account.Instalments[account.NumberOffset..].Where(one => one.Total.IsPositive))
        {
            inRow = IsOnTime(account, one, PaidOn(account, one)) ? inRow + 1 : 0;
            if (inRow == LoanAccount.InstalmentsToCure)
                return one.DueOn;
        }
        return null;
    }

    /// <returns>Null while it is unpaid.</returns>
    internal static DateOnly? PaidOn(LoanAccount account, Instalment one) =>
        IsUnpaid(account, one) ? null : one.PaidOn ?? LatestOn(one);

    internal static bool IsOnTime(LoanAccount account, Instalment one, DateOnly? paidOn) =>
        paidOn <= LatestOn(one).AddDays(Math.Min(account.Contract.Terms.ToleranceDays, SafeDaysMax))
        || (paidOn > one.PayBy && paidOn <= account.OnTimeUntil(one) && paidOn <= one.DueOn.AddDays(SafeDaysMax));

    /// <summary>The loan without the waivers of principal under its present plan, which would end arrears.</summary>
    internal static LoanAccount Unforgiven(LoanAccount account) =>
        Unforgiven(account, account.Waivers.Skip(account.Replaced?.Waivers.Length ?? 0));

    internal static LoanAccount Unforgiven(LoanAccount account, IEnumerable<LoanWaiver> waivers) => waivers
        .Where(one => one.Charge == WaivedCharge.Principal)
        .Aggregate(account, (rest, one) => rest.UndoWaiver(one.Number));

    private static Lateness OfPlans(LoanAccount account, DateOnly on)
    {
        var unpaid = account.Instalments.RemoveAll(one => !IsUnpaid(account, one));
        // What late charges have left unpaid is due when the plan ends.
        var dueOn = !unpaid.IsEmpty ? unpaid.Min(LatestOn)
            : account.Instalments.Any(one => !account.IsWithinTolerance(one.Outstanding)) ? account.EndsOn
            : account.OverdrawnDueOn ?? DateOnly.MaxValue;
        var earlier = account.Replaced is { } replaced ? OfPlans(replaced, replaced.AsOf) : account.Contract.Refinanced;
        var own = new Lateness(dueOn, unpaid.Length, PeriodOf(account.Terms), IsRescheduledNotCured: false);
        return earlier is not { } before || KeptOn(account) <= on ? own : own.After(before);
    }

    private Lateness After(Lateness before) =>
        before with { DueOn = before.DueOn < DueOn ? before.DueOn : DueOn, IsRescheduledNotCured = true };

    // One admin can declare days off, one month after the other.
    private static DateOnly LatestOn(Instalment one) =>
        one.PayBy < one.DueOn.AddDays(DaysOffMax) ? one.PayBy : one.DueOn.AddDays(DaysOffMax);

    // A tolerated amount can be set above a whole instalment.
    private static bool IsUnpaid(LoanAccount account, Instalment one) =>
        account.IsBeyondTolerance(one) || (!one.IsCovered && one.Outstanding - one.UnpaidPenalty > one.Paid);

    private static int PeriodOf(LoanTerms terms) => terms switch
    {
        { PeriodUnit: PeriodUnit.Week, PeriodEvery: <= 4 } => 7 * terms.PeriodEvery,
        { PeriodUnit: PeriodUnit.Day, PeriodEvery: <= 28 } => Math.Max(7, terms.PeriodEvery),
        _ => 0,
    };

    private const int SafeDaysMax = 30, DaysOffMax = 7;
}
