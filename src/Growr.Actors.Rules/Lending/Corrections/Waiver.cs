using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// Takes penalties, interest or principal off a loan, first what is unpaid on the oldest instalments. Money that has
/// already paid a waived charge is allocated again, so it does not matter whether waiver or payment came first.
/// </summary>
internal static class Waiver
{
    public static Money Most(LoanAccount account, WaivedCharge charge, DateOnly on, bool isInDayOrder)
    {
        var all = account.Contract.Principal + account.Contract.CostMax + account.Outstanding;
        var waiver = new AccountFact.Waived(on, charge, all, 0) { IsInDayOrder = isInDayOrder };
        return account.Add(waiver).WaivedOf(charge) - account.WaivedOf(charge);
    }

    public static LoanAccount Apply(LoanAccount account, AccountFact.Waived fact)
    {
        if (account.IsRecalculating)
            account = account with { Held = account.Held.To(account, fact.On) };
        var left = fact.Amount;
        account = OfUnpaid(account, fact, ref left);
        if (left.IsPositive && !fact.IsOfUnpaidOnly)
            account = fact.Charge == WaivedCharge.Principal
                ? OfLaterPrincipal(account, fact.On, ref left)
                : OfPaid(account, fact, ref left);
        // A waiver that settles a fixed plan early earns the rebate, as a payment would.
        if (!fact.IsOfUnpaidOnly && !account.IsRecalculating && !Payoff.Of(account, fact.On).IsPositive)
            account = Payoff.WaiveRebate(account, fact.On);
        return account with
        {
            Waivers = account.Waivers.Add(new(fact.Number, fact.On, fact.Charge, fact.Amount, fact.Amount - left)),
        };
    }

    private static LoanAccount OfUnpaid(LoanAccount account, AccountFact.Waived fact, ref Money left)
    {
        var instalments = account.Instalments.ToBuilder();
        for (var at = 0; at < instalments.Count; at++)
        {
            var one = instalments[at];
            var part = Money.Min(left, fact.Charge switch
            {
                WaivedCharge.Penalty => one.UnpaidPenalty,
                WaivedCharge.Interest => one.UnpaidInterest,
                _ => one.UnpaidPrincipal,
            });
            if (!part.IsPositive || !Reaches(account, fact, one))
                continue;
            left -= part;
            one = Less(one, fact.Charge, part);
            instalments[at] = account.IsBeyondTolerance(one)
                ? one
                : one.SettledIfPaid(fact.On) with { PaidOn = one.PaidOn ?? fact.On };
        }
        return account with { Instalments = instalments.ToImmutable() };
    }

    private static LoanAccount OfPaid(LoanAccount account, AccountFact.Waived fact, ref Money left)
    {
        var (isPenalty, none) = (fact.Charge == WaivedCharge.Penalty, account.Zero);
        var lines = account.Allocations.SelectMany(paid => paid.Value.Lines.Select(line => (paid.Key, Line: line)))
            .OrderByDescending(paid => paid.Line.Instalment).ThenBy(paid => paid.Key.Value, StringComparer.Ordinal);
        var freed = new List<AccountFact.Repaid>();
        foreach (var (payment, line) in lines)
        {
            var one = account.Instalments.First(row => row.Number == line.Instalment);
            var part = Money.Min(left, isPenalty ? line.Penalty : line.Interest);
            if (!part.IsPositive || !Reaches(account, fact, one))
                continue;
            left -= part;
            var back = new AllocationLine(one.Number, isPenalty ? -part : none, none, isPenalty ? none : -part, none);
            account = account with
            {
                Instalments = account.Instalments.Replace(one, Less(one, fact.Charge, part).Pay(back, fact.On)),
                Allocations = PaymentAllocation.Adding(account, payment, new([back], none)),
            };
            freed.Add(new(fact.On, payment, part));
        }
        return freed.Aggregate(account, PaymentAllocation.Apply);
    }

    /// <summary>Principal that is not due yet comes off the last instalments.</summary>
    private static LoanAccount OfLaterPrincipal(LoanAccount account, DateOnly on, ref Money left)
    {
        var part = Money.Min(left, account.IsRecalculating
            ? account.Held.Balance
            : Money.Min(account.PrincipalOn(on), Payoff.Of(account, on)));
        if (!part.IsPositive)
            return account;
        left -= part;
        return account.IsRecalculating
            ? MoneyAhead.Shorten(
                account with { Held = account.Held with { Balance = account.Held.Balance - part } }, on)
            : InterestAhead.FromTheEnd(account, ref part, one => one.UnpaidPrincipal,
                (one, less) => Less(one, WaivedCharge.Principal, less).SettledIfPaid(on));
    }

    private static bool Reaches(LoanAccount account, AccountFact.Waived fact, Instalment one) =>
        fact.Charge == WaivedCharge.Penalty || one.DueOn <= fact.On || (account.IsStopped && !fact.IsOfUnpaidOnly);

    private static Instalment Less(Instalment one, WaivedCharge charge, Money part) => charge switch
    {
        WaivedCharge.Penalty => one with { Penalty = one.Penalty - part },
        WaivedCharge.Interest =>
            one with { Interest = one.Interest - part, WaivedInterest = one.WaivedInterest + part },
        _ => one with { Principal = one.Principal - part },
    };
}
