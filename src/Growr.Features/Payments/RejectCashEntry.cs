using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Rejects or withdraws the proposal to post or reverse an entry of the cash book.</summary>
/// <param name="Id">ID of the proposal.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RejectCashEntry(string Id) : Command<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call) =>
        await CashBook.DecideAsync(call, await CashBook.ProposedAsync(call, Id), isConfirmed: false);
}
