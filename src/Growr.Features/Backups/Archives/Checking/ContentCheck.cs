using System.Runtime.Serialization;
using System.Text.Json;
using Growr.Actors.Identity.Record;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Operating;
using Growr.Node.Documents;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Checks that the events, accounts, organizations, documents, books and keys in an archive fit together. It sees each
/// part once, while the archive is written or read, and remembers only the names of what must still come.
/// </summary>
internal sealed class ContentCheck(
    WireTypes types, KeyCheck keys, Findings findings, BookReplay? replay = null, CopyGuard? guard = null)
{
    private readonly HashSet<(string Owner, string What, string Name)> _awaited = [];
    private readonly Dictionary<IntentId, string> _contracts = [];
    private readonly Dictionary<string, long> _newest = [];
    private readonly Dictionary<string, SignedHead> _books = [];
    private readonly HashSet<string> _lenders = [];
    private IReadOnlyList<Organization> _organizations = [];
    private SortedDictionary<string, long> _documents = [];
    private bool _hasUsers, _hasRequests;

    /// <summary>Passes the parts on. The findings are complete after the last one.</summary>
    public IEnumerable<ArchivePart> Over(IEnumerable<ArchivePart> parts)
    {
        foreach (var part in parts)
        {
            if (part.Name == OrganizationFile.FileName) TakeOrganizations(part);
            else if (RowBatch.In(part) is { } batch) foreach (var row in batch.Rows) Take(batch, row);
            yield return part;
        }
        Finish();
    }

    /// <summary>
    /// For a differential archive, takes the earlier events that name a key or a document. The keys and the documents
    /// are thus checked as for a full archive, and the lists of erasures and moves are complete.
    /// </summary>
    public void Recall(NodeSnapshot snapshot, ArchiveIndex full)
    {
        var ends = full.EndsOf(RowBatch.Events);
        foreach (var batch in snapshot.Events(Recalled.Select(type => types.Of(type).Manifest)).Select(RowBatch.In))
            foreach (var row in batch!.Rows)
                if (batch[row, "ordering"] as long? <= ends.GetValueOrDefault(batch.Owner)?.Last) Take(batch, row);
        foreach (var end in ends.Values) _newest[end.Series] = end.Last;
        _documents = snapshot.Index().Documents;
    }

    private void TakeOrganizations(ArchivePart part)
    {
        try { _organizations = OrganizationFile.Parse(part.Content); }
        catch (JsonException) { findings.Add(RowBatch.Node, "The organizations cannot be read", part.Name); }
        foreach (var organization in _organizations) replay?.Open(organization, _books);
    }

    private void Take(RowBatch batch, object?[] row)
    {
        try
        {
            switch (batch.Table)
            {
                case RowBatch.Events: TakeEvent(batch, row); break;
                case RowBatch.Documents: TakeDocument(batch.Owner, $"{row[0]}", (byte[])row[1]!); break;
                case RowBatch.Books: _books[$"{row[0]}"] = new((long)row[1]!, $"{row[2]}", (long)row[3]!); break;
                case RowBatch.Commits: break;
                case DeletionRows.Table when !Has($"{row[0]}"): findings.Excuse($"{row[0]}"); break;
                default: TakeRow(batch, row); break;
            }
        }
        catch (Exception fault) when (
            fault is SerializationException or JsonException or FormatException or InvalidDataException)
        {
            findings.Add(batch.Owner, $"A row of {batch.Table} cannot be read", $"{row[0]}");
        }
    }

    private void TakeEvent(RowBatch batch, object?[] row)
    {
        if ((batch[row, "ordering"], batch[row, "sequence_number"], batch[row, "message"])
                is not (long offset, long seq, byte[] message)
            || types.Named($"{batch[row, "manifest"]}").Read(message) is not IDomainEvent happened)
            throw new InvalidDataException();
        var stored = new StoredEvent(offset, EntityId.Parse(batch[row, "persistence_id"] as string), seq, happened);
        guard?.Require(stored);
        _newest[batch.Owner] = offset;
        if (stored.Entity.Kind is EntityKinds.Days or EntityKinds.Projects) _lenders.Add(batch.Owner);
        if (happened.Meta.CommandId.Value == $"begin:{stored.Entity.Key}")
            _awaited.Add((batch.Owner, NoAccount, stored.Entity.Key));
        // Demos of earlier releases sent their commands past the gate, without accounts and documents.
        if (happened.Meta.CommandId.Value.StartsWith("api:", StringComparison.Ordinal))
        {
            _hasRequests = true;
            if (DocumentOf(happened) is { } hash) _awaited.Add((batch.Owner, NoDocument, hash));
        }
        keys.Take(stored);
        replay?.Take(stored);
    }

    private string? DocumentOf(IDomainEvent happened)
    {
        if (happened is IntentEvents.InvitationAccepted offer) _contracts[offer.IntentId] = offer.Commitment.Hash;
        return happened switch
        {
            LoanEvents.LoanSigned signed => signed.ContractHash,
            LoanEvents.PlanSigned signed => signed.ContractHash,
            IntentEvents.ContractSigned signed => _contracts.GetValueOrDefault(signed.IntentId),
            _ => null,
        };
    }

    private void TakeDocument(string owner, string hash, byte[] file)
    {
        _awaited.Remove((owner, NoDocument, hash));
        DocumentStore.Parse(file, hash).Checked(hash, hash);
    }

    private void TakeRow(RowBatch batch, object?[] row)
    {
        if (batch.Table == "users")
        {
            _hasUsers = true;
            _awaited.Remove((batch.Owner, NoAccount, $"{batch[row, "Id"]}"));
            if (batch[row, "Type"] is "ORIGINATOR_ADMIN") _lenders.Add(batch.Owner);
            keys.Take(new SealedName(batch.Owner, $"{batch[row, "Id"]}", batch[row, "Name"] as byte[] ?? []));
            keys.Take(Person(ErasedPart.Account), isErased: batch[row, "Status"] is "ERASED");
        }
        else if (batch.Table == "guests")
            keys.Take(Person(ErasedPart.Guest), isErased: (batch[row, "Name"] ?? batch[row, "Contact"]) is null);
        foreach (var key in row.OfType<byte[]>().Select(AccountKeys.KeyOf).OfType<string>())
            keys.TakeDataKey(new(batch.Owner), key);

        Erasure Person(ErasedPart part) => new(new(batch.Owner), new($"{batch[row, "Id"]}"), part);
    }

    private void Finish()
    {
        // An operator can make an organization without any people.
        if (_hasRequests && !_hasUsers && guard is null)
            findings.Add(RowBatch.Node, "All accounts are missing", "there are no users");
        foreach (var (owner, what, name) in _awaited)
            if (what != NoDocument || !_documents.ContainsKey($"{owner}/{name}")) findings.Add(owner, what, name);
        foreach (var lender in _lenders.Where(id => !Has(id)))
            findings.Add(lender, "An organization is missing", lender);
        foreach (var organization in _organizations)
        {
            var id = organization.Id.Value;
            var written = keys.BooksOf(organization).Max(book => _books.GetValueOrDefault(book).Offset);
            if (_newest.GetValueOrDefault(id) is var newest && newest < written)
                findings.Add(id, "The newest events are missing",
                    $"the books of {id} go to event {written}, and its journal to {newest}");
        }
        replay?.Finish();
        keys.Finish();
    }

    private bool Has(string organization) => _organizations.Any(one => one.Id.Value == organization);

    // These are the events of DocumentOf and of KeyCheck.
    private static readonly Type[] Recalled =
    [
        typeof(LoanEvents.LoanSigned), typeof(LoanEvents.PlanSigned), typeof(IntentEvents.InvitationAccepted),
        typeof(IntentEvents.ContractSigned), typeof(CreditRecordEvents.RecordCreated),
        typeof(CreditRecordEvents.ContentReplaced), typeof(CreditRecordEvents.RecordErased),
    ];

    private const string NoAccount = "An account is missing", NoDocument = Findings.LostDocument;
}
