using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>A restore opens the tasks of the <see cref="RestoreChecklist"/> in every organization.</summary>
internal sealed class ChecklistFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.AfterRestore(Mark.Table, (tables, _) =>
    {
        foreach (var task in RestoreChecklist.Usual)
            RestoreChecklist.MarkOf(task).SetToBackupTime(tables, keepsEarlier: true);
    }).OnArrival(data => RestoreChecklist.MarkOf(RestoreTask.Host).SetToBackupTime(data.Tables, keepsEarlier: true));
}
