using Growr.Features.Backups;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Operating;

/// <summary>Tells operators what is wrong with the backups of a node that has a place for them.</summary>
internal static class BackupWords
{
    public static string? AlarmOf(Words T, BackupStatus backups) => backups switch
    {
        { Place: null } => null,
        { Recipient: null } => T["No backup is made until you have printed the recovery key"],
        { Fault: not null } => T["The last backup had a problem"],
        { IsOverdue: true } => T["There is no recent backup"],
        _ => null,
    };
}
