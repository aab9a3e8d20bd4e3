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
    /// <summary>The stamp of a database, which may be empty.</summary>
    /// <exception cref="UserError">It cannot be used, or not by this release beside its running members.</exception>
    public static Version Look(string database, Version own)
    {
        try
        {
            using var connection = new PostgresDatabase(database, DatabaseOptions.Unpooled).Open();
            JoiningRules.RequireRelease(own, Members(connection));
            return Read(connection);
        }
        catch (NpgsqlException fault)
        {
            throw DatabaseClaim.Unusable(fault);
        }
    }

    /// <returns>The stamp that it has afterwards.</returns>
    /// <exception cref="UserError">An older member has just joined.</exception>
    public static Version Raise(DbConnection connection, Version own)
    {
        var to = Releases.FormatOf(own);
        var oldest = Read(connection);
        if (oldest >= to)
            return oldest;
        // A member reads the stamp again under the same lock once it has joined, so one of the two sees the other.
        JoiningRules.RequireRelease(own, Members(connection));
        connection.Run(oldest > Releases.First ? $"UPDATE growr_node SET release = '{to}'" : $"""
            SET LOCAL lock_timeout = '1s';
            ALTER TABLE growr_node ADD COLUMN release text NOT NULL DEFAULT '{to}';
            ALTER TABLE growr_node ALTER COLUMN release DROP DEFAULT
            """);
        return to;
    }

    private static Version Read(DbConnection connection) => connection.Rows(Column, _ => true) is []
        ? Releases.First
        : connection.Rows("SELECT release FROM growr_node", row => Version.Parse(row.GetString(0)))[0];

    private static List<MemberRow> Members(DbConnection connection) =>
        MemberRows.HasTable(connection) ? MemberRows.Read(connection) : [];

    private const string Column =
        "SELECT 1 FROM pg_attribute WHERE attrelid = to_regclass('growr_node') AND attname = 'release'";
}
