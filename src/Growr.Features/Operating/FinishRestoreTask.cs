using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;

namespace Growr.Features.Operating;

/// <summary>Takes a task off `restoreChecklist`, for all admins. False if it was not open.</summary>
/// <param name="Task">The task that is finished.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer)]
internal sealed record FinishRestoreTask(RestoreTask Task) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call) =>
        call.Get<AccountsStore>().DoAsync(db => RestoreChecklist.MarkOf(Task).ClearAsync(db, call.OwnTenant));
}
