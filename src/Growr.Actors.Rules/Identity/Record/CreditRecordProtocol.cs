using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;

namespace Growr.Actors.Identity.Record;

/// <summary>Who keeps a person's credentials and the key to them.</summary>
[JsonConverter(typeof(CodeEnumConverter<Custodian>))]
public enum Custodian
{
    /// <summary>The node, encrypted with the person's own key.</summary>
    Custodial,

    /// <summary>The person, in a wallet of their own.</summary>
    Self,
}

/// <summary>A credential in a record, sealed.</summary>
/// <param name="Id">Its name in the record; tells nothing about it.</param>
/// <param name="Box">The credential itself, type and issuer included.</param>
public sealed record StoredCredential(string Id, SealedBox Box)
{
    /// <summary>The command that put it in, by which a repeat finds what came of it; null once the record was sealed anew.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public CommandId? StoredBy { get; init; }
}

/// <summary>Permission to show some of a person's credentials, for a purpose and a time.</summary>
/// <param name="Id">ID of the consent, to send as `consentId`. Give it only to the people who may use it.</param>
/// <param name="Audience">DID of the organization or person that may see the credentials.</param>
/// <param name="Purpose">What the credentials may be shown for, such as "loan application".</param>
/// <param name="Types">Categories of credentials that may be shown, such as kyc.</param>
/// <param name="GrantedAt">When the consent was given.</param>
/// <param name="Until">When the consent ends.</param>
/// <param name="IsOnce">True if the consent ends with its first use.</param>
/// <param name="Uses">How often the consent was used.</param>
/// <param name="RevokedAt">When the consent was withdrawn; null if it was not.</param>
public sealed record Consent(string Id, string Audience, string Purpose, ImmutableArray<string> Types, DateTimeOffset GrantedAt, DateTimeOffset Until,
    bool IsOnce, int Uses = 0, DateTimeOffset? RevokedAt = null)
{
    public bool IsInForce(DateTimeOffset now) => RevokedAt is null && now < Until && !(IsOnce && Uses > 0);
}

/// <summary>One use of a person's credit record. It contains no values of claims.</summary>
/// <param name="At">When the record was used.</param>
/// <param name="By">ID of the person who used it.</param>
/// <param name="Audience">DID of the organization or person that saw the credentials.</param>
/// <param name="Purpose">What the credentials were shown for.</param>
/// <param name="Types">Categories of the credentials that were shown.</param>
/// <param name="ConsentId">ID of the consent that allowed it; null if the holders showed the credentials
/// themselves.</param>
public sealed record RecordUse(DateTimeOffset At, ActorId By, string Audience, string Purpose, ImmutableArray<string> Types, string? ConsentId);

/// <summary>The copy of a record in a wallet, while the node still keeps its own.</summary>
/// <param name="Did">The wallet's did:key.</param>
/// <param name="MadeBy">The command that made the copy.</param>
/// <param name="IsComplete">False once the record has gained something that the copy lacks.</param>
public sealed record RecordCopy(string Did, CommandId MadeBy, bool IsComplete);

public interface ICreditRecordCommand : IEntityCommand;

/// <summary>
/// Entity: <c>tenant/records/user id</c>, one person's self-sovereign credit record (SSCR). What is in it arrives sealed; the entity has no
/// key and never sees a claim.
/// </summary>
public static class CreditRecordCommands
{
    /// <summary>Begins a record. DUPLICATE when there is one.</summary>
    /// <param name="EntityId">The record.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Did">The holder's did:key.</param>
    /// <param name="Custodian">Who keeps the key.</param>
    /// <param name="Holder">The seed of the holder's key, sealed; null in self-custody.</param>
    public sealed record CreateRecord(EntityId EntityId, CommandId CommandId, ActorId By, string Did, Custodian Custodian, SealedBox? Holder)
        : ICreditRecordCommand
    {
        /// <summary>The seed of the person's names in projects, sealed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SealedBox? Names { get; init; }
    }

    /// <summary>Puts a credential in; one with the same id is put in once. CONFLICT when it is sealed with another key than the rest.</summary>
    public sealed record StoreCredential(EntityId EntityId, CommandId CommandId, ActorId By, StoredCredential Credential) : ICreditRecordCommand;

