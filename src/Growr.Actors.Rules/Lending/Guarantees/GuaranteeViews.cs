using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What the guarantors of a loan owe and are owed, from the loan's account and its payments.</summary>
public static class GuaranteeViews
{
    public static SecurityView Of(Loan loan, DateOnly? on)
    {
        loan = On(loan, on);
        var plan = loan.Guarantees.Exists(guarantee => guarantee.IsBeforePayout) ? Guaranteeing.PlanOf(loan) : null;
        var guarantees = loan.Guarantees.Zip(FiguresOf(loan), (guarantee, figures) => new GuaranteeView(
            guarantee.Number, guarantee.Named.Guarantor, guarantee.Named.Hint, guarantee.Status, figures)
        {
            ToSign = Guaranteeing.ToSign(loan, guarantee),
            AwaitsConfirmation = Guaranteeing.AwaitsConfirmation(loan, guarantee),
            ContractHash = guarantee.Signature?.ContractHash,
            Untold = guarantee.Untold,
            RevivesUntil = guarantee.RevivesUntil,
            IsOnPaper = guarantee.IsOnPaper,
            IsLate = guarantee.IsLate,
            PlannedEnd = guarantee.IsBeforePayout ? plan!.EndsOn : null,
            EndedAt = guarantee.EndedAt,
            WasDemanded = !guarantee.Demands.IsEmpty,
            Room = guarantee.RoomIn(loan),
            IsPledged = guarantee.Named.IsPledged,
            Replaces = guarantee.Named.Replaces,
            CanBeWithdrawn = Guaranteeing.CanBeWithdrawn(loan, guarantee),
            CanBeReplaced = Replacing.Fault(loan, guarantee) is null,
            IsGivingUp = guarantee.GivenUp == figures.Claim && figures.Refund.IsZero,
        });
        return new([.. guarantees], Guaranteeing.Shortfall(loan), Demanding.Fault(loan, on))
        {
            Identifiers = [.. loan.Collateral.Select(item => item.Added.Identifier)],
        };
    }

    /// <summary>Whether a day can change that a guarantor is late, although none of her own loans is.</summary>
    public static bool HasDoubtfulGuarantor(Loan loan) => loan.Guarantees.Exists(guarantee =>
        guarantee.Status == GuaranteeStatus.Running && (guarantee.IsLate || !guarantee.Demands.IsEmpty));

    /// <summary>Whether a guarantor may wait for news, for a confirmation or for money.</summary>
    public static bool NeedsOffice(Loan loan) =>
        loan.Guarantees.Exists(guarantee =>
            guarantee.Untold is not null || Guaranteeing.AwaitsConfirmation(loan, guarantee)
            || (guarantee.GivenUp is not null && ClaimsOf(loan) is not null))
        || loan.Account?.Guarantors.Values.Any(refunds => refunds.Asked.IsPositive) == true
        || (ClaimsOf(loan) is not null && loan.Account!.CreditBalance.IsPositive);

    /// <summary>What guarantors have paid and not got back; null for nothing.</summary>
    internal static Money? ClaimsOf(Loan loan) => !loan.Guarantees.IsEmpty && loan.Account is { } account
        && loan.Guarantees.Aggregate(account.Zero, (sum, guarantee) => sum + RecourseOf(loan, guarantee).Open)
            is { IsPositive: true } claims
            ? claims
            : null;

    /// <summary>The loan's credit less those claims. Below zero, it is what the borrower still owes guarantors.
    /// </summary>
    internal static Money CreditLeft(Loan loan) => loan.Account!.CreditBalance - (ClaimsOf(loan) ?? loan.Account.Zero);

    internal static Loan On(Loan loan, DateOnly? day) =>
        day is null ? loan : loan with { Account = loan.Account?.AdvanceTo(day.Value) };

    internal static GuaranteeFigures FiguresOf(Loan loan, int number) => FiguresOf(loan)[number - 1];

