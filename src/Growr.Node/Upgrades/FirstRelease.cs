using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Upgrades;

/// <summary>The one conversion that must come before the stamp, because only the old stamp shows that it is due.
/// </summary>
internal static class FirstRelease
{
    /// <summary>
    /// Release 1.0.0 erases people without the table that links loans to them, and may have run after a later release
    /// had filled it. The links are noted again when they are needed.
    /// </summary>
    public static void ForgetSubjects(DbConnection accounts, Version? stamp)
    {
        if ((stamp ?? Releases.First) == Releases.First && accounts.Has("subjects"))
            accounts.Run("DELETE FROM subjects");
    }
}
