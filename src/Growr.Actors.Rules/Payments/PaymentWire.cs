using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>What payments say, by their names on the wire and in the journal.</summary>
public static class PaymentWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("payments.add-disbursement", typeof(PaymentCommands.AddDisbursement)),
        new("payments.add-return", typeof(PaymentCommands.AddReturn)),
        new("payments.request-code", typeof(PaymentCommands.RequestPaymentCode)),
        new("payments.add-repayment", typeof(PaymentCommands.AddRepayment)),
        new("payments.add-sheet-payment", typeof(PaymentCommands.AddSheetPayment)),
        new("payments.add-settlement", typeof(PaymentCommands.AddSettlement)),
        new("payments.add-move", typeof(PaymentCommands.AddMove)),
        new("payments.confirm-by-code", typeof(PaymentCommands.ConfirmByCode)),
        new("payments.confirm-by-proof", typeof(PaymentCommands.ConfirmByProof)),
        new("payments.hand-to-rail", typeof(PaymentCommands.HandToRail)),
        new("payments.handed-to-rail", typeof(PaymentEvents.HandedToRail)),
        new("payments.date", typeof(PaymentCommands.DatePayment)),
        new("payments.dated", typeof(PaymentEvents.PaymentDated)),
        new("payments.fail", typeof(PaymentCommands.FailPayment)),
        new("payments.expire", typeof(PaymentCommands.ExpirePayment)),
        new("payments.reverse", typeof(PaymentCommands.ReversePayment)),
        new("payments.reallocate", typeof(PaymentCommands.ReallocatePayment)),
        new("payments.added", typeof(PaymentEvents.PaymentAdded)),
        new("payments.step-taken", typeof(PaymentEvents.StepTaken)),
        new("payments.refused", typeof(PaymentEvents.PaymentRefused)),
        new("payments.code-rejected", typeof(PaymentEvents.CodeRejected)),
        new("payments.expired", typeof(PaymentEvents.PaymentExpired)),
        new("payments.failed", typeof(PaymentEvents.PaymentFailed)),
        new("payments.confirmation-begun", typeof(PaymentEvents.ConfirmationBegun)),
        new("payments.confirmation-refused", typeof(PaymentEvents.ConfirmationRefused)),
        new("payments.confirmed", typeof(PaymentEvents.PaymentConfirmed)),
        new("payments.reallocated", typeof(PaymentEvents.PaymentReallocated)),
        new("payments.reversal-begun", typeof(PaymentEvents.ReversalBegun)),
        new("payments.reversal-refused", typeof(PaymentEvents.ReversalRefused)),
        new("payments.reversed", typeof(PaymentEvents.PaymentReversed)),
        new("payments.get", typeof(PaymentQueries.GetPayment)),
        new("payments.view", typeof(PaymentView)),
    ];
}
