using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Decides where the money of a payment goes: first what is due, oldest first; then, by the kind of plan, the next
/// instalments or the balance; what is left is the borrower's credit. A community loan's deposit comes after what is due, and
/// last when the payment settles the loan.</summary>
internal static class PaymentAllocation
{
    // Splitting a day's payment does not change its effect.

    public static LoanAccount Apply(LoanAccount account, AccountFact.Repaid payment)
    {
        var (on, before) = (payment.On, account.Deposited);
        if (account.IsRecalculating) account = account with { Held = account.Held.To(account, on) };
        var payoff = Payoff.Of(
            account.CashBackOwed.IsZero ? account : account with { CashBackPaidMinorUnits = 0 }, on);
        var isShort = !account.IsStopped && payment.Amount < payoff
            && ShortPayoff.EarnsRebate(account, payment, payoff);
        if (isShort && account.Contract.ShortPayoffs == ShortPayoffRule.NoRebate)
        {
            account = account with { HasMissedRebate = true };
            isShort = false;
        }
        var isPayoff = isShort || (!account.IsStopped && payment.Amount >= payoff);
        // A payment that settles a fixed plan early earns the rebate first, so that it need not pay what is given up.
        if (isPayoff && !account.IsRecalculating) account = Payoff.WaiveRebate(account, on);
        var lines = ImmutableArray.CreateBuilder<AllocationLine>();
        var rest = payment.Amount;
        account = Pay(account, one => one.DueOn <= on, on, ref rest, lines);
        if (!isPayoff) account = Deposit(account, account.DepositDueOn(on), ref rest);
        if (rest.IsPositive) account = PayAhead(account, on, ref rest, lines);
        if (isShort) account = ShortPayoff.Close(account, on);
        account = Deposit(account, Money.Min(account.DepositUnpaid, rest - Money.Min(rest, account.CreditOverdrawn)), ref rest);
        var deposited = account.Deposited - before;
        var allocation = new RepaymentAllocation(Merged(lines), rest) { Deposited = deposited.IsZero ? null : deposited };
        return account with
        {
            Instalments = [.. account.Instalments.Select(one => one.PaidOn is null && !account.IsBeyondTolerance(one) && one.Paid.IsPositive
                ? one with { PaidOn = on > one.PayBy && account.IsWithinTolerance(one.Total) ? one.PayBy : on } : one)],
            Credited = account.Credited + rest,
            BackedOn = payment.IsByGuarantor ? on : account.BackedOn,
            Allocations = Adding(account, payment.Payment, allocation),
        };
    }

    /// <summary>The allocations with one more. A payment has several parts if a waiver freed some of it.</summary>
    public static ImmutableDictionary<PaymentKey, RepaymentAllocation> Adding(
        LoanAccount account, PaymentKey payment, RepaymentAllocation more)
    {
        if (!account.Allocations.TryGetValue(payment, out var first)) return account.Allocations.Add(payment, more);
        var lines = Merged([.. first.Lines, .. more.Lines]).RemoveAll(line => line.Total.IsZero);
        return account.Allocations.SetItem(payment, new(lines, first.Credited + more.Credited)
        {
            Deposited = (first.Deposited + more.Deposited) ?? first.Deposited ?? more.Deposited,
        });
    }

    private static LoanAccount PayAhead(LoanAccount account, DateOnly on, ref Money rest, ImmutableArray<AllocationLine>.Builder lines)
    {
        if (account.IsRecalculating && !account.IsAsReleased) return MoneyAhead.Pay(account, on, ref rest, lines);
        if (account.IsAsReleased && Prepayment.Applies(account, on, rest)) account = Prepayment.Apply(account, on, ref rest, lines);
        return Pay(account, one => one.DueOn > on, on, ref rest, lines);
    }

    private static LoanAccount Deposit(LoanAccount account, Money asked, ref Money rest)
    {
        var part = Money.Min(asked, rest);
        rest -= part;
        return account with { Deposited = account.Deposited + part };
    }

    private static LoanAccount Pay(LoanAccount account, Func<Instalment, bool> isMeant, DateOnly on, ref Money rest,
        ImmutableArray<AllocationLine>.Builder lines)
    {
        var instalments = account.Instalments.ToBuilder();
        for (var at = 0; at < instalments.Count && rest.IsPositive; at++)
        {
            if (!isMeant(instalments[at]) || instalments[at].IsSettled) continue;
            (instalments[at], var line) = instalments[at].Take(rest, on);
            rest -= line.Total;
            lines.Add(line);
        }
        return account with { Instalments = instalments.ToImmutable() };
    }

    /// <summary>One line per instalment: an instalment may take its due part and a prepayment from the same money.</summary>
    private static ImmutableArray<AllocationLine> Merged(IEnumerable<AllocationLine> lines) =>
        [.. lines.GroupBy(line => line.Instalment).Select(group => group.Aggregate((one, other) => new AllocationLine(one.Instalment,
            one.Penalty + other.Penalty, one.Fee + other.Fee, one.Interest + other.Interest, one.Principal + other.Principal)))];
}
