using System.Data.Common;
using Growr.Actors.Common;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Node.Upgrades;

/// <summary>
/// Where a database has its <see cref="DataRelease"/>: a required column of <c>growr_node</c>. The first release begins
/// by inserting a row without that column, so PostgreSQL refuses it before it writes anything else.
/// </summary>
internal static class ReleaseRow
{
    /// <summary>The release that a database needs, and its members. It may be empty.</summary>
    /// <exception cref="UserError">It cannot be used.</exception>
    public static (Version Oldest, List<MemberRow> Members) Look(string database)
    {
        try
        {
            using var connection = new PostgresDatabase(database, DatabaseOptions.Unpooled).Open();
            return (Read(connection), Members(connection));
        }
        catch (NpgsqlException fault)
        {
            throw DatabaseClaim.Unusable(fault);
        }
    }

    /// <summary>Members that are not running count, too: they may only be restarting.</summary>
    /// <returns>The release that it needs afterwards, and a member that prevented the change.</returns>
    public static (Version Oldest, MemberRow? Behind) Raise(DbConnection connection, Version to, bool waitsForMembers)
    {
        var oldest = Read(connection);
        if (oldest >= to)
            return (oldest, null);
        if (waitsForMembers && Members(connection).Find(member => member.Release < to) is { } behind)
            return (oldest, behind);
        connection.Run(oldest > Releases.First ? $"UPDATE growr_node SET release = '{to}'" : $"""
            SET LOCAL lock_timeout = '1s';
            ALTER TABLE growr_node ADD COLUMN release text NOT NULL DEFAULT '{to}';
            ALTER TABLE growr_node ALTER COLUMN release DROP DEFAULT
            """);
        return (to, null);
    }

    private static Version Read(DbConnection connection) => connection.Rows(Column, _ => true) is []
        ? Releases.First
        : connection.Rows("SELECT release FROM growr_node", row => Version.Parse(row.GetString(0)))[0];

    private static List<MemberRow> Members(DbConnection connection) =>
        MemberRows.HasTable(connection) ? MemberRows.Read(connection) : [];

    private const string Column =
        "SELECT 1 FROM pg_attribute WHERE attrelid = to_regclass('growr_node') AND attname = 'release'";
}
