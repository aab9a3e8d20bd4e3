using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

[JsonSerializable(typeof(LoanCommands.Apply))]
[JsonSerializable(typeof(LoanCommands.Import))]
[JsonSerializable(typeof(LoanCommands.Approve))]
[JsonSerializable(typeof(LoanCommands.Decline))]
[JsonSerializable(typeof(LoanCommands.Sign))]
[JsonSerializable(typeof(LoanCommands.Cancel))]
[JsonSerializable(typeof(LoanCommands.BeginPayout))]
[JsonSerializable(typeof(LoanCommands.EndPayout))]
[JsonSerializable(typeof(LoanCommands.RegisterDisbursement))]
[JsonSerializable(typeof(LoanCommands.RegisterRepayment))]
[JsonSerializable(typeof(LoanCommands.ReverseRepayment))]
[JsonSerializable(typeof(LoanCommands.ReverseDisbursement))]
[JsonSerializable(typeof(LoanCommands.RegisterReturn))]
[JsonSerializable(typeof(LoanCommands.ReverseReturn))]
[JsonSerializable(typeof(LoanCommands.EndDay))]
[JsonSerializable(typeof(LoanCommands.PauseDelinquency))]
[JsonSerializable(typeof(LoanCommands.RequestService))]
[JsonSerializable(typeof(LoanCommands.ConfirmService))]
[JsonSerializable(typeof(LoanCommands.ProposeWriteOff))]
[JsonSerializable(typeof(LoanCommands.ProposeReschedule))]
[JsonSerializable(typeof(LoanCommands.ConfirmProposal))]
[JsonSerializable(typeof(LoanCommands.RejectProposal))]
[JsonSerializable(typeof(LoanCommands.ProposeCorrection))]
[JsonSerializable(typeof(LoanCommands.SignPlan))]
[JsonSerializable(typeof(LoanCommands.DeclinePlan))]
[JsonSerializable(typeof(LoanEvents.ApplicationReceived))]
[JsonSerializable(typeof(LoanEvents.LoanImported))]
[JsonSerializable(typeof(LoanEvents.ImportTakenBack))]
[JsonSerializable(typeof(LoanEvents.ReservationGranted))]
[JsonSerializable(typeof(LoanEvents.ApplicationDeclined))]
[JsonSerializable(typeof(LoanEvents.LoanApplied))]
[JsonSerializable(typeof(LoanEvents.ApprovalBegun))]
[JsonSerializable(typeof(LoanEvents.ApprovalFailed))]
[JsonSerializable(typeof(LoanEvents.LoanApproved))]
[JsonSerializable(typeof(LoanEvents.LoanSigned))]
[JsonSerializable(typeof(LoanEvents.AgreementRenewed))]
[JsonSerializable(typeof(LoanEvents.LoanCancelled))]
[JsonSerializable(typeof(LoanEvents.PayoutBegun))]
[JsonSerializable(typeof(LoanEvents.PayoutEnded))]
[JsonSerializable(typeof(LoanEvents.LoanDisbursed))]
[JsonSerializable(typeof(LoanEvents.DisbursementReversed))]
[JsonSerializable(typeof(LoanEvents.RepaymentRegistered))]
[JsonSerializable(typeof(LoanEvents.RecoveryReceived))]
[JsonSerializable(typeof(LoanEvents.RepaymentReversed))]
[JsonSerializable(typeof(LoanEvents.LoanRepaid))]
[JsonSerializable(typeof(LoanEvents.CashBackRecounted))]
[JsonSerializable(typeof(LoanEvents.LoanRecounted))]
[JsonSerializable(typeof(LoanEvents.LoanReopened))]
[JsonSerializable(typeof(LoanEvents.MoneyReturned))]
[JsonSerializable(typeof(LoanEvents.ReturnReversed))]
[JsonSerializable(typeof(LoanEvents.LoanAged))]
[JsonSerializable(typeof(LoanEvents.RestWaived))]
[JsonSerializable(typeof(LoanEvents.LoanDefaulted))]
[JsonSerializable(typeof(LoanEvents.LoanCured))]
[JsonSerializable(typeof(LoanEvents.DueDateMoved))]
[JsonSerializable(typeof(LoanEvents.DelinquencyPaused))]
[JsonSerializable(typeof(LoanEvents.ServiceRequested))]
[JsonSerializable(typeof(LoanEvents.ServiceCodeRejected))]
[JsonSerializable(typeof(LoanEvents.ServiceExpired))]
[JsonSerializable(typeof(LoanEvents.ServiceLocked))]
[JsonSerializable(typeof(LoanEvents.ServiceProvided))]
[JsonSerializable(typeof(LoanEvents.WriteOffProposed))]
[JsonSerializable(typeof(LoanEvents.RescheduleProposed))]
[JsonSerializable(typeof(LoanEvents.CorrectionProposed))]
[JsonSerializable(typeof(LoanEvents.PlanOffered))]
[JsonSerializable(typeof(LoanEvents.PlanOfferEnded))]
[JsonSerializable(typeof(LoanEvents.PlanSigned))]
[JsonSerializable(typeof(LoanEvents.ProposalRejected))]
[JsonSerializable(typeof(LoanEvents.LoanWrittenOff))]
[JsonSerializable(typeof(LoanEvents.WriteOffUndone))]
[JsonSerializable(typeof(LoanEvents.ChargeWaived))]
[JsonSerializable(typeof(LoanEvents.LoanRescheduled))]
[JsonSerializable(typeof(LoanEvents.NoticeTaken))]
[JsonSerializable(typeof(LoanReplies.RepaymentTaken))]
[JsonSerializable(typeof(LoanQueries.GetLoan))]
[JsonSerializable(typeof(LoanQueries.GetPayoff))]
[JsonSerializable(typeof(LoanQueries.GetRescheduled))]
[JsonSerializable(typeof(LoanQueries.GetOutcome))]
[JsonSerializable(typeof(LoanOutcome))]
[JsonSerializable(typeof(LoanQueries.GetApplication))]
[JsonSerializable(typeof(ApplicationView))]
[JsonSerializable(typeof(PayoffView))]
[JsonSerializable(typeof(LoanView))]
internal sealed partial class LoanJson : JsonSerializerContext;

