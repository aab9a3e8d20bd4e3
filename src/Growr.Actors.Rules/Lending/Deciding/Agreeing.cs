using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>What lies between application and payout: approval, signature, and the ways out.</summary>
internal static class Agreeing
{
    public static Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, EventMeta meta) => command switch
    {
        Approve when loan.Status != LoanStatus.Draft => loan.IllegalIn("be approved"),
        Approve approve => Deciding.Approve(loan, approve, meta),
        VoteAgainst when loan.Status != LoanStatus.Draft => loan.IllegalIn("be declined"),
        VoteAgainst vote => Deciding.VoteAgainst(loan, vote, meta),
        Decline when loan.Status != LoanStatus.Draft => loan.IllegalIn("be declined"),
        Decline decline => Accept<ILoanEvent>(new LoanCancelled(meta, loan.Key, CancelCause.Declined, decline.Reason)),
        Cancel when loan.Status is not (LoanStatus.Draft or LoanStatus.Approved) => loan.IllegalIn("be cancelled"),
        Cancel when loan.PayoutUnderWay is { } payment => HandingOver.IsUnderWay(payment),
        Cancel cancel => Accept<ILoanEvent>(new LoanCancelled(meta, loan.Key, CancelCause.Cancelled, cancel.Reason)),
        Sign when loan.Status != LoanStatus.Approved => loan.IllegalIn("be signed"),
        Sign sign when !IsHash(sign.ContractHash) =>
            Refuse(Codes.Validation, $"{TypedText.Quoted(sign.ContractHash)} is not the hash of an agreement. Send "
                + $"the hash that loanAgreement shows: 64 digits and letters from a "
                + $"to f.") with { Field = "contractHash" },
        Sign sign when loan.Signature is { } earlier => earlier.ContractHash == sign.ContractHash
            ? AlreadyDone<ILoanEvent>()
            : Refuse(Codes.Conflict, "The borrower has already signed another agreement for this loan. Read the "
                + "signed one with loanAgreement."),
        Sign sign => Accept<ILoanEvent>(new LoanSigned(meta, loan.Key, sign.ContractHash, sign.Method)),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public static bool IsHash(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);
}
