using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// A payment that nearly settles a flat loan earns the rebate too. Without this rule it would only pay the next
/// instalments, and a small shortfall would cost all the interest that a payoff saves.
/// </summary>
public static class ShortPayoff
{
    public static bool GivesRebate(this LoanTerms terms) =>
        terms.IsFixedPlan && terms.EarlySettlementRebate != EarlySettlementRebate.None && !terms.InterestRate.IsZero;

    /// <summary>Whether a payment below the payoff leaves so little that it earns the rebate.</summary>
    internal static bool EarnsRebate(LoanAccount account, AccountFact.Repaid payment, Money payoff)
    {
        if (!account.Terms.GivesRebate() || account.IsAsReleased || Payoff.Rebate(account, payment.On).IsZero)
            return false;
        var next = account.Instalments.Skip(account.NumberOffset)
            .FirstOrDefault(row => row.DueOn > payment.On && row.Principal.IsPositive);
        var rest = payoff - payment.Amount;
        // The last instalment but one also leaves less than an instalment, but it pays nothing ahead.
        return rest < next?.Principal + next?.OwnInterest && rest < PaidAhead(account, payment);
    }

    /// <summary>Fixes the rest, after the rebate was given and the payment was allocated.</summary>
    internal static LoanAccount Close(LoanAccount account, DateOnly on)
    {
        var rows = account.Instalments
            .Select(row => row.DueOn > on ? row with { CapitalisedInterest = account.Zero } : row);
        account = account with { Instalments = [.. rows], HasEarnedRebate = true };
        // Only an agreement can make the rest due early, or a recalculation could make an older loan months late.
        return account.Contract.ShortPayoffs == ShortPayoffRule.RestDueNext ? WithRestDueNext(account, on) : account;
    }

    /// <summary>What is paid beyond the running instalment; in the last period, what is paid of that one.</summary>
    private static Money PaidAhead(LoanAccount account, AccountFact.Repaid payment)
    {
        var day = Payoff.CountsAs(account, payment.On);
        var last = account.Instalments.Last(row => row.Total.IsPositive).Number;
        return payment.Amount + account.Sum(row => row.Number <= account.NumberOffset ? -row.Outstanding
            : row.Period.FromOn >= day || row.Number == last ? row.Paid
            : -row.Outstanding);
    }

    private static LoanAccount WithRestDueNext(LoanAccount account, DateOnly on)
    {
        var rows = account.Instalments.ToBuilder();
        for (var at = rows.Count - 1; at > account.NumberOffset && IsToCome(rows[at - 1]); at--)
        {
            var row = rows[at];
            if (row.IsSettled)
                continue;
            rows[at] = row.ReducedToPaid(on);
            rows[at - 1] = rows[at - 1] with
            {
                Principal = rows[at - 1].Principal + row.UnpaidPrincipal,
                Interest = rows[at - 1].Interest + row.UnpaidInterest,
                SettledOn = null,
                PaidOn = null,
                IsCovered = false,
            };
        }
        return account with { Instalments = rows.ToImmutable() };

        bool IsToCome(Instalment row) => row.DueOn > on && row.PayBy > on;
    }
}

/// <summary>How a loan counts a <see cref="ShortPayoff"/>.</summary>
public enum ShortPayoffRule
{
    /// <summary>As release 1.3.0 did. A loan keeps this rule until it would matter.</summary>
    NoRebate,

    /// <summary>Its agreement says that money ahead pays the next instalments, so the rest keeps its date.</summary>
    RestDueLast,

    /// <summary>The rest is due on the next due date, as version 8 of the agreement says.</summary>
    RestDueNext,
}
