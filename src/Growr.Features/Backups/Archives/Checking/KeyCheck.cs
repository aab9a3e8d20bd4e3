using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Operating;
using Growr.Node.Custody;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// The part of <see cref="ContentCheck"/> that opens each key that the data needs. It also finds who is erased in the
/// data, and who was erased between the data and newer keys.
/// </summary>
internal sealed class KeyCheck : IDisposable
{
    private readonly KeyStore _secret;
    private readonly PersonKeyFiles _custody;
    private readonly AccountKeys _accounts;
    private readonly Findings _findings;
    private readonly bool _areNewer;
    private readonly ILookup<Erasure, long> _listed;
    private readonly HashSet<(TenantId, string)> _dataKeys = [];
    private readonly HashSet<Erasure> _locked = [], _undone = [], _erased;
    private readonly Dictionary<Erasure, RecordMove> _moves = [];

    public KeyCheck(NodeKeys keys, BackupNote note, Findings findings)
    {
        (_secret, _findings, _areNewer) = (keys.OpenSecret(), findings, keys.At > note.At);
        _custody = new PersonKeyFiles(_secret, keys);
        _accounts = new AccountKeys(_secret, _custody.Ring);
        // A node that was restored may not have repeated all erasures yet.
        _erased = [.. keys.Erasures, .. RepeatedErasures.In(keys)];
        _undone.UnionWith(RepeatedErasures.In(keys));
        _listed = _erased.ToLookup(one => one with { Seq = 0 }, one => one.Seq);
        foreach (var move in RepeatedMoves.In(keys)) Note(move);
        foreach (var deleted in _custody.Ring.Destroyed) findings.Excuse(deleted.Value);
    }

    /// <summary>All who are erased, for the list in the keys.</summary>
    public IReadOnlyList<Erasure> Erased => [.. _erased];

    /// <summary>The last move of each credit record, for the list in the keys.</summary>
    public IReadOnlyList<RecordMove> Moved => [.. _moves.Values];

    /// <summary>The moves that are newer than the data, and have destroyed the key that it needs.</summary>
    public IReadOnlyList<RecordMove> ToMove =>
        [.. _locked.Except(_undone).Where(_moves.ContainsKey).Select(record => _moves[record])];

    /// <summary>What a restored node has to erase: what was erased later, and records that no key opens.</summary>
    public IReadOnlyList<Erasure> ToRepeat => [.. _undone.Union(_locked.Except(_moves.Keys)).Where(IsKept)];

    /// <summary>The credit records that no key opens, although they were not erased.</summary>
    public IReadOnlyList<Erasure> Lost =>
        [.. _locked.Except(_undone).Except(_moves.Keys).Where(one => IsKept(one) && !_listed[one].Contains(0))];

    /// <summary>The names of the books that an organization writes now, and their keys in hex.</summary>
    public IEnumerable<string> BooksOf(Organization organization) => AllBooks.Kinds
        .Select(kind => BookCores.NameOf(organization.Id, kind, organization.BookEditions?.LastOrDefault()))
        .SelectMany(name => (string[])[name, _secret.Writer(name).CoreKey.ToHex()]);

    public void Take(StoredEvent stored)
    {
        if (stored.Event is not ICreditRecordEvent) return;
        var record = ErasureOf(stored.Entity);
        switch (stored.Event)
        {
            case CreditRecordEvents.RecordCreated made:
                if (_listed[record].Any(seq => seq > stored.Seq)) _undone.Add(record);
                Open(record, made.Holder, made.Names);
                break;
            case CreditRecordEvents.ContentReplaced replaced:
                Open(record, replaced.Holder, replaced.Names);
                Note(new(stored.Entity, replaced));
                break;
            case CreditRecordEvents.RecordErased:
                _erased.Add(record with { Seq = stored.Seq });
                _undone.Remove(record);
                _locked.Remove(record);
                break;
        }
    }

    public void Take(Erasure person, bool isErased)
    {
        if (isErased) _erased.Add(person);
        else if (_listed.Contains(person)) _undone.Add(person);
    }

    /// <summary>A node that has lost its keys makes new ones with the same IDs, so an ID alone proves little.</summary>
    public void Take(SealedName name)
    {
        if (!name.OpensWith(_accounts)) _findings.Add(name.TenantId, "An account cannot be decrypted", name.Id);
    }

    public void TakeDataKey(TenantId tenant, string id)
    {
        if (_dataKeys.Add((tenant, id)) && !KeyRing.Opens(() => _custody.Ring.With(tenant, id, _ => true)))
            _findings.Add(tenant.Value, "A data key is missing or damaged", $"{tenant}/{id}");
    }

    public void Finish()
    {
        // The keys of releases before 1.3.0 list neither erasures nor moves.
        foreach (var record in _areNewer ? [] : Lost)
            _findings.Add(record.Tenant.Value, "The key of a credit record is missing or damaged", $"{record.Person}");
    }

    public void Dispose() => _secret.Dispose();

    private bool IsKept(Erasure one) => !_custody.Ring.Destroyed.Contains(one.Tenant);

    private static Erasure ErasureOf(EntityId record) => new(record.Tenant, new(record.Key), ErasedPart.Record);

    private void Note(RecordMove move)
    {
        var (record, content) = (ErasureOf(move.Record), move.Content);
        if ((content.Names ?? content.Holder) is { } box && Opens(record, box.KeyId)) _moves[record] = move;
    }

    private void Open(Erasure record, params SealedBox?[] boxes)
    {
        var opens = boxes.OfType<SealedBox>().Select(box => box.KeyId).Distinct().All(id => Opens(record, id));
        if (opens) _locked.Remove(record);
        else _locked.Add(record);
    }

    private bool Opens(Erasure record, string keyId) => KeyRing.Opens(() =>
    {
        using var key = _custody.Find(record.Tenant, record.Person, keyId);
        return key is not null;
    });
}
