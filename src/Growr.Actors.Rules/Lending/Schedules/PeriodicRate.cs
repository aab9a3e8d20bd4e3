using System.Numerics;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>The rate of return of a plan with equal periods, for arithmetic that makes money of it: whole numbers all the way, so every machine
/// gives the same. <see cref="EffectiveRate"/> is for figures to show.</summary>
public static class PeriodicRate
{
    /// <summary>The rate a period at which payments are worth the principal, to the nearest of twelve decimals, found by bisection. Null when
    /// they are worth less without any interest, or beyond a million times the principal a period.</summary>
    public static Rational? Of(Money principal, IReadOnlyList<Money> payments)
    {
        if (!principal.IsPositive || !IsWorthIt(0)) return null;
        // In halves of the last decimal, so that the nearest one is known at the end.
        var (low, high) = (BigInteger.Zero, (BigInteger)HalvesPerUnit);
        while (IsWorthIt(high))
        {
            if (high > RateMax * (BigInteger)HalvesPerUnit) return null;
            (low, high) = (high, high * 2);
        }
        while (high - low > 1)
        {
            var middle = (low + high) / 2;
            if (IsWorthIt(middle)) low = middle;
            else high = middle;
        }
        return new Rational((low + 1) / 2, HalvesPerUnit / 2);

        // Sum of payment k / (1 + rate)^k against the principal, both times (1 + rate)^n, in fractions of one denominator.
        bool IsWorthIt(BigInteger rate)
        {
            var (growth, left, scale) = (HalvesPerUnit + rate, -(BigInteger)principal.MinorUnits, BigInteger.One);
            foreach (var payment in payments)
            {
                scale *= HalvesPerUnit;
                left = left * growth + payment.MinorUnits * scale;
            }
            return left.Sign >= 0;
        }
    }

    private const long HalvesPerUnit = 2_000_000_000_000;
    private const long RateMax = 1_000_000;
}
