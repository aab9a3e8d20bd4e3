using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Upgrades;

/// <summary>
/// Where a journal file has its <see cref="DataRelease"/>: in SQLite's <c>user_version</c>, with three digits for each
/// part. The books have it too, where releases before 1.4.0 look for it, but they can be lost and rebuilt.
/// </summary>
internal static class JournalRelease
{
    public const string Query = "PRAGMA user_version";

    /// <returns>Null if the journal has no mark.</returns>
    public static Version? Read(DbConnection journal) => Of(journal.Rows(Query, row => row.GetInt32(0))[0]);

    /// <inheritdoc cref="Read"/>
    public static Version? Of(int mark) => mark <= 0 ? null : new(mark / 1_000_000, mark / 1_000 % 1_000, mark % 1_000);

    /// <returns>The stamp that it has afterwards.</returns>
    public static Version Raise(DbConnection journal, Version to)
    {
        if (Read(journal) is { } oldest && oldest >= to)
            return oldest;
        journal.Run($"{Query} = {to.Major}{to.Minor:000}{to.Build:000}");
        return to;
    }
}