    public sealed record DeleteCredential(EntityId EntityId, CommandId CommandId, ActorId By, string CredentialId) : ICreditRecordCommand;

    /// <summary>Gives a consent. VALIDATION when it is for nobody, nothing, or no time.</summary>
    public sealed record GrantConsent(EntityId EntityId, CommandId CommandId, ActorId By, string ConsentId, string Audience, string Purpose,
        ImmutableArray<string> Types, DateTimeOffset Until, bool IsOnce) : ICreditRecordCommand;

    public sealed record RevokeConsent(EntityId EntityId, CommandId CommandId, ActorId By, string ConsentId) : ICreditRecordCommand;

    /// <summary>
    /// Notes that credentials are shown, before they leave. Anyone but the person herself needs a consent for exactly this:
    /// CONSENT_REQUIRED. The node itself can note a partner's question that shows no credential.
    /// </summary>
    public sealed record NoteUse(EntityId EntityId, CommandId CommandId, ActorId By, string Audience, string Purpose, ImmutableArray<string> Types,
        string? ConsentId) : ICreditRecordCommand;

    /// <summary>Everything sealed anew: under the person's next key, or after a move. CONFLICT when the record changed meanwhile.</summary>
    /// <param name="EntityId">The record.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Did">The holder's did:key.</param>
    /// <param name="Custodian">Who keeps it from now on.</param>
    /// <param name="Holder">The seed of the holder's key; null in self-custody.</param>
    /// <param name="Credentials">All there are; none in self-custody.</param>
    /// <param name="ExpectedVersion">The version that was read.</param>
    public sealed record ReplaceContent(EntityId EntityId, CommandId CommandId, ActorId By, string Did, Custodian Custodian, SealedBox? Holder,
        ImmutableArray<StoredCredential> Credentials, long? ExpectedVersion) : ICreditRecordCommand
    {
        /// <summary>The seed of the person's names in projects, sealed anew; it stays whoever keeps the credentials.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SealedBox? Names { get; init; }

        /// <summary>True to forget the person's wallet in the same commit, so that they can bind another one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool ReleasesWallet { get; init; }
    }

    /// <summary>Notes that the credentials of this version are issued again for the did:key of a wallet.</summary>
    public sealed record NoteCopy(EntityId EntityId, CommandId CommandId, ActorId By, string Did, long? ExpectedVersion)
        : ICreditRecordCommand;

    /// <summary>
    /// From now on this key is the wallet of the person's own. HOLDER_MISMATCH when she has another, or keeps her credentials herself under
    /// another key; nothing happens when it is hers already.
    /// </summary>
    /// <param name="EntityId">The record.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Did">The wallet's did:key, which was proven.</param>
    /// <param name="BesideCredentials">Whether it may be bound although the record holds credentials of its own key.</param>
    public sealed record BindWallet(EntityId EntityId, CommandId CommandId, ActorId By, string Did, bool BesideCredentials) : ICreditRecordCommand
    {
        /// <summary>The project for which she shows it, where that is to be noted, too: see <see cref="NoteProject"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SealedBox? Project { get; init; }
    }

    /// <summary>Notes that the person applies for a loan in another project, before she does.</summary>
    /// <param name="EntityId">The record.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Project">Its key: <see cref="PersonNames.Seal"/>.</param>
    public sealed record NoteProject(EntityId EntityId, CommandId CommandId, ActorId By, SealedBox Project) : ICreditRecordCommand;

    /// <summary>Ends the record for ever; the person's keys are destroyed next.</summary>
    public sealed record EraseRecord(EntityId EntityId, CommandId CommandId, ActorId By) : ICreditRecordCommand;

    /// <summary>Notes that keys are gone which nothing in the record needs any more.</summary>
    public sealed record NoteKeysDestroyed(EntityId EntityId, CommandId CommandId, ActorId By, ImmutableArray<string> KeyIds) : ICreditRecordCommand;
}

public interface ICreditRecordEvent : IDomainEvent;

public static class CreditRecordEvents
{
    public sealed record RecordCreated(EventMeta Meta, string Did, Custodian Custodian, SealedBox? Holder) : ICreditRecordEvent
    {
        /// <summary>Null in records begun before names had a seed of their own.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SealedBox? Names { get; init; }

