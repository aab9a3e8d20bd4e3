using System.Collections.Immutable;
using Growr.Actors.Lending;

namespace Growr.Features.Documents;

/// <summary>
/// What the office keeps of a loan's payments, line by line of its statement. What has gone back beyond that is owed
/// again, as in <see cref="LoanAccount.Overdrawn"/>.
/// </summary>
/// <param name="Credit">What was paid too much, less all refunds.</param>
/// <param name="Deposit">What was deposited, less its returns.</param>
/// <param name="CashBack">What was paid as cash-back.</param>
/// <param name="Guarantors">By guarantee, the guarantor's payments less her refunds.</param>
internal sealed record KeptMoney(
    Money Credit, Money Deposit, Money CashBack, ImmutableDictionary<int, Money> Guarantors)
{
    /// <summary>The movements, with a line wherever money that went back is owed again, or is paid again.</summary>
    public static IEnumerable<AccountMovement> WithOwedAgain(IReadOnlyList<AccountMovement> movements, LoanView loan)
    {
        var none = Money.Zero(loan.ContractAmount.Currency);
        var kept = new KeptMoney(loan.PremiumRefund ?? none, none, none, []);
        var lost = movements.Aggregate(kept, (before, movement) => before.After(movement)).CashBackLostOn(loan);
        var bouncing = movements.Where(one => one.Kind == MovementKind.Bounce).Select(one => one.Receipt).ToHashSet();
        var shown = none;
        var toBounce = 0;
        foreach (var movement in movements)
        {
            yield return movement;
            kept = kept.After(movement);
            if (bouncing.Contains(movement.Receipt))
                toBounce += movement.Kind == MovementKind.Bounce ? -1 : 1;
            var change = kept.Overdrawn(lost) - shown;
            // Later payments are counted as if the bounced one had never come, but until then nothing was lacking.
            if (change.IsZero || (change.IsPositive && toBounce > 0))
                continue;
            shown += change;
            yield return change.IsPositive
                ? new(movement.On, MovementKind.OwedAgain, change, change)
                : new(movement.On, MovementKind.OwedAgainPaid, -change, change) { Other = change };
        }
    }

    private Money None => Money.Zero(Credit.Currency);

    /// <summary>A guarantor who has got back more than she paid owes that herself.</summary>
    private Money BorrowersCredit => Guarantors.Values.Aggregate(Credit, (sum, net) => sum + Lack(net));

    private Money Overdrawn(Money lostCashBack) =>
        Lack(BorrowersCredit - Money.Min(CashBack, lostCashBack)) + Lack(Deposit);

    /// <summary>Cash-back that is no longer earned is all that the loan takes off this credit at the end.</summary>
    private Money CashBackLostOn(LoanView loan)
    {
        var overdrawn = loan.Schedule.Aggregate(loan.OutstandingAmount, (rest, line) => rest - line.Unpaid());
        var credit = loan.CreditBalance - (overdrawn - Lack(Deposit));
        return Lack(credit - BorrowersCredit);
    }

    private KeptMoney After(AccountMovement movement)
    {
        var amount = movement.Amount;
        var deposited = movement.Deposited ?? None;
        var after = movement.Kind switch
        {
            MovementKind.Refund or MovementKind.GuarantorRefund => this with { Credit = Credit - amount },
            MovementKind.DepositReturn => this with { Deposit = Deposit - amount },
            MovementKind.CashBack => this with { CashBack = CashBack + amount },
            _ => this with { Credit = Credit + (movement.Other ?? None) - deposited, Deposit = Deposit + deposited },
        };
        if (movement.Guarantee is not { } number)
            return after;
        var paid = movement.Kind == MovementKind.GuarantorPayment ? amount : -amount;
        var net = Guarantors.TryGetValue(number, out var before) ? before + paid : paid;
        return after with { Guarantors = Guarantors.SetItem(number, net) };
    }

    private Money Lack(Money balance) => Money.Max(None, -balance);
}
