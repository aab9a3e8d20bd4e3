using System.Data;
using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Tenancy;

/// <summary>
/// The table of deletions, which is made with the first one. A row is written just before its organization leaves the
/// list of organizations, and counts only once it has.
/// </summary>
internal sealed class DeletionRows(Database database)
{
    public IReadOnlyList<OrganizationDeletion> Read() =>
        database.Has(Table)
            ? database.Use(connection => connection.Rows($"SELECT tenant, began, finished FROM {Table}", Parse))
            : [];

    /// <summary>The later editions of an organization's books, by which a member that was away finds them.</summary>
    public IReadOnlyList<string> EditionsOf(TenantId tenant) =>
        database.Has(Editions)
            ? database.Use(connection => connection.Rows(
                $"SELECT edition FROM {Editions} WHERE tenant = @p1", row => row.GetString(0), tenant.Value))
            : [];

    /// <summary>Whether the deletion of an organization has begun.</summary>
    public static bool Has(DbConnection connection, TenantId tenant) =>
        connection.Has(Table)
        && connection.Rows($"SELECT 1 FROM {Table} WHERE tenant = @p1", _ => true, tenant.Value).Count > 0;

    public static void MakeTables(DbConnection connection) => connection.Run($"""
        CREATE TABLE IF NOT EXISTS {Table} (tenant text PRIMARY KEY, began bigint NOT NULL, finished bigint);
        CREATE TABLE IF NOT EXISTS {Editions} (edition text PRIMARY KEY, tenant text NOT NULL)
        """);

    public void Begin(TenantId tenant, IEnumerable<string> editions, DateTimeOffset now) =>
        database.Change(Locks.Deletions, connection =>
        {
            MakeTables(connection);
            connection.Run(
                $"""
                INSERT INTO {Table} VALUES (@p1, @p2, NULL)
                ON CONFLICT (tenant) DO UPDATE SET began = excluded.began, finished = NULL
                """,
                tenant.Value, now.ToUnixTimeMilliseconds());
            foreach (var edition in editions)
                connection.Run(
                    $"INSERT INTO {Editions} VALUES (@p1, @p2) ON CONFLICT DO NOTHING", edition, tenant.Value);
        });

    public void Finish(TenantId tenant, DateTimeOffset now) =>
        database.Change(Locks.Deletions, connection => connection.Run(
            $"UPDATE {Table} SET finished = @p2 WHERE tenant = @p1 AND finished IS NULL",
            tenant.Value, now.ToUnixTimeMilliseconds()));

    private static OrganizationDeletion Parse(IDataRecord row) =>
        new(
            new TenantId(row.GetString(0)),
            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
            row.IsDBNull(2) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2))
        );

    public const string Table = "growr_deletion";
    public const string Editions = "growr_deleted_edition";
}

/// <summary>What the node remembers of a deleted organization.</summary>
/// <param name="Id">Its ID, which is never used again.</param>
/// <param name="DeletedAt">When it was deleted.</param>
/// <param name="FinishedAt">When the last of its data was removed from the database; null until then.</param>
internal sealed record OrganizationDeletion(TenantId Id, DateTimeOffset DeletedAt, DateTimeOffset? FinishedAt);
