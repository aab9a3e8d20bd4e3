using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

[JsonSerializable(typeof(FundingCommands.RegisterFundingSource))]
[JsonSerializable(typeof(FundingCommands.SetSourceStatus))]
[JsonSerializable(typeof(FundingCommands.Fund))]
[JsonSerializable(typeof(FundingCommands.Refund))]
[JsonSerializable(typeof(FundingCommands.ProposeRefund))]
[JsonSerializable(typeof(FundingCommands.ConfirmRefund))]
[JsonSerializable(typeof(FundingCommands.RejectRefund))]
[JsonSerializable(typeof(FundingCommands.UseDeposits))]
[JsonSerializable(typeof(FundingCommands.Revert))]
[JsonSerializable(typeof(FundingCommands.AssignUnmatched))]
[JsonSerializable(typeof(FundingCommands.AttachReceipt))]
[JsonSerializable(typeof(FundingCommands.ReserveForLoan))]
[JsonSerializable(typeof(FundingCommands.ReleaseReservation))]
[JsonSerializable(typeof(FundingCommands.NoteLent))]
[JsonSerializable(typeof(FundingCommands.ConfirmDisbursement))]
[JsonSerializable(typeof(FundingCommands.ReverseDisbursement))]
[JsonSerializable(typeof(FundingCommands.RegisterCollection))]
[JsonSerializable(typeof(FundingCommands.ReverseCollection))]
[JsonSerializable(typeof(FundingCommands.ReallocateCollection))]
[JsonSerializable(typeof(FundingCommands.NoteOverdrawn))]
[JsonSerializable(typeof(FundingCommands.ReserveCashBack))]
[JsonSerializable(typeof(FundingCommands.ReleaseCashBack))]
[JsonSerializable(typeof(FundingCommands.ConfirmCashBack))]
[JsonSerializable(typeof(FundingCommands.ReverseCashBack))]
[JsonSerializable(typeof(FundingCommands.CloseAccount))]
[JsonSerializable(typeof(FundingEvents.FundingSourceRegistered))]
[JsonSerializable(typeof(FundingEvents.SourceStatusChanged))]
[JsonSerializable(typeof(FundingEvents.FundingAnnounced))]
[JsonSerializable(typeof(FundingEvents.FundingReceived))]
[JsonSerializable(typeof(FundingEvents.FundingUnmatched))]
[JsonSerializable(typeof(FundingEvents.FundingRepaid))]
[JsonSerializable(typeof(FundingEvents.RefundProposed))]
[JsonSerializable(typeof(FundingEvents.RefundConfirmed))]
[JsonSerializable(typeof(FundingEvents.RefundRejected))]
[JsonSerializable(typeof(FundingEvents.DepositsUsed))]
[JsonSerializable(typeof(FundingEvents.FundingRejected))]
[JsonSerializable(typeof(FundingEvents.FundingReverted))]
[JsonSerializable(typeof(FundingEvents.ReceiptAttached))]
[JsonSerializable(typeof(FundingEvents.LentNoted))]
[JsonSerializable(typeof(FundingEvents.FundsReserved))]
[JsonSerializable(typeof(FundingEvents.ReservationReleased))]
[JsonSerializable(typeof(FundingEvents.FundsDisbursed))]
[JsonSerializable(typeof(FundingEvents.DisbursementReversed))]
[JsonSerializable(typeof(FundingEvents.CollectionRegistered))]
[JsonSerializable(typeof(FundingEvents.CollectionReversed))]
[JsonSerializable(typeof(FundingEvents.CollectionReallocated))]
[JsonSerializable(typeof(FundingEvents.OverdrawnNoted))]
[JsonSerializable(typeof(FundingEvents.CashBackReserved))]
[JsonSerializable(typeof(FundingEvents.CashBackReleased))]
[JsonSerializable(typeof(FundingEvents.CashBackPaid))]
[JsonSerializable(typeof(FundingEvents.CashBackReversed))]
[JsonSerializable(typeof(FundingEvents.AccountClosed))]
[JsonSerializable(typeof(FundingReplies.Recorded))]
[JsonSerializable(typeof(FundingQueries.GetFunding))]
[JsonSerializable(typeof(FundingView))]
internal sealed partial class FundingJson : JsonSerializerContext;

/// <summary>What the room says, by its names on the wire and in the journal.</summary>
public static class FundingWire
{
    private static readonly FundingJson Json = new(WireTypes.JsonOptions());

