using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>A restore opens every task of the <see cref="RestoreChecklist"/> in every organization.</summary>
internal sealed class ChecklistFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.AfterRestore(Mark.Table, (tables, _) =>
    {
        foreach (var task in Enum.GetValues<RestoreTask>())
            RestoreChecklist.MarkOf(task).SetToBackupTime(tables, keepsEarlier: true);
    });
}
