using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Payments;

/// <summary>Confirms or denies that you have handed over the cash that an admin has entered as received.</summary>
/// <param name="Id">ID of the proposal, from `cashEntries`.</param>
/// <param name="IsCorrect">False rejects the handover, and the cash stays yours to answer for.</param>
[Needs(Act.CollectCash), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record AnswerHandover(string Id, bool IsCorrect) : Command<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var own = call.FloatOf(call.User);
        // Only the proposal to post an entry has its key as ID, so an agent cannot decide a reversal.
        var handover = (await CashBook.OfAsync(call.Node, own))
            .FirstOrDefault(entry => entry.Key == Id && entry.Facts.Kind == CashEntryKind.Handover)
            ?? throw new RefusedError(CashProposals.Gone);
        // The admin who entered it can give the agent a new PIN or number, and answer in the agent's name.
        if (IsCorrect && handover.Status == CashEntryStatus.Proposed
            && (await call.SelfOrAsync(null)).PinResetAt + PayoutHold.Length > handover.At)
            throw new RefusedError(
                Codes.Forbidden, "Your PIN or number was reset recently, so another admin must confirm this handover.");
        var answer = new CashFloatCommands.DecideProposal(own, call.Command, call.User, Id, IsCorrect);
        (await call.Node.Entities.Send(answer)).OrThrow();
        return await CashBook.EntryAsync(call, own, Id);
    }
}