        /// <summary>Whether each project she applies in is noted from here on; not so in records begun before.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool NotesProjects { get; init; }
    }

    public sealed record CredentialStored(EventMeta Meta, StoredCredential Credential) : ICreditRecordEvent;

    public sealed record CredentialDeleted(EventMeta Meta, string CredentialId) : ICreditRecordEvent;

    public sealed record ConsentGranted(EventMeta Meta, string ConsentId, string Audience, string Purpose, ImmutableArray<string> Types,
        DateTimeOffset Until, bool IsOnce) : ICreditRecordEvent;

    public sealed record ConsentRevoked(EventMeta Meta, string ConsentId) : ICreditRecordEvent;

    public sealed record RecordUsed(EventMeta Meta, string Audience, string Purpose, ImmutableArray<string> Types, string? ConsentId) : ICreditRecordEvent;

    public sealed record ContentReplaced(EventMeta Meta, string Did, Custodian Custodian, SealedBox? Holder, ImmutableArray<StoredCredential> Credentials)
        : ICreditRecordEvent
    {
        /// <summary>As in <see cref="RecordCreated"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SealedBox? Names { get; init; }
    }

    public sealed record RecordErased(EventMeta Meta) : ICreditRecordEvent;

    public sealed record WalletBound(EventMeta Meta, string Did) : ICreditRecordEvent;

    public sealed record RecordCopied(EventMeta Meta, string Did) : ICreditRecordEvent;

    public sealed record WalletReleased(EventMeta Meta) : ICreditRecordEvent;

    public sealed record ProjectNoted(EventMeta Meta, SealedBox Project) : ICreditRecordEvent;

    public sealed record KeysDestroyed(EventMeta Meta, ImmutableArray<string> KeyIds) : ICreditRecordEvent;
}

public static class CreditRecordQueries
{
    public sealed record GetRecord(EntityId EntityId) : IEntityQuery;

    public sealed record GetKeyHistory(EntityId EntityId) : IEntityQuery;
}

/// <summary>A record as it is kept: sealed. A record that was erased shows nothing but that.</summary>
public sealed record CreditRecordView(string Did, Custodian Custodian, SealedBox? Holder, ImmutableArray<StoredCredential> Credentials,
    ImmutableArray<Consent> Consents, ImmutableArray<RecordUse> Uses, bool IsErased, long Version) : IWire
{
    /// <summary>The seed of the person's names in projects, sealed; null in records of before, and when erased.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public SealedBox? Names { get; init; }

    /// <summary>The did:key of the one wallet of the person's own; null until she has shown something from it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Wallet { get; init; }

    /// <summary>Null unless a move to a wallet has begun and is not finished.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public RecordCopy? Copy { get; init; }

    /// <summary>The projects she has applied in, as only who opens her names can read them; null in records of before, which do not know.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ImmutableArray<SealedBox>? Projects { get; init; }

    /// <summary>Keys that nothing in the record needs any more, and that are still to be destroyed.</summary>
    public ImmutableArray<string> KeysToDestroy { get; init; } = [];

    /// <summary>Of an erased record: the holders' keys that were its person's, each a did:key, and are to be nobody's.</summary>
    public ImmutableArray<string> FormerHolders { get; init; } = [];

    /// <summary>The commands of the last moves, those of former records included, by which a repeat is known although it seals with other randomness.</summary>
    public ImmutableArray<CommandId> Moves { get; init; } = [];

    /// <summary>Whether a key is that of a wallet she keeps herself: what it signs she has signed.</summary>
    public bool IsOwnWallet(string did) => !IsErased && (did == Wallet || (did == Did && Custodian == Custodian.Self));

    /// <summary>Whether a holder's key is that of her record or of her own wallet.</summary>
    public bool IsHers(string did) => did == Did || did == Wallet;

    /// <summary>Whether credentials of this holder are hers, or may become so; see <see cref="CreditRecordCommands.BindWallet"/>.</summary>
    public bool MayShow(string did, bool besideCredentials) =>
        IsHers(did) || (Wallet is null && Custodian == Custodian.Custodial && (besideCredentials || Credentials.IsEmpty));
}