    internal static ImmutableArray<GuaranteeFigures> FiguresOf(Loan loan)
    {
        var none = Money.Zero(loan.Contract!.Amount.Currency);
        if (loan.Guarantees.IsEmpty || loan.Account is not { } account)
            return
            [
                .. from guarantee in loan.Guarantees
                   let amount = guarantee.AmountIn(loan)
                   select new GuaranteeFigures(
                       amount, guarantee.IsBeforePayout ? amount : none, none, none, null, none, none, none),
            ];
        var debt = GuaranteedDebt.Of(account);
        var stakes = loan.Guarantees.ConvertAll(guarantee => new Stake(
            guarantee.Status == GuaranteeStatus.Running ? guarantee.AmountIn(loan) : none, guarantee.Base ?? none,
            guarantee.StakeIn(loan), Replacing.PaidBefore(loan, guarantee)));
        var claims = loan.Guarantees.ConvertAll(guarantee => RecourseOf(loan, guarantee));
        var overdue = Liability.PartsOf(debt.Overdue, stakes);
        // A meeting gives the borrower time. It holds a new demand back, and takes nothing from one that stands.
        var unexcused = account.Meetings.IsEmpty ? debt : GuaranteedDebt.Of(account with { Meetings = [] });
        var standing = Liability.PartsOf(unexcused.Overdue, stakes);
        var exposures = Liability.PartsOf(GuaranteedDebt.PayoffOf(account), stakes);
        var refunds = Liability.RefundsOf(account.CreditBalance, claims);
        return [.. loan.Guarantees.Select(Figures)];

        GuaranteeFigures Figures(Guarantee guarantee, int at)
        {
            var paid = stakes[at].Paid;
            // A demand ends with the arrears that it was made for, and is back if the money for them bounces.
            var unpaid = guarantee.Demands.FindAll(demand => unexcused.LateSince < demand.On && demand.Total > paid);
            var due = Money.Min(standing[at], unpaid.Select(demand => demand.Total - paid).Aggregate(none, Money.Max));
            var late = Money.Max(overdue[at], due);
            var unearned = UnearnedRefunds.Of(account, guarantee.Number).Asked;
            DateOnly? since = due.IsPositive ? unpaid[0].On : unearned.IsPositive ? guarantee.Demands[^1].On : null;
            var amount = guarantee.AmountIn(loan);
            var exposure = guarantee.WaitsToReplace ? amount : Money.Max(exposures[at], late) + unearned;
            return new(amount, exposure, late, due + unearned, since, guarantee.PaidIn(loan), claims[at].Open,
                refunds[at])
            {
                Demandable = overdue[at] > due && Demanding.MayAsk(guarantee, debt, account.AsOf) ? overdue[at] : none,
                Refunded = claims[at].Refunded,
                OwedBack = unearned,
            };
        }
    }

    private static Recourse RecourseOf(Loan loan, Guarantee guarantee)
    {
        var account = loan.Account!;
        var forgiven = new Money(guarantee.ForgivenMinorUnits, account.Currency);
        var paid = Money.Max(account.Zero, guarantee.PaidIn(loan) - forgiven);
        var overpaid = guarantee.PaymentsIn(loan)
            .Aggregate(account.Zero, (sum, payment) => sum + account.Allocations[payment.PaymentKey].Credited);
        var refunded = loan.Returns.Values.Where(refund => refund.Guarantee == guarantee.Number && !refund.IsReversed)
            .Aggregate(account.Zero, (sum, refund) => sum + refund.Amount);
        return new(paid, Money.Min(paid, overpaid), refunded);
    }
}

/// <summary>What guarantors stand for. A refund that is owed again is the borrower's debt alone.</summary>
/// <param name="Overdue">After a write-off, everything.</param>
/// <param name="LateSince">The last day on which it was not late; null if it is not.</param>
/// <param name="DaysLate">After a write-off, at least the days since it was decided.</param>
internal sealed record GuaranteedDebt(Money Overdue, DateOnly? LateSince, int DaysLate)
{
    public static GuaranteedDebt Of(LoanAccount account)
    {
        var arrears = Arrears.Of(account, account.AsOf);
        var payoff = PayoffOf(account);
        var overdue = account.IsStopped ? payoff : Money.Min(payoff, arrears.Total - arrears.Overdrawn);
        if (!overdue.IsPositive)
            return new(overdue, null, 0);
        if (account.WriteOff is not { } lost)
            return new(overdue, arrears.OldestUnpaidDueOn, arrears.DaysPastDue);
        return new(overdue, arrears.OldestUnpaidDueOn < lost.On ? arrears.OldestUnpaidDueOn : lost.On.AddDays(-1),
            Math.Max(arrears.DaysPastDue, account.AsOf.DayNumber - (lost.DecidedOn ?? lost.On).DayNumber));
    }

    public static Money PayoffOf(LoanAccount account) =>
        Money.Max(account.Zero, Payoff.Of(account, account.AsOf) - account.Overdrawn);
}
