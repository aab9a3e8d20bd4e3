using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Says that you have seen another person's deposit at the bank, so that it no longer counts against `agentCashMax`.
/// Reconciling a statement that has the deposit does the same.
/// </summary>
/// <param name="AgentId">The person whose cash it was.</param>
/// <param name="Reference">The bank's reference for the deposit.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmDeposit(ActorId AgentId, string Reference) : Command<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        if (AgentId == call.User)
            throw new RefusedError(Codes.Forbidden, "This is your own deposit. Another admin has to confirm it.");
        var (id, reference) = (call.FloatOf(AgentId), Input.Words(Reference));
        (await call.Node.Entities.Send(new CashFloatCommands.ConfirmDeposit(id, call.Command, call.User, reference)))
            .OrThrow();
        return call.Opened((await CashBook.OfAsync(call.Node, id)).Last(entry =>
            entry.SeenBy is not null && Actors.Common.Reference.IsSame(entry.Facts.Reference, reference)));
    }
}
