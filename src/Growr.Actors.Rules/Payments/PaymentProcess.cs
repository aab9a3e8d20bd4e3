using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.PaymentEvents;

namespace Growr.Actors.Payments;

/// <summary>Walks the lists of <see cref="PaymentSteps"/>, and reads the answers.</summary>
internal static class PaymentProcess
{
    public static ProcessStep? Next(Payment payment)
    {
        if (payment is { Stage: PaymentStage.Idle } or { Stage: PaymentStage.LoanEntry, AwaitsDate: true })
            return null;
        var (_, list, place) = PlaceOf(payment);
        // The loan knows each payment by its key, and answers it with the same receipt for good.
        return new ProcessStep(list[place].Name, list[place].Message(new(payment)))
        {
            IsStoredWithNext = payment.Stage == PaymentStage.LoanEntry,
        };
    }

    public static Decision<IPaymentEvent> Settle(Payment payment, object reply, EventMeta meta)
    {
        var (facts, (steps, list, place)) = (payment.Facts!, PlaceOf(payment));
        if (reply is Replies.Refused { Refusal.Retryable: true } or Replies.NotUnderstood
            || (reply is Replies.Refused && list[place].MustFollow))
            return AskAgain<IPaymentEvent>();
        if (RefusalIn(reply, facts) is { } refusal)
            return Accept(list == steps.Reversal ? new ReversalRefused(meta, payment.Key, payment.Began, refusal)
                : Refused(payment, refusal, meta));
        var taken = reply as LoanReplies.RepaymentTaken;
        if (taken is not null && taken.Allocation.Total != facts.Amount)
            throw new UnreachableException($"Loan {facts.LoanKey} took {taken.Allocation.Total} of {facts.Amount}.");
        var hasArrived = facts is { Direction: PaymentDirection.Repayment, NeedsChecker: false }
            and ({ Proof: not null } or { Move: not null });
        return Accept(
            place + 1 < list.Length ? GoTo(list[place + 1].Stage)
            : list == steps.Confirmation
                ? new PaymentConfirmed(meta, payment.Key, facts, payment.Allocation, payment.OutstandingAfter)
            : list == steps.Reversal ? new PaymentReversed(meta, payment.Key, facts, payment.ReversalReason!)
            : GoTo(list == steps.Order && hasArrived ? steps.Confirmation[0].Stage : PaymentStage.Idle));

        IPaymentEvent GoTo(PaymentStage next) =>
            new StepTaken(meta, payment.Key, next, taken?.Allocation, taken?.OutstandingAfter)
            {
                EarliestOn = reply is LoanView loan ? loan.StartDate ?? loan.AppliedOn : null,
                Refinanced = (reply as TopUpRisk)?.Lateness,
            };
    }

    /// <summary>Where a payment goes on that has come to nothing. Payments of old journals held no loan.</summary>
    public static PaymentStage AfterFailure(Payment payment) => payment switch
    {
        // A move takes nothing before it is confirmed.
        { Stage: PaymentStage.LoanCheck } or { Facts.Move: not null, Stage: not PaymentStage.LoanEntry } =>
            PaymentStage.Idle,
        _ => PaymentSteps.Of(payment.Facts!).Release.Select(step => step.Stage)
            .FirstOrDefault(stage => payment.HasHeldLoan || stage != PaymentStage.LoanRelease, PaymentStage.Idle),
    };

    /// <summary>Whether cash is more than 10 % above the payoff.</summary>
    public static bool IsTooMuch(Money amount, Money payoff)
    {
        // A rest smaller than any coin is paid with one; what is too much of it is the borrower's credit.
        var withCoins = payoff.Exact().RoundTo(payoff.Currency, RoundingMode.Up, CashUnit.Of(payoff.Currency));
        return amount > withCoins && (Int128)amount.MinorUnits * 10 > (Int128)payoff.MinorUnits * 11;
    }

    private static (PaymentSteps Steps, PaymentStep[] List, int Place) PlaceOf(Payment payment)
    {
        var steps = PaymentSteps.Of(payment.Facts!);
        ReadOnlySpan<PaymentStep[]> lists =
            [steps.Order, steps.Confirmation, steps.Reversal, steps.Release, steps.Reallocation];
        foreach (var list in lists)
            if (Array.FindIndex(list, step => step.Stage == payment.Stage) is >= 0 and var place)
                return (steps, list, place);
        throw new UnreachableException($"{payment.Stage} of {payment.Facts!.Direction}");
    }

    // A proof that belongs to another payment does not spoil this one: it waits for the right proof.
    private static IPaymentEvent Refused(Payment payment, Refusal refusal, EventMeta meta) =>
        payment is { Stage: PaymentStage.ProofClaim, Proof: not null } or { Stage: PaymentStage.SettlementCheck }
            ? new ConfirmationRefused(meta, payment.Key, payment.Began, refusal)
            : new PaymentRefused(meta, payment.Key, payment.Began, refusal);

    private static Refusal? RefusalIn(object reply, PaymentFacts facts) => reply switch
    {
        Replies.Refused { Refusal.Code: Codes.Duplicate } when facts.Reentry is not null =>
            Refuse(Codes.Duplicate, "The cash of the reversed payment has already been entered again."),
        Replies.Refused no => no.Refusal,
        Replies.Absent when facts.Settles is not null =>
            Refuse(Codes.IllegalState, "The loan that this payout settles was not running on that day."),
        Replies.Absent => Refuse(Codes.IllegalState, "This loan does not exist yet, or it has not been paid out."),
        LoanView loan when loan.ProjectKey != facts.ProjectKey => NoLoan(facts),
        PayoffView payoff => RepaymentFault(payoff, facts),
        _ => null,
    };

    private static Refusal? RepaymentFault(PayoffView payoff, PaymentFacts facts)
    {
        if (payoff.ProjectKey != facts.ProjectKey)
            return NoLoan(facts);
        if (payoff.Payoff.Currency != facts.Amount.Currency)
            return Invalid($"{facts.Amount} cannot pay this loan. Give an amount in {payoff.Payoff.Currency}.");
        if (payoff.DisbursedOn > facts.On)
            return ValueDate.TooEarly(facts.On, payoff.DisbursedOn,
                payoff.IsImported ? "the loan was imported with its balance" : "the loan was paid out");
        // What has arrived already is taken, however much it is.
        if (facts is { Proof: not null, Move: null } or { Reentry: not null })
            return null;
        // A guarantor's code was checked against her own debt, which can outlast the loan.
        if (facts.Guarantee is not null)
            return null;
        var owed = payoff.Payoff + payoff.OwedToGuarantors ?? payoff.Payoff;
        if (!owed.IsPositive)
            return Refuse(Codes.IllegalState, "This loan is repaid: nothing is owed any more.");
        return IsTooMuch(facts.Amount, owed)
            ? Invalid($"{facts.Amount} is too much: {owed} is owed, and at most 10 % more can be paid.")
            : null;
    }

    private static Refusal NoLoan(PaymentFacts facts) =>
        Refuse(Codes.NotFound, $"There is no loan {facts.LoanKey} in project {facts.ProjectKey}.");

    private static Refusal Invalid(Phrase message) => new(Codes.Validation, message) { Field = "amount" };
}
