using System.Data.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Growr.Features.Backups.Archives;

/// <summary>Finds what a copy would share with the organizations that a node has already.</summary>
internal static class CopyClashes
{
    private const int NamedMax = 20;

    /// <exception cref="UserError">There are some.</exception>
    public static void RequireNone(StagedCopy copy, IEnumerable<string> clashes)
    {
        if (clashes.Distinct().Take(NamedMax).Select(clash => Printable.Text(clash)).ToList() is [_, ..] found)
            throw new UserError($"Nothing was loaded, because {Printable.Text(copy.Organization.Label)} cannot join "
                + $"this node. {string.Join(' ', found)}");
    }

    public static IEnumerable<string> OfIdentity(StagedCopy copy, NodeFolder host)
    {
        if (host.PersonKeys.Ring.Destroyed.Contains(copy.Tenant)
            || host.Journal.Use(journal => DeletionRows.Has(journal, copy.Tenant)))
            yield return "It was deleted here, and its ID is never used again. Choose another node.";
        foreach (var other in host.Organizations.Read())
        {
            var hasSameKey = host.Keys.DidOf(other.Id) == copy.Did;
            if (other.Id == copy.Tenant && hasSameKey)
            {
                if (other.Status != OrganizationStatus.Moved)
                    yield return "It is here already, and only an organization that has moved is replaced.";
            }
            // Some disks do not tell upper from lower case.
            else if (hasSameKey || other.Id.Value.Equals(copy.Tenant.Value, StringComparison.OrdinalIgnoreCase))
                yield return $"It claims the ID or the key of {other.Label}.";
            else if (other.Name == copy.Organization.Name)
                yield return "Another organization has its name. Rename one of them.";
        }
    }

    /// <summary>Persons and funds hold investments under their IDs, so one must not pass for the other.</summary>
    public static IEnumerable<string> OfHolders(StagedCopy copy, NodeFolder host, DbConnection accounts)
    {
        return UsersIn(copy.Tables, host.Organizations.Read().Select(other => other.Id.Value))
            .Concat(UsersIn(accounts, [copy.Tenant.Value]))
            .Select(id => $"A person and an organization would share the ID {id}.");

        static List<string> UsersIn(DbConnection tables, IEnumerable<string> ids) =>
            tables.Rows($"""SELECT "Id" FROM users WHERE "Id" IN ({ListOf(ids)})""", row => row.GetString(0));
    }

    /// <summary>Public pages and investors find a project by its key alone.</summary>
    public static IEnumerable<string> OfProjects(StagedCopy copy, NodeFolder host, DbConnection journal) =>
        from project in copy.Journal.Rows("SELECT DISTINCT persistence_id FROM journal WHERE persistence_id GLOB @p1",
            row => EntityId.Parse(row.GetString(0)), $"{copy.Tenant}/{EntityKinds.Projects}/*")
        let same = host.Organizations.Read().Select(other => $"{project with { Tenant = other.Id }}")
        where journal.Rows($"SELECT 1 FROM journal WHERE persistence_id IN ({ListOf(same)}) LIMIT 1", _ => true)
            is not []
        select $"Another organization has a project with the key {project.Key}.";

    /// <summary>Values that are unique on a node, and rows that name a person of another organization.</summary>
    public static IEnumerable<string> OfRows(StagedCopy copy, NodeFeatures features, DbConnection host)
    {
        var tables = AccountsDb.TablesOf(features).ToDictionary(table => table.Name);
        foreach (var batch in copy.Rows())
        {
            foreach (var key in NodeWideKeysOf(tables[batch.Table]))
                foreach (var value in Taken(batch, key, host))
                    yield return $"The table {batch.Table} already has the {string.Join(" and ", key)} {value}.";
            var people = from column in batch.Columns.Intersect(["UserId", "AgentId", "AuthorId", "AdminId"])
                         from row in batch.Rows
                         select $"{batch[row, column]}";
            if (host.Scalar($"""
                SELECT "Id" FROM users WHERE "Id" IN ({ListOf(people)}) AND "TenantId" <> '{MembershipRules.Node}'
                """) is { } stranger)
                yield return $"Its table {batch.Table} names {stranger}, a person of another organization.";
        }
    }

    private static IEnumerable<string[]> NodeWideKeysOf(ITable table) => table.Indexes
        .Where(index => index.IsUnique).Select(index => index.Columns).Append(table.PrimaryKey!.Columns)
        .Select(columns => columns.Select(column => column.Name).ToArray())
        .Where(names => !names.Contains(TableOwner.Organization.Column));

    private static IEnumerable<string> Taken(RowBatch batch, string[] key, DbConnection host)
    {
        var rows = batch.Rows.Where(row => batch[row, key[0]] is not null).ToList();
        var columns = Array.ConvertAll(key, TableSnapshot.Quoted);
        var present = host.Rows(
            $"SELECT {string.Join(", ", columns)} FROM {batch.Table} "
                + $"WHERE {columns[0]} IN ({ListOf(rows.Select(row => $"{batch[row, key[0]]}"))})",
            row => string.Join(' ', key.Select(column => row[column])));
        return present.Intersect(rows.Select(row => string.Join(' ', key.Select(column => batch[row, column]))));
    }

    private static string ListOf(IEnumerable<string> texts) =>
        string.Join(", ", texts.Distinct().Select(TableSnapshot.Literal).DefaultIfEmpty("NULL"));
}
