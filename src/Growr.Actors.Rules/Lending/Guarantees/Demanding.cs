using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>What admins propose about guarantees, and which money may name one.</summary>
public static class Demanding
{
    /// <summary>A demand that is unpaid for so long stops the guarantor's own new loans and guarantees.</summary>
    public const int PayWithinDays = 30;

    public static Refusal NothingDue =>
        Refuse(Codes.IllegalState, "Nothing is due that this guarantor could pay.") with { Field = "guarantee" };

    public static Refusal OwesGuarantor => Refuse(Codes.IllegalState,
        "The borrower owes money to a guarantor. What we hold for the borrower pays that first.");

    /// <summary>Why an amount cannot be a guarantor's payment; null if it can.</summary>
    /// <param name="amount">The payment.</param>
    /// <param name="room">As in <see cref="GuaranteeView.Room"/>.</param>
    public static Refusal? AmountFault(Money amount, Money? room)
    {
        if (room is not { } most)
            return NothingDue;
        if (amount.Currency != most.Currency || amount <= most)
            return null;
        var refusal = Refuse(Codes.LimitExceeded, $"This guarantor can pay at most {most}. Give the rest back, or "
            + $"enter it as the borrower's payment if the guarantor agrees.");
        return refusal with { Field = "amount" };
    }

    internal static Refusal? Fault(Loan loan, DateOnly? on)
    {
        loan = GuaranteeViews.On(loan, on);
        if (!loan.Guarantees.Exists(guarantee => guarantee.Status == GuaranteeStatus.Running))
            return Refuse(Codes.IllegalState, "This loan has no running guarantee.");
        if (GuaranteedDebt.Of(loan.Account!).DaysLate < LateDaysMin)
            return Refuse(Codes.IllegalState, $"Guarantors can be asked to pay once the loan is {LateDaysMin} days "
                + $"late.");
        var all = GuaranteeViews.FiguresOf(loan);
        if (all.Any(figures => figures.Demandable.IsPositive))
            return null;
        return all.Any(figures => figures.Overdue > figures.Due)
            ? Refuse(Codes.IllegalState, $"A guarantor can be asked to pay {ToldDaysMin} days after being told that "
                + $"the loan is late.")
            : Refuse(Codes.IllegalState, "The guarantors have been asked for all that they owe.");
    }

    internal static ILoanEvent[] Events(Loan loan, LoanProposal proposal, DateOnly day, EventMeta meta) =>
    [
        .. from found in GuaranteeViews.FiguresOf(GuaranteeViews.On(loan, day)).Index()
           where found.Item.Demandable.IsPositive
           select new GuaranteeDemanded(
               meta, loan.Key, found.Index + 1, proposal.By, day, found.Item.Demandable, proposal.Reason),
    ];

    internal static Refusal? ReleaseFault(Loan loan, IEnumerable<int>? numbers) => numbers?.All(number =>
        loan.Account is not null
        && Guaranteeing.Find(loan, number)?.Status is GuaranteeStatus.Running or GuaranteeStatus.Ended) == false
            ? Refuse(Codes.IllegalState, "Only a guarantee that runs, or could run again, can be released.")
            : null;

    internal static IEnumerable<ILoanEvent> Released(Loan loan, IEnumerable<int>? numbers, EventMeta meta) =>
        (numbers ?? []).Distinct()
            .Select(number => new GuaranteeEnded(meta, loan.Key, number, GuaranteeStatus.Released));

    /// <summary>Those whom the present plan has released, unless another guarantor has taken their place.</summary>
    internal static IEnumerable<ILoanEvent> Revived(Loan loan, EventMeta meta) =>
        from guarantee in loan.Guarantees
        where guarantee.ReleasedByPlan is { } plan && plan == loan.Account!.NewPlan
            && !Replacing.IsReplaced(loan, guarantee)
        select new GuaranteeRevived(meta, loan.Key, guarantee.Number);

    internal static Refusal? WriteOffFault(Loan loan, int number, Money amount)
    {
        if (Guaranteeing.Find(loan, number) is null)
            return Guaranteeing.NotFound;
        var most = GuaranteeViews.FiguresOf(loan, number).OwedBack;
        return amount.Currency == most.Currency && amount.IsPositive && amount <= most
            ? null
            : Refusal.Invalid("writeOff", $"This guarantor owes back {most} of a refund. Write off at most that.");
    }

    /// <summary>One who was released earlier can still have a refund written off.</summary>
    internal static IEnumerable<ILoanEvent> Released(Loan loan, LoanProposal proposal, DateOnly on, EventMeta meta)
    {
        var number = proposal.Correction!.Guarantee!.Value;
        if (proposal.Correction.Amount is { } lost)
            yield return new RefundWrittenOff(meta, loan.Key, number, proposal.By, on, lost, proposal.Reason);
        if (ReleaseFault(loan, [number]) is null)
            yield return new GuaranteeEnded(meta, loan.Key, number, GuaranteeStatus.Released);
    }

    /// <summary>Money that has arrived is taken whatever is due by now, up to what she has signed.</summary>
    internal static Refusal? PaymentFault(Loan loan, int? number, Money amount) =>
        number is null ? null
        : Guaranteeing.Find(loan, number) is not { } guarantee ? Guaranteeing.NotFound
        : AmountFault(amount, guarantee.RoomIn(loan));

    /// <summary>Credit goes to guarantors first, and only the rest to the borrower.</summary>
    internal static Refusal? RefundFault(Loan loan, int? number, Money amount)
    {
        if (number is null)
            return GuaranteeViews.ClaimsOf(loan) is { } claims && amount > GuaranteeViews.CreditLeft(loan)
                ? Refuse(Codes.LimitExceeded, $"The first {claims} of this credit belong to the guarantors.")
                    with
                { Field = "amount" }
                : null;
        if (Guaranteeing.Find(loan, number) is null)
            return Guaranteeing.NotFound;
        var most = GuaranteeViews.FiguresOf(loan, number.Value).Refund;
        return amount > most
            ? Refuse(Codes.LimitExceeded, $"This guarantor can get back at most {most} now.") with { Field = "amount" }
            : null;
    }

    internal static bool MayAsk(Guarantee guarantee, GuaranteedDebt debt, DateOnly on) => debt.DaysLate >= LateDaysMin
        && guarantee.ToldOn.Exists(day => day > debt.LateSince && day.AddDays(ToldDaysMin) <= on);

    internal const int LateDaysMin = 30;
    private const int ToldDaysMin = 14;
}
