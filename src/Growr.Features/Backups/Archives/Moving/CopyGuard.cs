using System.Globalization;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Growr.Node.Upgrades;
using Microsoft.EntityFrameworkCore.Metadata;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// What a copy may contain. Anybody can sign one, so it is a stranger's file to the node that loads it. The writer asks
/// the same of its parts, so that no copy counts as good that would be refused. Each refusal is an
/// <see cref="InvalidDataException"/>.
/// </summary>
internal sealed class CopyGuard(NodeFeatures features, TenantId tenant)
{
    private const int NameCharsMax = 400, EditionsMax = 1_000, HashChars = 64;

    private readonly Dictionary<string, ITable> _tables = AccountsDb.TablesOf(features)
        .IntersectBy(features.TravellingTables().Select(table => table.Name), table => table.Name)
        .ToDictionary(table => table.Name);

    /// <summary>The entries that a copy has at most once, and that have come.</summary>
    private readonly HashSet<string> _single = [];

    /// <summary>Passes the parts on while they are the organization's own.</summary>
    public IEnumerable<ArchivePart> Over(IEnumerable<ArchivePart> parts)
    {
        foreach (var part in parts)
        {
            if (ArchiveLimits.HasTooManyValues(part.Content))
                throw new InvalidDataException(
                    $"{part.Name} has more than the limit of {ArchiveLimits.CopyPartValuesMax} values.");
            var fits = part.Content.Length <= ArchiveLimits.CopyPartBytesMax && (RowBatch.In(part) is { } batch
                ? batch.Owner == tenant.Value && Fits(batch)
                : part.Name is OrganizationFile.FileName or ProofForms.MarkName && _single.Add(part.Name));
            yield return fits ? part : throw Foreign(part.Name);
        }
    }

    /// <summary>Checks whose an event is, and the values that a node uses when it starts.</summary>
    public void Require(StoredEvent stored)
    {
        if (stored.Event.Meta.TenantId != tenant
            || stored.Event is IssuerEvents.CredentialStateSet { StatusIndex: < 0 })
            throw Foreign($"Event {stored.Seq} of {stored.Entity}");
    }

    /// <summary>Checks the values that the node uses in paths, for its days, and in its list for other nodes.</summary>
    public Organization RequireOne(IReadOnlyList<Organization> listed, KeyStore secret) =>
        listed is [{ IsFund: false, Name.Length: > 0 and <= NameCharsMax, LegalName.Length: <= NameCharsMax } only]
        && only.Id == tenant && tenant != MembershipRules.Node && char.IsAsciiLetterOrDigit(tenant.Value[0])
        && only.Country is [>= 'A' and <= 'Z', >= 'A' and <= 'Z']
        && TimeZoneInfo.TryFindSystemTimeZoneById(only.TimeZone, out _)
        && only.BookEditions?.Length is null or (> 0 and <= EditionsMax) && (only.BookEditions ?? []).All(Ids.IsValid)
        && AreOwn(only.ClosedBooks ?? [], secret)
            ? only
            : throw Foreign(OrganizationFile.FileName);

    public static InvalidDataException Foreign(string what) =>
        new($"{what} does not belong in a copy of this organization.");

    private bool AreOwn(IReadOnlyList<ClosedBook> books, KeyStore secret) =>
        books.Count <= EditionsMax * AllBooks.Kinds.Count(kind => kind.IsPublic)
        && books.All(book => book.Signer is not null && secret.ListingOf(tenant, book).IsOf(secret.DidOf(tenant)))
        && books.DistinctBy(book => secret.ListingOf(tenant, book).Key).Count() == books.Count;

    private bool Fits(RowBatch batch) =>
        batch.Columns.Distinct().Count() == batch.Columns.Length
        && batch.Rows.All(row => row.Length == batch.Columns.Length)
        && batch.Table switch
        {
            RowBatch.Events => batch.Rows.All(row => batch.Columns.Zip(row).All(FitsEvent)),
            RowBatch.Books => _single.Add(batch.Table) && batch.Rows.All(row => row is [string, long, string, long]),
            RowBatch.Documents => batch.Rows.All(row =>
                row is [string { Length: HashChars } hash, byte[]] && hash.All(char.IsAsciiHexDigitLower)),
            _ => _tables.TryGetValue(batch.Table, out var table) && batch.Columns.Index().All(named =>
                table.FindColumn(named.Item) is { } column && batch.Rows.All(row => Fits(column, row[named.Index]))),
        };

    private bool FitsEvent((string Column, object? Value) cell) => cell switch
    {
        ("persistence_id", string id) => EntityId.TryParse(id, out var entity) && entity.Tenant == tenant,
        ("created", long ticks) => ticks >= 0 && ticks <= DateTime.MaxValue.Ticks,
        ("ordering" or "sequence_number", > 0L) or ("deleted", 0L) or ("message", byte[]) => true,
        ("identifier", null or (>= 0L and <= (long)int.MaxValue)) => true,
        ("tags" or "manifest" or "writer_uuid", null or string) => true,
        _ => false,
    };

    // SQLite stores anything in any column, and some jobs read the rows of all organizations together.
    private static bool Fits(IColumn column, object? value)
    {
        if (value is null) return column.IsNullable;
        var type = Nullable.GetUnderlyingType(column.ProviderClrType) ?? column.ProviderClrType;
        if (type == typeof(DateOnly)) return DateOnly.TryParse(value as string, CultureInfo.InvariantCulture, out _);
        if (value.GetType() != (type.IsValueType ? typeof(long) : type)) return false;
        try
        {
            var stored = Convert.ChangeType(value, type, CultureInfo.InvariantCulture);
            _ = column.StoreTypeMapping.Converter?.ConvertFromProvider(stored);
            return true;
        }
        catch (Exception fault) when (
            fault is OverflowException or ArgumentException or KeyNotFoundException or FormatException)
        {
            return false;
        }
    }
}
