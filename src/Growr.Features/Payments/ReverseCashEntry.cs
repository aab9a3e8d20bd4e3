using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Proposes to reverse a deposit, a withdrawal or a manual entry. Once `confirmCashEntry` has approved it, an open
/// month is corrected on the entry's own day, and the reference can be used again.
/// </summary>
/// <param name="Key">Key of the entry in `cashEntries`.</param>
/// <param name="Reason">The reason in words, up to 500 characters. It is kept for good, so name no borrower.</param>
/// <param name="EnteredWrongly">True if the money did move, and will be entered again. Until then, it is in
/// `openCorrections`.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ReverseCashEntry(string Key, string Reason, bool EnteredWrongly = false) : Command<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        var entry = (await CashBook.AllAsync(call.Node, call.OwnTenant)).Find(one => one.Key == Key)
            ?? throw RefusedError.NotFound("No such entry.");
        var id = call.FloatOf(entry.AgentId);
        var reason = call.Get<AccountKeys>().SealReason(call.Tenant, Input.Words(Reason));
        var reversal = new CashFloatCommands.ProposeReversal(
            id, call.Command, call.User, Key, call.NewId("cash reversal"), reason);
        (await call.Node.Entities.Send(reversal with { EnteredWrongly = EnteredWrongly })).OrThrow();
        return await CashBook.EntryAsync(call, id, Key);
    }
}
