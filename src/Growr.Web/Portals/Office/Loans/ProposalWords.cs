using Growr.Actors.Lending;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>Says which change of a loan is proposed. Its reason follows these words.</summary>
internal static class ProposalWords
{
    public static string Of(Words T, LoanView loan, LoanProposal proposal) => proposal.Correction switch
    {
        { Kind: CorrectionKind.UndoWriteOff } => T["It is proposed to undo the write-off:"],
        { Kind: CorrectionKind.TakeBackImport } => T["It is proposed to reverse the import:"],
        { Kind: CorrectionKind.UndoPlan } => T["It is proposed to undo the rescheduling:"],
        { Kind: CorrectionKind.AddPaperGuarantors } => T["It is proposed to add guarantors who have signed on paper."],
        { Kind: CorrectionKind.AddGuarantor } => T["It is proposed to ask a new guarantor:"],
        { Item: { } added, Collateral: { } old } =>
            T["It is proposed to replace collateral worth {0} by an item worth {1}:",
                loan.Collateral!.Value.First(one => one.Number == old).Value, added.Value],
        { Item: { } added } => T["It is proposed to add collateral worth {0}:", added.Value],
        { Kind: CorrectionKind.DemandGuarantees } => T["It is proposed to ask the guarantors to pay:"],
        { Kind: CorrectionKind.ReleaseGuarantor, Amount: { } lost } =>
            T["It is proposed to release a guarantor, and to write off {0} that they owe back:", lost],
        { Kind: CorrectionKind.ReleaseGuarantor } => T["It is proposed to release a guarantor:"],
        { Collateral: { } number } change when loan.Collateral!.Value.First(one => one.Number == number) is var item =>
            loan.Payments.FirstOrDefault(payment => payment.PaymentKey == change.Payment) is { } proceeds
                ? T["It is proposed to note that collateral worth {0} was sold for {1}:", item.Value, proceeds.Amount]
                : T["It is proposed to release collateral worth {0}:", item.Value],
        { Kind: CorrectionKind.UndoPause } pause =>
            T["It is proposed to undo the pause from {0} to {1}:", pause.FromOn, pause.UntilOn?.AddDays(-1)],
        { Payment: { } bounced } => T["It is proposed to charge at most {0} for the bounced payment of {1}:",
            loan.Terms.Penalty.BounceFee, loan.Payments.First(payment => payment.PaymentKey == bounced).Amount],
        { Charge: WaivedCharge.Penalty } waiver => T["It is proposed to waive {0} of penalties:", waiver.Amount],
        { Charge: WaivedCharge.Interest } waiver => T["It is proposed to waive {0} of interest:", waiver.Amount],
        { Charge: WaivedCharge.Principal } waiver => T["It is proposed to waive {0} of principal:", waiver.Amount],
        { Waiver: { } number } => T["It is proposed to undo the waiver of {0}:",
            loan.Waivers?.FirstOrDefault(one => one.Number == number)?.Applied],
        { } pause => T["It is proposed that the days from {0} to {1} do not count as late:", pause.FromOn,
            pause.UntilOn?.AddDays(-1)],
        null when proposal.ValueDate is { } day => T["A write-off that counts from {0} is proposed:", day],
        null when proposal.IsEarly => T["An early write-off is proposed:"],
        null => proposal.Terms is null ? T["A write-off is proposed:"] : T["Rescheduling is proposed:"],
    };
}
