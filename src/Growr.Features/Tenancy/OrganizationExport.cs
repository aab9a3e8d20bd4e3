using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Tenancy;

/// <summary>Everything of one organization that its admins may see, as the files of docs/reference/files.md.</summary>
internal sealed class OrganizationExport(
    Organization organization, GrowrNode node, IEnumerable<IExportedFile> files, BorrowerTexts texts, AuditLog audit)
    : IDisposable
{
    private readonly Spool _boxes = new(), _seenBoxes = new();

    public required DateTimeOffset At { get; init; }
    public required IReadOnlyList<ExportedBook> Books { get; init; }
    public Spool People { get; } = new();
    public ExportMoment Moment { get; set; } = null!;
    public IReadOnlyList<string> Documents { get; set; } = [];

    /// <summary>Files that are left out because they are damaged.</summary>
    public required List<string> Damaged { get; init; }

    private TenantId Tenant => organization.Id;

    public void Dispose()
    {
        People.Dispose();
        _boxes.Dispose();
        _seenBoxes.Dispose();
    }

    /// <exception cref="InvalidOperationException">The organization was deleted meanwhile.</exception>
    public async Task WriteAsync(Stream output, CancellationToken stop)
    {
        var zip = new ChecksumZip(output, stop);
        await zip.AddJsonAsync("organization.json", organization with { Done = [] });
        await zip.AddPartsAsync("people.jsonl", People.Read());
        foreach (var file in files)
        {
            await zip.AddLinesAsync(file.Name, file.LinesAsync(Tenant, Values));
            await foreach (var (name, content) in file.AttachedAsync(Tenant))
                if (content is null)
                    Damaged.Add(name);
                else
                    await zip.AddAsync(name, content);
        }
        await zip.AddLinesAsync("events.jsonl", Events());
        await zip.AddLinesAsync("texts.jsonl", TextsAsync());
        await zip.AddLinesAsync("audit.jsonl", AuditAsync());
        foreach (var hash in Documents)
            await AddDocumentAsync(zip, hash);
        foreach (var book in Books)
        {
            await zip.AddJsonAsync($"books/{book.Name}/head.json", book.Head);
            await zip.AddLinesAsync($"books/{book.Name}/blocks.jsonl", book.Blocks());
            await zip.AddLinesAsync($"books/{book.Name}/rows.jsonl", book.Rows());
        }
        await zip.AddJsonAsync("export.json",
            new { Format = 1, Organization = Tenant, At, Moment.LastEvent, Moment.LastAuditEntry, Damaged });
        if (node.Tenancy.Deletions.Find(Tenant) is not null)
            throw new InvalidOperationException("The organization was deleted during its export.");
        await zip.FinishAsync();
    }

    private IEnumerable<EventLine> Events()
    {
        for (var after = 0L; EventsAfter(after) is [.., var last] events; after = last.Offset)
            // A credit record belongs to its borrower: no admin sees what is in it, or to whom it was shown.
            foreach (var one in events)
                if (one.Entity.Kind is not (EntityKinds.Records or EntityKinds.Holders))
                {
                    if (one.Entity.Kind is EntityKinds.Loans or EntityKinds.Payments
                            or EntityKinds.Funding or EntityKinds.Floats or Actors.Payments.Sheet.Kind
                        && one.Event.GetRawText().Contains(BorrowerTexts.Mark, StringComparison.Ordinal))
                        foreach (var box in TextsIn(one.Event).Where(IsSealed).Where(_seenBoxes.IsNew))
                            _boxes.Add("", Encoding.UTF8.GetBytes(box));
                    yield return one;
                }
    }

    private static bool IsSealed(string text) => BorrowerTexts.IsSealed(text) || OfficeReasons.IsSealed(text);

    private static IEnumerable<string> TextsIn(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.EnumerateObject().SelectMany(field => TextsIn(field.Value)),
        JsonValueKind.String => [value.GetString()!],
        _ => [],
    };

    /// <summary>What the events that were written have sealed.</summary>
    private async IAsyncEnumerable<object> TextsAsync()
    {
        foreach (var box in _boxes.Read().Select(Encoding.UTF8.GetString))
            yield return new { Sealed = box, Text = await TextAsync(box) };
    }

    private async Task<string?> TextAsync(string box)
    {
        try
        {
            return OfficeReasons.IsSealed(box)
                ? node.Get<AccountKeys>().OpenReason(Tenant, box)
                : await texts.OpenedAsync(Tenant, box);
        }
        catch (Exception fault) when (fault is CryptographicException or FormatException)
        {
            Damaged.Add($"texts/{box}");
            return null;
        }
    }

    private List<EventLine> EventsAfter(long offset) => node.Tenancy.Tables.Events
        .Use(connection => connection.RawEventsOf(Tenant, offset, Moment.LastEvent, RowsPerRead))
        .ConvertAll(raw => new EventLine(raw.Offset, raw.Entity, raw.Seq, raw.Manifest, JsonElement.Parse(raw.Json)));

    private async IAsyncEnumerable<object> AuditAsync()
    {
        var after = 0L;
        while (await audit.ReadAsync(Tenant, after, RowsPerRead) is [_, ..] entries)
            foreach (var (row, isIntact) in entries)
            {
                if ((after = row.Seq) > Moment.LastAuditEntry)
                    yield break;
                yield return new
                {
                    row.Seq,
                    row.At,
                    row.Actor,
                    row.Action,
                    row.Target,
                    row.Reason,
                    row.Outcome,
                    row.PrevHash,
                    row.Hash,
                    isIntact,
                };
            }
    }

    private IEnumerable<string> Values(string book, string prefix, string field) =>
        Books.Where(one => one.Name == book).SelectMany(one => one.Rows(prefix))
            .Select(row => row.Value![field]!.GetValue<string>());

    private async Task AddDocumentAsync(ChecksumZip zip, string hash)
    {
        try
        {
            var document = node.Documents.Find(Tenant, hash) ?? throw new InvalidDataException();
            await zip.AddAsync($"documents/{hash}.pdf", document.Content);
            await zip.AddJsonAsync($"documents/{hash}.json", new { document.Title, document.Signatures });
        }
        catch (InvalidDataException)
        {
            Damaged.Add($"documents/{hash}");
        }
    }

    private sealed record EventLine(long Offset, EntityId Entity, long Seq, string Type, JsonElement Event);

    private const int RowsPerRead = 500;
}
