using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting;

/// <summary>
/// Rejects or withdraws the proposal to close a month, which is then open again. False if there is no such proposal.
/// </summary>
/// <param name="Id">ID of the proposal.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer)]
internal sealed record RejectMonthClosing(string Id) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call) => call.Get<AccountsStore>().DoAsync(async db =>
    {
        if (await Months.Of(db, call.OwnTenant).FirstOrDefaultAsync(one => one.Id == Id) is not { } row)
            return false;
        if (row.ClosedBy is not null)
            throw new RefusedError(Codes.IllegalState, "This month is closed, and cannot be opened again.");
        db.Remove(row);
        return true;
    });
}
