using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Enters cash of another person that you have counted. It is the office's now, and they get a text message. No loan
/// changes: what they hand over too little stays theirs to answer for. Under STRICT, the cash of a sheet that you
/// have typed waits for their `answerHandover`, or for another admin's `confirmCashEntry`.
/// </summary>
/// <param name="AgentId">The person whose cash it was, also one who has left.</param>
/// <param name="Amount">The amount, more than zero and at most what they hold.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ReceiveCash(ActorId AgentId, Money Amount) : ApprovingCommand<CashFloatOf>
{
    protected override async Task<CashFloatOf> RunAsync(Call call)
    {
        var (id, moved) = (call.FloatOf(AgentId), await CashMovements.ReadAsync(call));
        var isAdmin = AgentId == call.User
            || await call.Get<Accounts.UserAccounts>().FindAsync(AgentId) is { Type: UserType.OriginatorAdmin };
        if (isAdmin && moved.People.Contains(AgentId) && !await call.Node.Entities.HasDone(id, call.Command))
            await call.Get<Approvals>().RequireAsync(call, ApprovalRule.ReceivingCash, FirstAct.At(AgentId, call.Now));
        var handover = new CashFloatCommands.HandOverCash(id, call.Command, call.User, call.NewId("handover"), Amount,
            await call.TodayAsync(), moved.NetOf(AgentId, Amount.Currency))
        {
            NeedsApproval = call.Organization.ApprovalPolicy == ApprovalPolicy.Strict && await HasTypedItAsync(call),
        };
        (await call.Node.Entities.Send(handover)).OrThrow();
        var entry = await CashBook.EntryAsync(call, id, handover.Key);
        return (await moved.OfAsync(AgentId)).First(one => one.Held.Currency == Amount.Currency) with
        {
            ProposalId = entry.Status == CashEntryStatus.Proposed ? entry.Key : null,
        };
    }

    // Cash that was invented stays in an agent's book while real cash passes through, until the book is empty once.
    private async Task<bool> HasTypedItAsync(Call call)
    {
        var admins = call.Get<Accounts.AdminAccounts>();
        foreach (var days in await call.Get<ITypedCash>().DaysAsync(call.Tenant, AgentId))
        {
            var typist = await admins.FindAsync(days.Key);
            var receiver = (await admins.FindAsync(call.User)).During(ActTime.At(call.Now));
            var own = days.Where(day =>
                ApprovalRule.RefusalOf(ApprovalPolicy.Strict, typist, Typed(day), receiver) is not null).ToList();
            if (own is not [] && !(await CashBox.OpenAsync(call, AgentId, Amount.Currency)).WasEmptySince(own.Max()))
                return true;
        }
        return false;
    }

    // A sheet is typed on its day or later, and in some time zones that day begins before it does in UTC.
    private static ActTime Typed(DateOnly day) => ActTime.Since(new(day.AddDays(-1), TimeOnly.MinValue, TimeSpan.Zero));
}
