using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>A restore opens the tasks of the <see cref="RestoreChecklist"/> in every organization.</summary>
internal sealed class ChecklistFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.HoldAfterRestore(Mark.Table, (tables, scope) =>
    {
        foreach (var task in RestoreChecklist.Usual)
            RestoreChecklist.MarkOf(task).SetToBackupTime(tables, keepsEarlier: true, scope);
        // The host that it went to may still pay out, until the providers' secrets are replaced.
        if (scope.MovedAt is not null)
            RestoreChecklist.MarkOf(RestoreTask.Host).SetToBackupTime(tables, keepsEarlier: true, scope);
    }).OnArrival(Arrive);

    private static void Arrive(MovingData data)
    {
        // After a planned move nothing is lost. Tasks that an earlier restore has left are older, and stay open.
        foreach (var task in data.GoesBack ? CarriedOver(data) : data.HadStopped ? RestoreChecklist.Usual : [])
            data.Tables.Run(
                $"""DELETE FROM {Mark.Table} WHERE "Name" = @p1 AND "Offset" = (SELECT max("At") FROM audit)""",
                RestoreChecklist.MarkOf(task).Name);
        var host = RestoreChecklist.MarkOf(RestoreTask.Host);
        if (data.GoesBack) host.CarryOver(data);
        else host.SetToBackupTime(data.Tables, keepsEarlier: true);
    }

    private static IEnumerable<RestoreTask> CarriedOver(MovingData data) =>
        data.IsPresentDamaged ? [] : [RestoreTask.Access, RestoreTask.Credentials, RestoreTask.Erasures];
}
