using System.Text.Json;
using Growr.Actors.Identity.Record;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Partners;

/// <summary>A kind of note. Its name and the fields of its type are stored.</summary>
/// <param name="Name">Tells the kinds apart.</param>
/// <param name="KeptFor">How long a note lasts after it was written; null for as long as the record.</param>
internal sealed record NoteKind<T>(string Name, TimeSpan? KeptFor);

/// <summary>
/// What a credit record remembers of its dealings with partners. The notes are encrypted with the record's own secret,
/// so they end when it is erased. They are rows and not events, because they must also expire.
/// </summary>
internal sealed class RecordNotes(GrowrNode node, AccountsStore store, AccountKeys keys)
{
    public async Task<T?> FindAsync<T>(EntityId record, NoteKind<T> kind, string name = "") where T : class =>
        (await ReadAsync(record, kind, IdOf(record, kind.Name, name))).SingleOrDefault();

    public Task<List<T>> AllAsync<T>(EntityId record, NoteKind<T> kind) => ReadAsync(record, kind, id: null);

    /// <summary>Adds a note, or replaces the one of the same name.</summary>
    public async Task PutAsync<T>(EntityId record, NoteKind<T> kind, T note, string name = "")
    {
        using var names = await node.Wallets.NamesAsync(record) ?? throw Borrowers.Erased;
        var id = IdOf(record, kind.Name, name);
        var box = PersonalText.Seal(names, id, JsonSerializer.Serialize(note, PeerJson.Options));
        await store.DoAsync(async db =>
        {
            var row = await db.RecordNotes.FindAsync(id) ?? db.RecordNotes
                .Add(new() { Id = id, TenantId = record.Tenant.Value, UserId = record.Key, Kind = kind.Name }).Entity;
            return (row.Box, row.EndsAt) = (box, node.Now + kind.KeptFor);
        });
    }

    public Task RemoveAsync<T>(EntityId record, NoteKind<T> kind, string name) => store.DoAsync(async db =>
        await db.RecordNotes.FindAsync(IdOf(record, kind.Name, name)) is { } row ? db.Remove(row).Entity : null);

    private async Task<List<T>> ReadAsync<T>(EntityId record, NoteKind<T> kind, string? id)
    {
        var (user, now) = (record.Key, node.Now);
        var rows = await store.DoAsync(db => db.RecordNotes.AsNoTracking()
            .Where(row => row.UserId == user && row.Kind == kind.Name && (id == null || row.Id == id))
            .Where(row => row.EndsAt == null || row.EndsAt > now).ToListAsync());
        using var names = rows is [] ? null : await node.Wallets.NamesAsync(record);
        return names is null ? [] : [.. rows.Select(row => PersonalText.Open(names, row.Id, row.Box)).OfType<string>()
            .Select(text => JsonSerializer.Deserialize<T>(text, PeerJson.Options)!)];
    }

    /// <summary>No row has its note's name, so the names are tried under which notes are looked up.</summary>
    public static void Carry(Carrying carrying)
    {
        var partners = carrying.Rows<PartnerRow>().Select(partner => partner.Did).ToList();
        foreach (var row in carrying.Rows<RecordNoteRow>())
        {
            if (carrying.RecordOf(new(row.UserId)) is not { } kept) continue;
            var record = WalletGateway.IdOf(carrying.Tenant, new(row.UserId));
            var questions =
                from partner in partners
                from method in new[] { PartnerCall.Present, PartnerCall.Debts }
                from holder in new[] { kept.Did, kept.Wallet, kept.Copy?.Did }.OfType<string>()
                select Disclosures.NameOf(partner, method, holder);
            string[] names = ["", .. partners, .. questions, .. kept.Consents.Select(consent => consent.Id)];
            foreach (var name in names)
                carrying.IdIfUsed(row.Id, hashing => IdOf(hashing, record, row.Kind, name));
        }
    }

    private string IdOf(EntityId record, string kind, string name) => IdOf(keys.Of(record.Tenant), record, kind, name);

    private static string IdOf(OrganizationKeys keys, EntityId record, string kind, string name) =>
        keys.CarriedLookup($"record note {kind}", $"{record}\0{name}");
}
