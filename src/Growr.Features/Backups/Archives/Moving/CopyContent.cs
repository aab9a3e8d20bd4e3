using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Features.Backups.Archives;

/// <summary>Reads one organization from a node or a scratch folder, as the parts of a copy.</summary>
internal static class CopyContent
{
    public static ArchivePart EntryOf(Organization organization) => new(OrganizationFile.FileName,
        JsonSerializer.SerializeToUtf8Bytes<Organization[]>([organization], OrganizationFile.Options));

    public static IEnumerable<ArchivePart> RowsOf(
        this TableSnapshot database, TenantId tenant, IEnumerable<FeatureTable> tables) =>
        tables.SelectMany(table =>
            database.Parts(table.Name, TableSnapshot.Literal(tenant.Value), [table.ConditionFor(tenant)]));

    /// <summary>SQL that selects an organization's rows, or all of a table without owners.</summary>
    public static string ConditionFor(this FeatureTable table, TenantId tenant) =>
        table.Owner.Condition?.Replace("@p1", TableSnapshot.Literal(tenant.Value), StringComparison.Ordinal) ?? "true";
}
