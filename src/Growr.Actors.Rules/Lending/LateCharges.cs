using System.Numerics;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Posts what being late costs: a fee once per instalment, and simple interest on overdue principal, both within the
/// caps of the contract. It makes no difference in how many steps an account advances.</summary>
internal static class LateCharges
{
    public static LoanAccount Post(LoanAccount account, DateOnly until)
    {
        if (account.Instalments.All(one => one.IsSettled)) return account;
        var feesOn = account.Instalments.Select(one => account.LateByOn(one.PayBy, Tolerated(account) + account.Terms.Penalty.AfterDays + 1L)).ToArray();
        return Pass(account, account.AsOf, until.DayNumber - account.AsOf.DayNumber, feesOn);
    }

    /// <summary>Days are taken in order, but a span in which only interest grows at once: what a far date costs is not its distance.</summary>
    private static LoanAccount Pass(LoanAccount account, DateOnly after, int days, long[] feesOn)
    {
        if (Charged(account, after, days, feesOn) is { } passed) return passed;
        var half = days / 2;
        return Pass(Pass(account, after, half, feesOn), after.AddDays(half), days - half, feesOn);
    }

    /// <summary>Null when the days of the span are not alike: an instalment falls due, a fee or a cap is reached.</summary>
    private static LoanAccount? Charged(LoanAccount account, DateOnly after, int days, long[] feesOn)
    {
        var (terms, until) = (account.Terms, after.AddDays(days));
        var instalments = account.Instalments.ToBuilder();
        var room = Room(account);
        var (isSpan, isFull) = (days > 1, room.IsZero);
        for (var at = 0; at < instalments.Count; at++)
        {
            var one = instalments[at];
            if (one.PayBy >= until || one.IsSettled || one.IsCovered) continue;
            var onTimeUntil = account.OnTimeUntil(one);
            if (onTimeUntil >= until) continue;
            if (isSpan && onTimeUntil > after) return null;
            var isFeeOn = !one.IsLateFeeCharged && terms.Penalty.LateFee is not null && feesOn[at] <= until.DayNumber;
            if (isFeeOn && !isSpan) one = ChargeFee(terms, one, ref room);
            if (!terms.Penalty.InterestRate.IsZero) one = ChargeInterest(account, one, LateDays(account, one, after, until), ref room);
            if (isSpan && ((isFeeOn && IsBeyondTolerance(terms, one)) || (room.IsZero && !isFull))) return null;
            instalments[at] = one;
        }
        return account with { Instalments = instalments.ToImmutable() };
    }

    /// <summary>Days of a span on which an instalment was late. The first release counted every day after the due date.</summary>
    private static int LateDays(LoanAccount account, Instalment one, DateOnly after, DateOnly until) => account.Contract.IsAsReleased
        ? until.DayNumber - after.DayNumber
        : account.DaysPastDue(one, until) - account.DaysPastDue(one, after);

    private static int Tolerated(LoanAccount account) => account.Contract.IsAsReleased ? 0 : account.Contract.Terms.ToleranceDays;

    private static Instalment ChargeFee(LoanTerms terms, Instalment one, ref Money room)
    {
        if (!IsBeyondTolerance(terms, one)) return one;
        var fee = Money.Min(terms.Penalty.LateFee!.Value, room);
        room -= fee;
        return one with { Penalty = one.Penalty + fee, IsLateFeeCharged = true };
    }

    private static bool IsBeyondTolerance(LoanTerms terms, Instalment one) => one.Outstanding.MinorUnits > terms.ToleranceMinorUnits;

    /// <summary>Interest of some days. The exact base grows and is rounded as a whole, so no day's fraction is lost.</summary>
    private static Instalment ChargeInterest(LoanAccount account, Instalment one, int days, ref Money room)
    {
        var terms = account.Terms;
        var unitDays = one.OverdueMinorUnitDays + (BigInteger)one.UnpaidPrincipal.MinorUnits * days;
        var sum = (new Rational(unitDays, 365) * terms.Penalty.InterestRate.Fraction).RoundTo(one.Principal.Currency, terms.RoundingMode, account.Contract.Multiple);
        var interest = Money.Max(Money.Zero(room.Currency), Money.Min(sum - one.PenaltyInterest, room));
        room -= interest;
        return one with
        {
            OverdueMinorUnitDays = unitDays, PenaltyInterest = one.PenaltyInterest + interest, Penalty = one.Penalty + interest,
        };
    }

    /// <summary>
    /// What late charges on unpaid instalments lack to the principal that is owed, which limits them.
    /// </summary>
    public static Money BelowPrincipal(LoanAccount account) =>
        account.Sum(one => one.IsSettled ? account.Zero : one.UnpaidPrincipal - one.Penalty);

    /// <summary>What the caps still allow to charge. What was waived makes no room.</summary>
    public static Money Room(LoanAccount account)
    {
        var room = Money.Min(
            account.Contract.PenaltyMax - account.Penalties - account.WaivedOf(WaivedCharge.Penalty), account.CostLeft);
        if (!account.Contract.HasEarlierRules) room = Money.Min(room, BelowPrincipal(account));
        return Money.Max(account.Zero, room);
    }
}
