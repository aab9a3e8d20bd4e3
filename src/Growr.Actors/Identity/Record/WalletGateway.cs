using System.Collections.Immutable;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Identity.Record;

/// <summary>
/// The door to people's credit records. Opening and sealing happens here, beside the caller, with the person's own key; what travels on
/// and is stored is sealed. Whether the caller may is decided before, except where somebody acts by a person's consent.
/// </summary>
/// <param name="router">Where the records are.</param>
/// <param name="keys">Of the persons.</param>
/// <param name="clock">For what is shown.</param>
/// <param name="deadline">For one answer.</param>
/// <param name="formerNames">32 bytes from which somebody was named before records had a seed for it; such a record keeps these names.</param>
public sealed class WalletGateway(
    IEntityRouter router, IPersonKeys keys, TimeProvider clock, TimeSpan deadline, Func<EntityId, byte[]> formerNames)
{
    private readonly EntityGateway _gateway = new(router, deadline);

    public static EntityId IdOf(TenantId tenant, ActorId person) => EntityId.Of(tenant, EntityKinds.Records, person.Value);

    /// <summary>The record as it is kept; null when there is none.</summary>
    public Task<CreditRecordView?> Find(EntityId id) => _gateway.Query<CreditRecordView>(new CreditRecordQueries.GetRecord(id));

    public async Task<KeyHistory> KeyHistoryAsync(EntityId id) =>
        (await _gateway.Query<KeyHistory>(new CreditRecordQueries.GetKeyHistory(id)))!;

    public Task<CommandReply> Send(ICreditRecordCommand command) => _gateway.Send(command);

    /// <summary>The record of a person; begun now, in custody, for who has none. A record that was erased is not begun again by this.</summary>
    public async Task<CreditRecordView> EnsureAsync(EntityId id, CommandId command, ActorId by)
    {
        if (await Find(id) is { } known) return known;
        return await BeginAsync(id, command, by);
    }

    /// <summary>Begins a record in custody, also for somebody whose former one was erased.</summary>
    public async Task<CreditRecordView> BeginAsync(EntityId id, CommandId command, ActorId by)
    {
        var person = new ActorId(id.Key);
        using var key = keys.Add(id.Tenant, person);
        var seed = RandomNumberGenerator.GetBytes(KeyPair.SeedBytes);
        try
        {
            using var holder = KeyPair.FromSeed(seed);
            using var names = PersonNames.New(id.Tenant);
            var did = DidKey.Format(VerificationKey.Of(holder.PublicKey));
            var reply = await _gateway.Send(new CreditRecordCommands.CreateRecord(id, command, by, did, Custodian.Custodial, OpenRecord.SealHolder(id, key, seed))
            {
                Names = OpenRecord.SealNames(id, key, names),
            });
            // Somebody else may have begun it in the same moment, with a key of his own.
            if (IsRefused(reply)) keys.Destroy(id.Tenant, person, key.Id);
            return await Find(id) ?? throw new InvalidOperationException($"{id} could not be "
                + $"created: {(reply as Replies.Refused)?.Refusal.Code}.");
        }
        finally { CryptographicOperations.ZeroMemory(seed); }
    }

    /// <summary>The key that a person's credentials are bound to.</summary>
    public static VerificationKey HolderOf(CreditRecordView record) =>
        DidKey.TryParse(record.Did, out var key) ? key : throw new InvalidOperationException("A record that was erased has no holder.");

    /// <summary>The person's names in projects, which the caller closes; null for who has no record, or has erased it.</summary>
    /// <param name="id">The record.</param>
    /// <param name="read">What the caller has read of it already; read again if it has another key by now.</param>
    /// <exception cref="CryptographicException">They should open and do not.</exception>
    public Task<PersonNames?> NamesAsync(EntityId id, CreditRecordView? read = null) => OpenedAsync(id, read, record => !record.IsErased, NamesOf);

    /// <summary>The same of a record that was read; null when it has another key by now.</summary>
    public PersonNames? NamesOf(EntityId id, CreditRecordView record) =>
        record.Names is null ? new PersonNames(id.Tenant, formerNames(id), record.Projects)
        : OpenRecord.TryOpenNames(id, record, keyId => keys.Find(id.Tenant, new ActorId(id.Key), keyId), out var names) ? names
        : null;

    /// <summary>
    /// Opens a record in custody; the caller closes it. Null when there is none, or none in custody any more. Only the person herself, or
    /// somebody whose consent was noted, gets to see anything of it.
    /// </summary>
    /// <param name="id">The record.</param>
    /// <param name="read">As in <see cref="NamesAsync"/>.</param>
    /// <exception cref="CryptographicException">It should open and does not.</exception>
    public Task<OpenRecord?> OpenAsync(EntityId id, CreditRecordView? read = null) => OpenedAsync(id, read, record => record is { IsErased: false, Custodian: Custodian.Custodial }, RecordOf);

    /// <summary>The same of a record that was read; null when it has another key by now.</summary>
    public OpenRecord? RecordOf(EntityId id, CreditRecordView record) =>
        OpenRecord.TryOpen(id, record, keyId => keys.Find(id.Tenant, new ActorId(id.Key), keyId), out var opened) ? opened : null;

    /// <summary>Puts a credential into a record. HOLDER_MISMATCH when it was issued to another key; a repeat changes nothing.</summary>
    public async Task<CommandReply> StoreAsync(EntityId id, CommandId command, ActorId by, HeldCredential credential)
    {
        if (await Find(id) is not { IsErased: false } record)
            return Refused(command, Codes.NotFound, "This person has no credit record.");
        if (credential.Content.Holder != HolderOf(record))
            return Refused(command, Codes.HolderMismatch, "This credential was issued to another person's key. Ask "
                + "its issuer for one with this person's key.");
        if (Holds(record, credential)) return new Replies.Done(command, record.Version);
        if (record.Holder is not { KeyId: var keyId })
            return Refused(command, Codes.IllegalState, "This person keeps their credentials in their own wallet, not "
                + "on this node.");
        using var key = keys.Find(id.Tenant, new ActorId(id.Key), keyId);
        if (key is null)
            return Refused(command, Codes.IllegalState, "The key of this record has been deleted, so nothing can be "
                + "added to it.");
        var reply = await _gateway.Send(new CreditRecordCommands.StoreCredential(id, command, by, OpenRecord.Seal(id, key, credential)));
        // Sealed anew, a repeat looks like something else: what counts is whether it is there.
        return reply is Replies.Refused && await Find(id) is { } now && Holds(now, credential) ? new Replies.Done(command, now.Version) : reply;
    }

    /// <summary>Takes credentials that are over out of a record which the node keeps.</summary>
    /// <returns>Why one is still there, or null.</returns>
    public async Task<Refusal?> DropAsync(EntityId id, CommandId command, ActorId by, Func<HeldCredential, bool> isOver)
    {
        using var opened = await OpenAsync(id);
        foreach (var held in opened?.Credentials.Where(isOver) ?? [])
            if (await _gateway.Send(new CreditRecordCommands.DeleteCredential(id, new CommandId($"{command}:{held.Id[..8]}"), by, held.Id)) is Replies.Refused { Refusal: { Code: not Codes.NotFound } why }) return why;
        return null;
    }

    /// <summary>
    /// Shows what a request asks for and nothing else, bound to its verifier and nonce; the use is noted before anything leaves.
    /// VC_MISSING names what the record lacks; CONSENT_REQUIRED when somebody else acts without the person's consent.
    /// </summary>
    public async Task<PresentOutcome> PresentAsync(PresentOrder order)
    {
        // That a record lacks something tells what is in it. So somebody else's use is noted before it is opened, and only kinds that its person has agreed to are looked at.
        ImmutableArray<string>? agreed = order.IsByPerson ? null : await AgreedAsync(order);
        if (agreed is { } kinds && await NoteAsync(order, kinds) is { } refusal) return new PresentOutcome.Refused(refusal);
        using var opened = await OpenAsync(order.EntityId);
        if (opened is null) return No(Codes.VcMissing, "The node keeps no credentials for this person.");
        var now = clock.GetUtcNow();
        var held = opened.Credentials.Where(one => agreed?.Contains(one.Category) != false && order.Among?.Contains(one.Id) != false).Select(one => one.Text).ToList();
        ImmutableArray<Presentation> brought = [];
        if (!WalletChoice.TryChoose(order.Criteria, held, now, out var chosen, out _, order.Counts))
        {
            brought = await FromKeeperAsync(order, held, agreed);
            var rest = WalletChoice.Without(order.Criteria, [.. brought.Select(one => one.CredentialId)]);
            if (!WalletChoice.TryChoose(rest, held, now, out chosen, out _, order.Counts)
                && !WalletChoice.TryChoose(rest, held, now, out chosen, out var missing))
                return new PresentOutcome.Refused(WalletChoice.Lacking(missing));
        }
        var types = chosen.Select(one => opened.Credentials.First(kept => kept.Text == one.Credential).Category).Distinct().Order(StringComparer.Ordinal);
        var terms = new PresentationTerms(order.ClientId ?? order.Audience, order.Nonce, now);
        return agreed is null && (brought.IsEmpty || !chosen.IsEmpty)
            && await NoteAsync(order, [.. types]) is { } fault
            ? new PresentOutcome.Refused(fault)
            : new PresentOutcome.Shown(
                WalletChoice.Present(chosen, terms, new Ed25519Signer(opened.Holder)).AddRange(brought));
    }

    /// <summary>Why a credential is not good for this record: not signed by its issuer, over, outside its schema, or of another key; null when it is.</summary>
    public Refusal? FaultOf(OpenRecord opened, HeldCredential credential, IDidResolver resolver)
    {
        var holder = new Ed25519Signer(opened.Holder);
        if (credential.Content.Holder != holder.Key)
            return new Refusal(Codes.HolderMismatch, "This credential was issued to another person's key. Ask its "
                + "issuer for one with this person's key.");
        // Shown whole to its own holder: the same check as everywhere, proof of the key included.
        var terms = new PresentationTerms(holder.Did(), PresentationNonce.New(), clock.GetUtcNow());
        if (!SdJwtPresenter.TryPresent(credential.Text, [ClaimPath.Whole], terms, holder, out var shown))
            return new Refusal(Codes.VcInvalid, "This is not a valid credential. Copy the whole text that the issuer "
                + "gave you.");
        var failures = SdJwtVerifier.Verify(shown, terms, resolver).Failures;
        return failures.IsEmpty
            ? null
            : new Refusal(failures[0].Code, "This credential was not accepted, for the reasons "
                + "listed.") { Reasons = [.. failures.Select(failure => failure.Reason)] };
    }

    /// <summary>Whether the record said no. Who was not answered in time does not know, and must not destroy what may be in it by now.</summary>
    internal static bool IsRefused(CommandReply reply) => reply is Replies.Refused { Refusal.Code: not Codes.Timeout };

    // A move may destroy the key between reading and opening: then the record is another one, and is read again.
    private async Task<T?> OpenedAsync<T>(EntityId id, CreditRecordView? read, Func<CreditRecordView, bool> isThere, Func<EntityId, CreditRecordView, T?> open) where T : class
    {
        for (var failedAt = -1L; (read ?? await Find(id)) is { } record && isThere(record); (failedAt, read) = (record.Version, null))
        {
            if (open(id, record) is { } opened) return opened;
            if (record.Version == failedAt) throw new CryptographicException($"{id} cannot be opened.");
        }
        return null;
    }

    /// <summary>What is asked for of the kinds that a consent names; all of it where the consent is not there any more, as it is when a command is repeated.</summary>
    private async Task<ImmutableArray<string>> AgreedAsync(PresentOrder order)
    {
        var consent = (await Find(order.EntityId))?.Consents.FirstOrDefault(one => one.Id == order.ConsentId);
        return [.. order.Criteria.Credentials.SelectMany(one => one.Types).Select(type => CredentialCategory.OfType(type)?.Name).OfType<string>().Distinct().Where(type => consent?.Types.Contains(type) != false)];
    }

    /// <summary>Somebody who acts by a consent gets from the keeper only the kinds that it names.</summary>
    private async Task<ImmutableArray<Presentation>> FromKeeperAsync(
        PresentOrder order, List<string> held, ImmutableArray<string>? agreed)
    {
        if (order.FromKeeper is null) return [];
        var own = order.Criteria.Credentials.Where(one => WalletChoice.TryChoose(
            order.Criteria with { Credentials = [one], Sets = [] }, held, clock.GetUtcNow(), out _, out _,
            order.Counts));
        var lacking = WalletChoice.Without(order.Criteria, [.. own.Select(one => one.Id)]);
        return lacking.Credentials.SelectMany(one => one.Types)
            .All(type => agreed?.Select(CredentialCategory.VctOf).Contains(type) != false)
            ? await order.FromKeeper(lacking)
            : [];
    }

    private async Task<Refusal?> NoteAsync(PresentOrder order, ImmutableArray<string> types) =>
        (await _gateway.Send(new CreditRecordCommands.NoteUse(order.EntityId, order.CommandId, order.By, order.Audience, order.Purpose, types, order.ConsentId)) as Replies.Refused)?.Refusal;

    private static bool Holds(CreditRecordView record, HeldCredential credential) => record.Credentials.Any(one => one.Id == credential.Id);

    private static Replies.Refused Refused(CommandId command, string code, string message) => new(command, new Refusal(code, message));

    private static PresentOutcome.Refused No(string code, string message) => new(new Refusal(code, message));
}
