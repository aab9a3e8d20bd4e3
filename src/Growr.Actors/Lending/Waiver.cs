using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Takes unpaid penalties, or unpaid interest that is due, off the oldest instalments.</summary>
internal static class Waiver
{
    public static Money Most(LoanAccount account, WaivedCharge charge, DateOnly on) =>
        account.AdvanceTo(on).Sum(one => Unpaid(one, charge, on));

    public static LoanAccount Apply(LoanAccount account, AccountFact.Waived fact)
    {
        if (account.IsRecalculating)
            account = account with { Held = account.Held.To(account, fact.On) };
        var (left, isPenalty) = (fact.Amount, fact.Charge == WaivedCharge.Penalty);
        var instalments = account.Instalments.ToBuilder();
        for (var at = 0; at < instalments.Count; at++)
        {
            var one = instalments[at];
            var part = Money.Min(left, Unpaid(one, fact.Charge, fact.On));
            if (!part.IsPositive)
                continue;
            left -= part;
            one = isPenalty
                ? one with { Penalty = one.Penalty - part }
                : one with { Interest = one.Interest - part, WaivedInterest = one.WaivedInterest + part };
            instalments[at] = account.IsBeyondTolerance(one)
                ? one
                : one.SettledIfPaid(fact.On) with { PaidOn = one.PaidOn ?? fact.On };
        }
        var waived = fact.Amount - left;
        return account with
        {
            Instalments = instalments.ToImmutable(),
            Waived = account.Waived + waived,
            WaivedPenalties = isPenalty ? account.WaivedPenalties + waived : account.WaivedPenalties,
        };
    }

    private static Money Unpaid(Instalment one, WaivedCharge charge, DateOnly on) =>
        charge == WaivedCharge.Penalty ? one.UnpaidPenalty
        : one.DueOn <= on ? one.UnpaidInterest
        : Money.Zero(one.Interest.Currency);
}