/// <summary>What the room says, by its names on the wire and in the journal.</summary>
public static class LoanWire
{
    private static readonly LoanJson Json = new(WireTypes.JsonOptions());

    public static IEnumerable<WireType> Types =>
    [
        new("loans.apply", typeof(LoanCommands.Apply), Json),
        new("loans.import", typeof(LoanCommands.Import), Json),
        new("loans.approve", typeof(LoanCommands.Approve), Json),
        new("loans.decline", typeof(LoanCommands.Decline), Json),
        new("loans.sign", typeof(LoanCommands.Sign), Json),
        new("loans.cancel", typeof(LoanCommands.Cancel), Json),
        new("loans.begin-payout", typeof(LoanCommands.BeginPayout), Json),
        new("loans.end-payout", typeof(LoanCommands.EndPayout), Json),
        new("loans.register-disbursement", typeof(LoanCommands.RegisterDisbursement), Json),
        new("loans.register-repayment", typeof(LoanCommands.RegisterRepayment), Json),
        new("loans.reverse-repayment", typeof(LoanCommands.ReverseRepayment), Json),
        new("loans.reverse-disbursement", typeof(LoanCommands.ReverseDisbursement), Json),
        new("loans.register-return", typeof(LoanCommands.RegisterReturn), Json),
        new("loans.reverse-return", typeof(LoanCommands.ReverseReturn), Json),
        new("loans.end-day", typeof(LoanCommands.EndDay), Json),
        new("loans.pause-delinquency", typeof(LoanCommands.PauseDelinquency), Json),
        new("loans.request-service", typeof(LoanCommands.RequestService), Json),
        new("loans.confirm-service", typeof(LoanCommands.ConfirmService), Json),
        new("loans.propose-write-off", typeof(LoanCommands.ProposeWriteOff), Json),
        new("loans.propose-reschedule", typeof(LoanCommands.ProposeReschedule), Json),
        new("loans.confirm-proposal", typeof(LoanCommands.ConfirmProposal), Json),
        new("loans.reject-proposal", typeof(LoanCommands.RejectProposal), Json),
        new("loans.propose-correction", typeof(LoanCommands.ProposeCorrection), Json),
        new("loans.sign-plan", typeof(LoanCommands.SignPlan), Json),
        new("loans.decline-plan", typeof(LoanCommands.DeclinePlan), Json),
        new("loans.application-received", typeof(LoanEvents.ApplicationReceived), Json),
        new("loans.imported", typeof(LoanEvents.LoanImported), Json),
        new("loans.import-taken-back", typeof(LoanEvents.ImportTakenBack), Json),
        new("loans.reservation-granted", typeof(LoanEvents.ReservationGranted), Json),
        new("loans.application-declined", typeof(LoanEvents.ApplicationDeclined), Json),
        new("loans.applied", typeof(LoanEvents.LoanApplied), Json),
        new("loans.approval-begun", typeof(LoanEvents.ApprovalBegun), Json),
        new("loans.approval-failed", typeof(LoanEvents.ApprovalFailed), Json),
        new("loans.approved", typeof(LoanEvents.LoanApproved), Json),
        new("loans.signed", typeof(LoanEvents.LoanSigned), Json),
        new("loans.agreement-renewed", typeof(LoanEvents.AgreementRenewed), Json),
        new("loans.cancelled", typeof(LoanEvents.LoanCancelled), Json),
        new("loans.payout-begun", typeof(LoanEvents.PayoutBegun), Json),
        new("loans.payout-ended", typeof(LoanEvents.PayoutEnded), Json),
        new("loans.disbursed", typeof(LoanEvents.LoanDisbursed), Json),
        new("loans.disbursement-reversed", typeof(LoanEvents.DisbursementReversed), Json),
        new("loans.repayment-registered", typeof(LoanEvents.RepaymentRegistered), Json),
        new("loans.recovery-received", typeof(LoanEvents.RecoveryReceived), Json),
        new("loans.repayment-reversed", typeof(LoanEvents.RepaymentReversed), Json),
        new("loans.repaid", typeof(LoanEvents.LoanRepaid), Json),
        new("loans.cash-back-recounted", typeof(LoanEvents.CashBackRecounted), Json),
        new("loans.recounted", typeof(LoanEvents.LoanRecounted), Json),
        new("loans.reopened", typeof(LoanEvents.LoanReopened), Json),
        new("loans.money-returned", typeof(LoanEvents.MoneyReturned), Json),
        new("loans.return-reversed", typeof(LoanEvents.ReturnReversed), Json),
        new("loans.aged", typeof(LoanEvents.LoanAged), Json),
        new("loans.rest-waived", typeof(LoanEvents.RestWaived), Json),
        new("loans.defaulted", typeof(LoanEvents.LoanDefaulted), Json),
        new("loans.cured", typeof(LoanEvents.LoanCured), Json),
        new("loans.due-date-moved", typeof(LoanEvents.DueDateMoved), Json),
        new("loans.delinquency-paused", typeof(LoanEvents.DelinquencyPaused), Json),
        new("loans.service-requested", typeof(LoanEvents.ServiceRequested), Json),
        new("loans.service-code-rejected", typeof(LoanEvents.ServiceCodeRejected), Json),
        new("loans.service-expired", typeof(LoanEvents.ServiceExpired), Json),
        new("loans.service-locked", typeof(LoanEvents.ServiceLocked), Json),
        new("loans.service-provided", typeof(LoanEvents.ServiceProvided), Json),
        new("loans.write-off-proposed", typeof(LoanEvents.WriteOffProposed), Json),
        new("loans.reschedule-proposed", typeof(LoanEvents.RescheduleProposed), Json),
        new("loans.correction-proposed", typeof(LoanEvents.CorrectionProposed), Json),
        new("loans.plan-offered", typeof(LoanEvents.PlanOffered), Json),
        new("loans.plan-offer-ended", typeof(LoanEvents.PlanOfferEnded), Json),
        new("loans.plan-signed", typeof(LoanEvents.PlanSigned), Json),
        new("loans.proposal-rejected", typeof(LoanEvents.ProposalRejected), Json),
        new("loans.written-off", typeof(LoanEvents.LoanWrittenOff), Json),
        new("loans.write-off-undone", typeof(LoanEvents.WriteOffUndone), Json),
        new("loans.charge-waived", typeof(LoanEvents.ChargeWaived), Json),
        new("loans.rescheduled", typeof(LoanEvents.LoanRescheduled), Json),
        new("loans.notice-taken", typeof(LoanEvents.NoticeTaken), Json),
        new("loans.repayment-taken", typeof(LoanReplies.RepaymentTaken), Json),
        new("loans.get", typeof(LoanQueries.GetLoan), Json),
        new("loans.get-payoff", typeof(LoanQueries.GetPayoff), Json),
        new("loans.get-rescheduled", typeof(LoanQueries.GetRescheduled), Json),
        new("loans.get-outcome", typeof(LoanQueries.GetOutcome), Json),
        new("loans.outcome", typeof(LoanOutcome), Json),
        new("loans.get-application", typeof(LoanQueries.GetApplication), Json),
        new("loans.application", typeof(ApplicationView), Json),
        new("loans.payoff", typeof(PayoffView), Json),
        new("loans.view", typeof(LoanView), Json),
    ];
}