    public static IEnumerable<WireType> Types =>
    [
        new("funding.register-funding-source", typeof(FundingCommands.RegisterFundingSource), Json),
        new("funding.set-source-status", typeof(FundingCommands.SetSourceStatus), Json),
        new("funding.fund", typeof(FundingCommands.Fund), Json),
        new("funding.refund", typeof(FundingCommands.Refund), Json),
        new("funding.propose-refund", typeof(FundingCommands.ProposeRefund), Json),
        new("funding.confirm-refund", typeof(FundingCommands.ConfirmRefund), Json),
        new("funding.reject-refund", typeof(FundingCommands.RejectRefund), Json),
        new("funding.use-deposits", typeof(FundingCommands.UseDeposits), Json),
        new("funding.revert", typeof(FundingCommands.Revert), Json),
        new("funding.assign-unmatched", typeof(FundingCommands.AssignUnmatched), Json),
        new("funding.attach-receipt", typeof(FundingCommands.AttachReceipt), Json),
        new("funding.note-lent", typeof(FundingCommands.NoteLent), Json),
        new("funding.reserve-for-loan", typeof(FundingCommands.ReserveForLoan), Json),
        new("funding.release-reservation", typeof(FundingCommands.ReleaseReservation), Json),
        new("funding.confirm-disbursement", typeof(FundingCommands.ConfirmDisbursement), Json),
        new("funding.reverse-disbursement", typeof(FundingCommands.ReverseDisbursement), Json),
        new("funding.register-collection", typeof(FundingCommands.RegisterCollection), Json),
        new("funding.reverse-collection", typeof(FundingCommands.ReverseCollection), Json),
        new("funding.reallocate-collection", typeof(FundingCommands.ReallocateCollection), Json),
        new("funding.note-overdrawn", typeof(FundingCommands.NoteOverdrawn), Json),
        new("funding.reserve-cash-back", typeof(FundingCommands.ReserveCashBack), Json),
        new("funding.release-cash-back", typeof(FundingCommands.ReleaseCashBack), Json),
        new("funding.confirm-cash-back", typeof(FundingCommands.ConfirmCashBack), Json),
        new("funding.reverse-cash-back", typeof(FundingCommands.ReverseCashBack), Json),
        new("funding.close-account", typeof(FundingCommands.CloseAccount), Json),
        new("funding.source-registered", typeof(FundingEvents.FundingSourceRegistered), Json),
        new("funding.source-status-changed", typeof(FundingEvents.SourceStatusChanged), Json),
        new("funding.announced", typeof(FundingEvents.FundingAnnounced), Json),
        new("funding.received", typeof(FundingEvents.FundingReceived), Json),
        new("funding.unmatched", typeof(FundingEvents.FundingUnmatched), Json),
        new("funding.repaid", typeof(FundingEvents.FundingRepaid), Json),
        new("funding.refund-proposed", typeof(FundingEvents.RefundProposed), Json),
        new("funding.refund-confirmed", typeof(FundingEvents.RefundConfirmed), Json),
        new("funding.refund-rejected", typeof(FundingEvents.RefundRejected), Json),
        new("funding.deposits-used", typeof(FundingEvents.DepositsUsed), Json),
        new("funding.rejected", typeof(FundingEvents.FundingRejected), Json),
        new("funding.reverted", typeof(FundingEvents.FundingReverted), Json),
        new("funding.receipt-attached", typeof(FundingEvents.ReceiptAttached), Json),
        new("funding.lent-noted", typeof(FundingEvents.LentNoted), Json),
        new("funding.funds-reserved", typeof(FundingEvents.FundsReserved), Json),
        new("funding.reservation-released", typeof(FundingEvents.ReservationReleased), Json),
        new("funding.funds-disbursed", typeof(FundingEvents.FundsDisbursed), Json),
        new("funding.disbursement-reversed", typeof(FundingEvents.DisbursementReversed), Json),
        new("funding.collection-registered", typeof(FundingEvents.CollectionRegistered), Json),
        new("funding.collection-reversed", typeof(FundingEvents.CollectionReversed), Json),
        new("funding.collection-reallocated", typeof(FundingEvents.CollectionReallocated), Json),
        new("funding.overdrawn-noted", typeof(FundingEvents.OverdrawnNoted), Json),
        new("funding.cash-back-reserved", typeof(FundingEvents.CashBackReserved), Json),
        new("funding.cash-back-released", typeof(FundingEvents.CashBackReleased), Json),
        new("funding.cash-back-paid", typeof(FundingEvents.CashBackPaid), Json),
        new("funding.cash-back-reversed", typeof(FundingEvents.CashBackReversed), Json),
        new("funding.account-closed", typeof(FundingEvents.AccountClosed), Json),
        new("funding.recorded", typeof(FundingReplies.Recorded), Json),
        new("funding.get", typeof(FundingQueries.GetFunding), Json),
        new("funding.view", typeof(FundingView), Json),
    ];
}
