using Growr.Actors.Lending;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>Says which change of a loan is proposed. Its reason follows these words.</summary>
internal static class ProposalWords
{
    public static string Of(Words T, LoanProposal proposal) => proposal.Correction switch
    {
        { Kind: CorrectionKind.UndoWriteOff } => T["It is proposed to undo the write-off:"],
        { Kind: CorrectionKind.TakeBackImport } => T["It is proposed to reverse the import:"],
        { Charge: WaivedCharge.Penalty } waiver => T["It is proposed to waive {0} of penalties:", waiver.Amount],
        { Charge: WaivedCharge.Interest } waiver => T["It is proposed to waive {0} of interest:", waiver.Amount],
        { } pause => T["It is proposed that the days from {0} to {1} do not count as late:", pause.FromOn,
            pause.UntilOn?.AddDays(-1)],
        null => proposal.Terms is null ? T["A write-off is proposed:"] : T["Rescheduling is proposed:"],
    };
}
