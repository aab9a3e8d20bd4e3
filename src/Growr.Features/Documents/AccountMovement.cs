using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Features.Documents;

internal enum MovementKind
{
    Opening, Payout, Repayment, LateCharge, CashBack, DepositReturn, Refund, Lowered, Waived, Recounted,
    Bounce, BounceFee, GuarantorPayment, GuarantorRefund, OwedAgain, OwedAgainPaid,
}

/// <summary>The other side of a payment. Only money of the first kind has changed hands.</summary>
internal enum OtherSide
{
    Person, TopUp, HeldMoney, OtherLoan, Deposit, GuaranteedLoan,
}

/// <summary>Something that changed what a borrower owes or has.</summary>
/// <param name="On">The day it counts from.</param>
/// <param name="Kind">What it was.</param>
/// <param name="Amount">Of it.</param>
/// <param name="Change">Of what is to pay.</param>
internal sealed record AccountMovement(DateOnly On, MovementKind Kind, Money Amount, Money Change)
{
    /// <summary>The number of its receipt; null if no money moved.</summary>
    public string? Receipt { get; init; }

    /// <summary>Its place among the loan's events, which orders one day. Late charges come first.</summary>
    public int Order { get; init; }

    /// <summary>Of a payment, what went to the money that was borrowed.</summary>
    public Money? Principal { get; init; }
    public Money? Interest { get; init; }

    /// <summary>Fees, and what being late cost.</summary>
    public Money? Charges { get; init; }

    /// <summary>Deposit and credit, which are not the lender's.</summary>
    public Money? Other { get; init; }

    /// <summary>The part of <see cref="Other"/> that is deposit.</summary>
    public Money? Deposited { get; init; }

    /// <summary>Number of the guarantee whose guarantor has paid or got it; null for the borrower.</summary>
    public int? Guarantee { get; init; }

    public OtherSide Side { get; init; }

    /// <summary>The two lines of a repayment that has bounced. What it had paid no longer matters.</summary>
    public AccountMovement[] Bounced(DateOnly on, int order)
    {
        var change = (Other - Amount) ?? -Amount;
        var paid = this with { Change = change, Principal = null, Interest = null, Charges = null };
        return
        [
            paid,
            paid with
            {
                On = on, Kind = MovementKind.Bounce, Change = -change, Other = -Other, Deposited = -Deposited,
                Order = order,
            },
        ];
    }

    /// <summary>
    /// What being late has cost as the loan counts it now, one line for each instalment, from its first late day on.
    /// The schedule counts bounce fees among these, so they are taken out, and get their own lines.
    /// </summary>
    public static IEnumerable<AccountMovement> LateCharges(
        LoanView loan, DateOnly today, params IEnumerable<AccountMovement> bounceFees)
    {
        var fees = new Queue<AccountMovement>(bounceFees);
        // Those from before an import are in its first line.
        var known = loan.Opening?.Penalty ?? Money.Zero(loan.ContractAmount.Currency);
        foreach (var line in loan.Schedule)
        {
            var before = Money.Min(known, line.Penalty);
            known -= before;
            DateOnly[] days = [line.Due.AddDays(1), line.SettledOn ?? today];
            var on = days.Min() < loan.Opening?.On ? loan.Opening!.On : days.Min();
            var cost = line.Penalty - before;
            while (fees.TryPeek(out var fee) && !(line.SettledOn < fee.On) && fee.Amount <= cost)
            {
                cost -= fee.Amount;
                yield return fees.Dequeue();
            }
            if (cost.IsPositive)
                yield return new AccountMovement(on, MovementKind.LateCharge, cost, cost) { Charges = cost };
        }
    }

    /// <summary>A payment; null for one that never counted.</summary>
    public static AccountMovement? Of(LedgerPayment payment, int? guarantee = null)
    {
        var none = Money.Zero(payment.Amount.Currency);
        var split = payment.Split;
        if (payment.Status != PaymentStatus.Confirmed)
            return null;
        var paid = guarantee is null ? MovementKind.Repayment : MovementKind.GuarantorPayment;
        var refund = guarantee is null ? MovementKind.Refund : MovementKind.GuarantorRefund;
        return payment.Direction switch
        {
            PaymentDirection.Repayment => new(payment.On, paid, payment.Amount, -split.Allocated)
            {
                Principal = split.Principal,
                Interest = split.Interest,
                Charges = split.Fee + split.Penalty,
                Other = split.Deposited + split.Credited,
                Deposited = split.Deposited,
                Guarantee = guarantee,
            },
            PaymentDirection.CashBack => new(payment.On, MovementKind.CashBack, payment.Amount, none),
            PaymentDirection.DepositReturn => new(payment.On, MovementKind.DepositReturn, payment.Amount, none),
            PaymentDirection.Refund => new(payment.On, refund, payment.Amount, none) { Guarantee = guarantee },
            _ => null,
        };
    }
}
