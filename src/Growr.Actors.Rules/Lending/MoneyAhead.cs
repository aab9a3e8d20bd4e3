using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// Money before its time on a loan whose interest follows the balance. It pays what has accrued, then principal, whatever the terms say; they only
/// decide what the plan asks for afterwards. What it asks for is always what will be owed if every instalment is paid when it is due, so a
/// payoff, a new plan and the last instalment cost the same however the money was cut.
/// </summary>
internal static class MoneyAhead
{
    public static LoanAccount Pay(
        LoanAccount account,
        DateOnly on,
        ref Money rest,
        ImmutableArray<AllocationLine>.Builder lines
    )
    {
        var from = FirstNotBefore(account, on);
        if (from < 0)
            return account;
        var (terms, before) = (account.Terms, account.Instalments);
        var isPayoff =
            rest
            >= account.Held.Owed(terms)
                + account.Sum(one => one.DueOn > on ? one.UnpaidPenalty + one.UnpaidFee : account.Zero);
        // A payoff, and money that changes the plan, is booked with the running instalment; else the next ones are paid in order.
        var ceiling = InstalmentCeiling.Of(account, on);
        var isInOrder = !isPayoff && (terms.PrepaymentMode == PrepaymentMode.NextInstalment || terms.IsOneInstalment);
        for (var at = from; at < before.Length && rest.IsPositive; at++)
        {
            var one = before[at];
            var (penalty, fee) = (Take(one.UnpaidPenalty, ref rest), Take(one.UnpaidFee, ref rest));
            var owed = account.Held.Owed(terms);
            var amount = Take(isInOrder ? Money.Min(one.UnpaidInterest + one.UnpaidPrincipal, owed) : owed, ref rest);
            var interest = Money.Max(account.Zero, Money.Min(amount, account.Held.Interest(terms)));
            var line = new AllocationLine(one.Number, penalty, fee, interest, amount - interest);
            if (!line.Total.IsPositive)
                continue;
            lines.Add(line);
            account = account with
            {
                Held = account.Held.Pay(terms, amount),
                Instalments = account.Instalments.SetItem(at, one.Pay(line, on)),
            };
        }
        return isInOrder
            ? Foresee(account, before, from, on, plan: null)
            : WithoutEmptyEnd(Replan(account with { Ceiling = ceiling }, before, from, on), from);
    }

    /// <summary>After the balance fell without a payment, the instalments stay the same and end sooner.</summary>
    public static LoanAccount Shorten(LoanAccount account, DateOnly on) =>
        Foresee(account, account.Instalments, FirstNotBefore(account, on.AddDays(1)), on, plan: null);

    /// <summary>Plans the instalments after the running one again, as the terms say.</summary>
    private static LoanAccount Replan(LoanAccount account, ImmutableArray<Instalment> before, int from, DateOnly on)
    {
        var terms = account.Terms;
        var ceiling = account.Ceiling!;
        var last = account.Instalments.Length - 1;
        var isLowered = terms.PrepaymentMode == PrepaymentMode.ReduceInstalment && Asked(account, before, from).IsZero;
        var planned = WithLevel(isLowered ? null : account.Level);
        if (on < account.Contract.RaisesUntil)
            return Enumerable.Range(from + 1, Math.Max(0, last - from - 1)).Any(at => ceiling.IsExceeded(planned, at))
                ? planned with { HasRaisedInstalment = true }
                : planned;
        if (planned.Level is not { } low || account.Level is not { } high || low == high)
            return planned;
        if (low > high)
            return WithLevel(high);
        if (!ceiling.IsExceeded(planned, last))
            return planned;

        // The last instalment takes what the others leave, so they fall only as far as it does not rise.
        var step = terms.InstalmentMultiple ?? terms.CurrencyMultiple;
        while ((high - low).MinorUnits / step / 2 is > 0 and var steps)
        {
            var middle = low + new Money(steps * step, low.Currency);
            (low, high) = ceiling.IsExceeded(WithLevel(middle), last) ? (middle, high) : (low, middle);
        }
        return WithLevel(high);

        LoanAccount WithLevel(Money? level) =>
            Foresee(account, before, from, on, new(terms, last - account.NumberOffset + 1) { Level = level });
    }

    /// <summary>Index of the first instalment of the plan in force that is due on a day or later; below zero after the last.</summary>
    private static int FirstNotBefore(LoanAccount account, DateOnly on)
    {
        for (var at = account.NumberOffset; at < account.Instalments.Length; at++)
            if (account.Instalments[at].DueOn >= on)
                return at;
        return -1;
    }

    /// <summary>
    /// Goes through the days to come and lets each instalment ask for its part of what will be owed then; the last one
    /// asks for all. Without a plan, the others keep their amounts.
    /// </summary>
    private static LoanAccount Foresee(
        LoanAccount account,
        ImmutableArray<Instalment> before,
        int from,
        DateOnly on,
        BalancePlan? plan
    )
    {
        var (terms, held, last) = (account.Terms, account.Held, account.Instalments.Length - 1);
        var ceiling = plan is null || on < account.Contract.RaisesUntil ? null : account.Ceiling;
        var factors = account.Instalments[(from + 1)..].Select(one => terms.Factor(one.Period)).ToList();
        var instalments = account.Instalments.ToBuilder();
        for (var at = from; at <= last; at++)
        {
            var one = instalments[at];
            if (at == from + 1 && held.Balance.IsPositive)
                factors[0] += held.Accrued / held.Balance.Exact();
            var carried = held.Before - held.Settled;
            if (one.DueOn > on)
                held = held.Accrue(account, at, one.DueOn).EndPeriod(account, at);
            var (owed, interest) = (held.Owed(terms), Money.Max(account.Zero, held.Interest(terms)));
            var asked =
                one.DueOn <= on ? account.Zero
                : at == last ? owed
                : at == from || plan is null ? Asked(account, before, at)
                : interest
                    + plan.Principal(
                        at - account.NumberOffset + 1,
                        held.Balance,
                        Money.Max(account.Zero, interest - carried),
                        factors,
                        at - from - 1
                    );
            if (plan is not null && at > from && at < last && HeldBalance.IsInGrace(account, at))
                asked = account.Zero;
            if (ceiling is not null && at < last)
                asked = Money.Min(asked, ceiling.LeftOf(account, at));
            asked = Money.Min(asked, owed);
            interest = Money.Min(asked, interest);
            held = held.Pay(terms, asked);
            instalments[at] = (
                one with
                {
                    Interest = one.PaidInterest + interest,
                    Principal = one.PaidPrincipal + asked - interest,
                }
            ).SettledIfPaid(on);
        }
        return account with { Instalments = instalments.ToImmutable(), Level = plan?.Level ?? account.Level };
    }

    /// <summary>What is left to pay of the interest and principal that an instalment had before the payment.</summary>
    private static Money Asked(LoanAccount account, ImmutableArray<Instalment> before, int at) => Money.Max(
        account.Zero,
        before[at].Principal + before[at].Interest
            - account.Instalments[at].PaidPrincipal - account.Instalments[at].PaidInterest);

    private static LoanAccount WithoutEmptyEnd(LoanAccount account, int from)
    {
        var count = account.Instalments.Length;
        while (count > from + 1 && account.Instalments[count - 1].Total.IsZero)
            count--;
        return account with { Instalments = account.Instalments[..count] };
    }

    private static Money Take(Money wanted, ref Money rest)
    {
        var taken = Money.Min(wanted, rest);
        rest -= taken;
        return taken;
    }
}
