using System.Data.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Finds what a copy would share with the organizations that a node has already. It only reads the node, which may be
/// running, so a trial and a load find the same. An organization that the copy replaces is passed over.
/// </summary>
internal static class CopyClashes
{
    private const int NamedMax = 1_000;

    /// <summary>Lets a copy <see cref="StagedCopy.Arrive"/> at a node, and compares the two.</summary>
    /// <exception cref="UserError">It names all clashes.</exception>
    public static void RequireArrival(
        NodeFeatures features, StagedCopy copy, NodePlace node, BackupNote ofNode, bool isLive = false)
    {
        using var host = new NodeSnapshot(node, new());
        host.Take(ofNode);
        if (!host.HasTablesOf(features))
            throw new UserError("The node's tables are not those of this release. Start it with this release first.");
        var shared = node.Database is null ? null : SharedTables.KeysOf(node.Database, node.KeysDatabase);
        var keys = NodeKeys.Collect(node, shared, ofNode, only: MembershipRules.Node);
        var organizations = OrganizationsOf(host);
        var journal = host.Journal.Connection;
        var accounts = host.Accounts.Connection;
        // Nothing cures these, and the other checks could not tell the copy's rows from the node's.
        RequireNone(copy, OfIdentity(copy, organizations, keys, journal));
        var others = organizations.Where(other => other.Id != copy.Tenant).ToList();
        RequireNone(copy, (copy.Present is null ? OfListing(copy, organizations) : [])
            .Concat(isLive ? OfRunningNode(copy, organizations) : [])
            .Concat(copy.Arrive(keys, accounts, ofNode.At))
            .Concat(OfProjects(copy, others, journal))
            .Concat(OfHolders(copy, organizations, accounts))
            .Concat(OfRows(copy, features, accounts)));
    }

    /// <exception cref="UserError">There are some.</exception>
    public static void RequireNone(StagedCopy copy, IEnumerable<string> clashes)
    {
        var found = clashes.Distinct().Take(NamedMax + 1).Select(clash => Printable.Text(clash)).ToList();
        if (found is not [])
            throw new UserError($"Nothing was loaded, because {Printable.Text(copy.Organization.Label)} cannot join "
                + $"this node. {string.Join(' ', found.Take(NamedMax))}"
                + (found.Count > NamedMax ? $" These are only the first {NamedMax} clashes." : ""));
    }

    private static IReadOnlyList<Organization> OrganizationsOf(NodeSnapshot host)
    {
        try { return host.Organizations(); }
        catch (InvalidDataException fault)
        {
            throw new UserError($"The node is damaged. {fault.Message} Restore it from a backup.");
        }
    }

    private static bool HasTablesOf(this NodeSnapshot host, NodeFeatures features) =>
        host.Accounts.Texts("__EFMigrationsHistory", """SELECT "MigrationId" FROM "__EFMigrationsHistory" """)
            .ToHashSet().IsSupersetOf(FeatureModel.MigrationsOf(features).Keys);

    private static IEnumerable<string> OfIdentity(
        StagedCopy copy, IEnumerable<Organization> organizations, NodeKeys keys, DbConnection journal)
    {
        using var secret = keys.OpenSecret();
        var ring = new KeyRing(secret, keys);
        if (ring.Destroyed.Contains(copy.Tenant) || DeletionRows.Has(journal, copy.Tenant))
            yield return "It was deleted here, and its ID is never used again. Choose another node.";
        foreach (var other in organizations)
        {
            var hasSameKey = secret.DidOf(other.Id) == copy.Did;
            // Some disks do not tell upper from lower case.
            var hasAlikeId = other.Id.Value.Equals(copy.Tenant.Value, StringComparison.OrdinalIgnoreCase);
            if (hasSameKey ? other.Id != copy.Tenant : hasAlikeId)
                yield return $"It claims the ID or the key of {other.Label}.";
            // The node's backups need these keys, and the organization must not fall back to stolen ones.
            else if (other.Id == copy.Tenant && (other.Status == OrganizationStatus.Moved || copy.Present is not null)
                && !ring.RenewalsOf(other.Id).TrueForAll(name => copy.SharesKey(secret, name)))
                yield return "It has got new keys since this copy was made. Use a later copy, or another node.";
        }
    }

    private static IEnumerable<string> OfListing(StagedCopy copy, IEnumerable<Organization> organizations)
    {
        foreach (var other in organizations)
            if (other.Id == copy.Tenant && other.Status != OrganizationStatus.Moved)
                yield return "It is here already, and only an organization that has moved is replaced. To take it "
                    + "back to this copy, use --organization in place of --add.";
            else if (other.Id != copy.Tenant && other.Name == copy.Organization.Name)
                yield return "Another organization has its name. Rename one of them.";
    }

