using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Proposes to reverse a divided transfer that came by bank, such as a list of repayments: all its parts, what is held
/// of it, and its rest. It waits in `proposals` for a day.
/// </summary>
/// <param name="Proof">Reference of the transfer.</param>
/// <param name="ValueDate">The day of the transfer.</param>
/// <param name="Reason">The reason in words, up to 500 characters. It is kept for good, so name no borrower.</param>
/// <param name="EnteredWrongly">As in `reversePayment`.</param>
/// <param name="BouncedOn">The day on which money that bounced went back; by default that of the approval.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ReverseTransfer(
    string Proof, DateOnly ValueDate, string Reason, bool EnteredWrongly, DateOnly? BouncedOn = null) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var asked = new AskedReversal(Input.Words(Reason), EnteredWrongly, BouncedOn);
        var subject = $"{ProofIds.Of(call.OwnTenant, $"{PaymentRail.Bank}", Proof).Key}:{ValueDate.DayNumber}";
        var change = await TransferReversalProposal.ChangeOfAsync(call, Proof, ValueDate, asked);
        await call.Get<Proposals>().SubmitAsync(call, TransferReversalProposal.Kind, subject, change);
        return true;
    }
}
