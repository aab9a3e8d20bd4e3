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

    /// <param name="T">The reader's words.</param>
    /// <param name="age">Of the newest backup that passed its check; null if there is none.</param>
    public static string AgeOf(Words T, TimeSpan? age) => age switch
    {
        null => T["There is no automatic backup yet."],
        { TotalHours: < 2 } => T["The last backup is less than two hours old."],
        { TotalDays: < 2 } some => T["The last backup is {0} hours old.", (int)some.TotalHours],
        { } some => T["The last backup is {0} days old.", some.Days],
    };
}