    private static IEnumerable<string> OfRunningNode(StagedCopy copy, IEnumerable<Organization> organizations)
    {
        const string Advice = "Stop the node, and leave out --live.";
        // The process remembers an organization's entities, books and revocations until it ends.
        if (organizations.Any(other => other.Id == copy.Tenant && other.Status == OrganizationStatus.Moved))
            yield return $"A running node cannot replace an organization. {Advice}";
        if (copy.NeedsStart)
            yield return "It has erasures, new keys of credit records or proofs of release 1.0 that only a start "
                + $"applies. {Advice}";
    }

    /// <summary>Persons and funds hold investments under their IDs, so one must not pass for the other.</summary>
    private static IEnumerable<string> OfHolders(
        StagedCopy copy, IEnumerable<Organization> organizations, DbConnection accounts)
    {
        return UsersIn(copy.Tables, organizations.Select(other => other.Id.Value))
            .Concat(UsersIn(accounts, [copy.Tenant.Value]))
            .Select(id => $"A person and an organization would share the ID {id}.");

        static List<string> UsersIn(DbConnection tables, IEnumerable<string> ids) =>
            tables.Rows($"""SELECT "Id" FROM users WHERE "Id" IN ({ListOf(ids)})""", row => row.GetString(0));
    }

    /// <summary>Public pages and investors find a project by its key alone.</summary>
    private static IEnumerable<string> OfProjects(StagedCopy copy, List<Organization> others, DbConnection journal) =>
        from project in copy.Journal.EntitiesOf(copy.Tenant, EntityKinds.Projects)
        let same = others.ConvertAll(other => project with { Tenant = other.Id })
        where journal.Has(RowBatch.Events) && journal.Existing(same) is not []
        select $"Another organization has a project with the key {project.Key}.";

    /// <summary>Values that are unique on a node, and rows that name a person of another organization.</summary>
    private static IEnumerable<string> OfRows(StagedCopy copy, NodeFeatures features, DbConnection host)
    {
        var tables = AccountsDb.TablesOf(features).ToDictionary(table => table.Name);
        foreach (var batch in copy.Rows())
        {
            var declared = features.All<FeatureTable>().First(table => table.Name == batch.Table);
            var isReplaced = declared.Owner.Condition is null ? "false" : declared.ConditionFor(copy.Tenant);
            foreach (var key in NodeWideKeysOf(tables[batch.Table]))
                foreach (var value in Taken(batch, key, host, isReplaced))
                    yield return $"The table {batch.Table} already has the {string.Join(" and ", key)} {value}.";
            var people = from column in batch.Columns.Intersect(["UserId", "AgentId", "AuthorId", "AdminId"])
                         from row in batch.Rows
                         select $"{batch[row, column]}";
            var owners = ListOf([MembershipRules.Node.Value, copy.Tenant.Value]);
            foreach (var stranger in host.Rows(
                $"""SELECT "Id" FROM users WHERE "Id" IN ({ListOf(people)}) AND "TenantId" NOT IN ({owners})""",
                row => row.GetString(0)))
                yield return $"Its table {batch.Table} names {stranger}, a person of another organization.";
        }
    }

    private static IEnumerable<string[]> NodeWideKeysOf(ITable table) => table.Indexes
        .Where(index => index.IsUnique).Select(index => index.Columns).Append(table.PrimaryKey!.Columns)
        .Select(columns => columns.Select(column => column.Name).ToArray())
        .Where(names => !names.Contains(TableOwner.Organization.Column));

    private static IEnumerable<string> Taken(RowBatch batch, string[] key, DbConnection host, string isReplaced)
    {
        var rows = batch.Rows.Where(row => batch[row, key[0]] is not null).ToList();
        var columns = Array.ConvertAll(key, TableSnapshot.Quoted);
        var present = host.Rows(
            $"SELECT {string.Join(", ", columns)} FROM {batch.Table} WHERE ({isReplaced}) IS NOT TRUE "
                + $"AND {columns[0]} IN ({ListOf(rows.Select(row => $"{batch[row, key[0]]}"))})",
            row => string.Join(' ', key.Select(column => row[column])));
        return present.Intersect(rows.Select(row => string.Join(' ', key.Select(column => batch[row, column]))));
    }

    private static string ListOf(IEnumerable<string> texts) =>
        string.Join(", ", texts.Distinct().Select(TableSnapshot.Literal).DefaultIfEmpty("NULL"));
}
