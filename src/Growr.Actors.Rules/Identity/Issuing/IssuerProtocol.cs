using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Identity.Issuing;

/// <summary>
/// Status of a credential in its issuer's list. A credential that was revoked or replaced never becomes valid again.
/// </summary>
[JsonConverter(typeof(CodeEnumConverter<CredentialState>))]
public enum CredentialState
{
    /// <summary>It counts.</summary>
    Valid,

    /// <summary>It was revoked for good.</summary>
    Revoked,

    /// <summary>It does not count until it is resumed.</summary>
    Suspended,

    /// <summary>A newer credential has replaced it.</summary>
    Superseded,
}

/// <summary>
/// Why the status of a credential was changed. There is no free text, because it could contain personal data.
/// </summary>
[JsonConverter(typeof(CodeEnumConverter<StatusReason>))]
public enum StatusReason
{
    /// <summary>It should not have been issued.</summary>
    IssuedInError,

    /// <summary>The facts in it are no longer true.</summary>
    FactsChanged,

    /// <summary>The holder asked for it.</summary>
    HolderAsked,

    /// <summary>Somebody misused the credential.</summary>
    Misuse,

    /// <summary>A newer credential replaces it.</summary>
    Superseded,

    /// <summary>The facts in it are being checked.</summary>
    UnderReview,

    /// <summary>The facts in it were checked and are right.</summary>
    ReviewOver,
}

/// <summary>A credential that an organization has issued, without its claims.</summary>
/// <param name="Id">ID of the credential.</param>
/// <param name="Category">Category of the credential, such as kyc.</param>
/// <param name="HolderThumbprint">Thumbprint of the holder's key.</param>
/// <param name="StatusIndex">Place of the credential in the issuer's status lists, of which each has 131,072.</param>
/// <param name="IssuedAt">When it was issued.</param>
/// <param name="ExpiresAt">When it expires.</param>
/// <param name="State">Status of the credential.</param>
/// <param name="Reason">Why the status was last changed; null if it never was.</param>
public sealed record IssuedCredential(string Id, string Category, string HolderThumbprint, int StatusIndex, DateTimeOffset IssuedAt,
    DateTimeOffset ExpiresAt, CredentialState State, StatusReason? Reason = null)
{
    /// <summary>
    /// ID of the earlier credential that this one replaces, because its holder has changed their key; null if there is
    /// none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Replaces { get; init; }
}

/// <summary>
/// A borrower's request for a credential. It contains no facts: the borrower gives them to the issuer directly.
/// </summary>
/// <param name="Id">ID of the request.</param>
/// <param name="Borrower">ID of the borrower's account.</param>
/// <param name="Category">Category of the credential, such as kyc.</param>
/// <param name="At">When the borrower asked for it.</param>
public sealed record CredentialWish(string Id, ActorId Borrower, string Category, DateTimeOffset At);

/// <summary>Whether an organization issues one of the nine kinds, and for how much.</summary>
/// <param name="Category">The kind.</param>
/// <param name="IsOpen">Whether it does.</param>
/// <param name="Price">What a borrower pays the organization for one; null for nothing. LIMIT: nothing collects it.</param>
public sealed record CategoryOffer(string Category, bool IsOpen, Money? Price);

/// <summary>One entry of the status list that is not 0.</summary>
public sealed record StatusEntry(int Index, int Value);

public interface IIssuerCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/issuers/main</c>, the organization as an issuer: what it issued and how that stands.</summary>
public static class IssuerCommands
{
    /// <summary>Reserves a place for a credential, in a new list if the last one is full.</summary>
    /// <param name="EntityId">The issuer.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="CredentialId">Made at the edge.</param>
    /// <param name="Category">Which of the nine kinds.</param>
    /// <param name="HolderThumbprint">Of the holder's key.</param>
    /// <param name="ContentTag">Keyed hash of what is issued: tells a retry from another credential, and tells nobody else anything.</param>
    /// <param name="IndexFrom">Random, made at the edge: the first free place from here on is taken.</param>
    /// <param name="ValidityMonths">How long it holds.</param>
    public sealed record ReserveCredential(EntityId EntityId, CommandId CommandId, ActorId By, string CredentialId, string Category,
        string HolderThumbprint, string ContentTag, int IndexFrom, int ValidityMonths) : IIssuerCommand
    {
        /// <summary>Place of the credential that this one is for anew: it takes over its times and how it stands. NOT_FOUND, or ILLEGAL_STATE when that one stands no more.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? InPlaceOf { get; init; }

        /// <summary>Keyed hash of person, kind and what it is about: what has the same is said anew. Null for what nothing says anew. What is issued in place of another keeps that one's.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? SubjectTag { get; init; }

        /// <summary>A hash of the hidden claims as they are signed, for the <see cref="RegisterPart"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ClaimsDigest { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { ClaimsDigest = null };
    }

    /// <summary>Ends what was issued before a credential about the same; the holder has this one by now. Without a credential all of it ends. Answered with <see cref="IssuerReplies.Ended"/>.</summary>
    public sealed record EndFormer(EntityId EntityId, CommandId CommandId, ActorId By, string? CredentialId, string SubjectTag) : IIssuerCommand;

    /// <summary>Revokes, suspends or lets stand again, under each key that its holder has had. NOT_FOUND, or ILLEGAL_STATE for a credential that was revoked.</summary>
    public sealed record SetCredentialState(EntityId EntityId, CommandId CommandId, ActorId By, string CredentialId, CredentialState State,
        StatusReason Reason) : IIssuerCommand;

    /// <summary>A borrower asks for a credential; asking for the same again changes nothing. LIMIT_EXCEEDED when too many wait.</summary>
    public sealed record AskForCredential(EntityId EntityId, CommandId CommandId, ActorId By, string WishId, string Category) : IIssuerCommand;

    /// <summary>From now on a kind is issued, or not, and for this price. VALIDATION for a kind that there is not.</summary>
    public sealed record SetOffer(EntityId EntityId, CommandId CommandId, ActorId By, CategoryOffer Offer) : IIssuerCommand;

    /// <summary>Whoever asked waits no more: the credential was issued. Nothing happens when nobody waits.</summary>
    public sealed record AnswerWish(EntityId EntityId, CommandId CommandId, ActorId By, ActorId Borrower, string Category) : IIssuerCommand;

    /// <summary>The credential will not be issued, and its borrower waits no more. NOT_FOUND when nobody waits by this id.</summary>
    public sealed record DeclineWish(EntityId EntityId, CommandId CommandId, ActorId By, string WishId) : IIssuerCommand;

    /// <summary>From now on the issuer signs with its next key; what it signed before stays good.</summary>
    public sealed record RotateKey(EntityId EntityId, CommandId CommandId, ActorId By) : IIssuerCommand
    {
        /// <summary>The number of its first key at this host. A move has retired the earlier ones.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int FirstKey { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { FirstKey = 0 };
    }
}

public interface IIssuerEvent : IDomainEvent;

public static class IssuerEvents
{
    public sealed record CredentialIssued(EventMeta Meta, string CredentialId, string Category, string HolderThumbprint, string ContentTag,
        int StatusIndex, DateTimeOffset ExpiresAt) : IIssuerEvent
    {
        /// <summary>Of the credential that this one is for anew.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Replaces { get; init; }

        /// <summary>As in <see cref="IssuerCommands.ReserveCredential"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? SubjectTag { get; init; }

        /// <summary>As in <see cref="IssuerCommands.ReserveCredential"/>; null in events of 1.x.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ClaimsDigest { get; init; }
    }

    public sealed record CredentialStateSet(EventMeta Meta, string CredentialId, int StatusIndex, CredentialState State, StatusReason Reason)
        : IIssuerEvent
    {
        /// <summary>It was replaced by a copy that is suspended, which other nodes can only learn here.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsCopySuspended { get; init; }

        /// <summary>Its entry in the status list.</summary>
        public int ListValue() => Issuer.ValueOf(IsCopySuspended ? CredentialState.Suspended : State);
    }

    /// <summary>The last status list is full, and the next one is published from now on.</summary>
    public sealed record StatusListOpened(EventMeta Meta) : IIssuerEvent;

    public sealed record KeyRotated(EventMeta Meta) : IIssuerEvent;

    public sealed record CredentialAskedFor(EventMeta Meta, string WishId, ActorId Borrower, string Category) : IIssuerEvent;

    public sealed record WishAnswered(EventMeta Meta, string WishId, bool IsIssued) : IIssuerEvent;

    public sealed record OfferSet(EventMeta Meta, CategoryOffer Offer) : IIssuerEvent;
}

public static class IssuerQueries
{
    /// <summary>Credentials after one, oldest first; answered with <see cref="IssuedPage"/>.</summary>
    public sealed record ListIssued(EntityId EntityId, string? After, int First) : IEntityQuery
    {
        /// <summary>Thumbprints of the holders' keys that are meant; null for all.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ImmutableArray<string>? Holders { get; init; }

        /// <summary>The kind that is meant; null for all.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Category { get; init; }

        /// <summary>How those stand that are meant; null for all.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public CredentialState? State { get; init; }

        internal bool Means(IssuedCredential one) =>
            Holders?.Contains(one.HolderThumbprint) != false && (Category is null || one.Category == Category) && (State is null || one.State == State);
    }

    /// <summary>Answered with <see cref="StatusEntries"/>.</summary>
    public sealed record GetStatusEntries(EntityId EntityId) : IEntityQuery
    {
        /// <summary>The number of the list, from 0.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int List { get; init; }
    }

    /// <summary>The credential of a place in the status list; answered with <see cref="IssuedPage"/>, empty when there is none.</summary>
    public sealed record GetIssuedAt(EntityId EntityId, int StatusIndex) : IEntityQuery
    {
        /// <summary>Whether the one is meant that was issued last in its place, under the key that its holder has now.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsNewest { get; init; }
    }

    /// <summary>The <see cref="RegisterPart"/> that has a place, or that place alone.</summary>
    public sealed record GetRegister(EntityId EntityId, int Place, bool IsSingle) : IEntityQuery;

    /// <summary>Of all nine kinds; answered with <see cref="CategoryOffers"/>.</summary>
    public sealed record GetOffers(EntityId EntityId) : IEntityQuery;

    /// <summary>Who waits for a credential; answered with <see cref="CredentialWishes"/>.</summary>
    public sealed record GetWishes(EntityId EntityId) : IEntityQuery;

    /// <summary>Answered with <see cref="IssuerKeys"/>.</summary>
    public sealed record GetKeys(EntityId EntityId) : IEntityQuery;
}

public static class IssuerReplies
{
    public sealed record Issued(CommandId CommandId, IssuedCredential Credential, long Version) : CommandReply(CommandId);

    /// <param name="CommandId">Which command.</param>
    /// <param name="StatusIndexes">Places of those that a newer one has superseded.</param>
    /// <param name="Version">Of the issuer.</param>
    public sealed record Ended(CommandId CommandId, ImmutableArray<int> StatusIndexes, long Version) : CommandReply(CommandId);
}

public sealed record IssuedPage(ImmutableArray<IssuedCredential> Items, bool HasMore) : IWire;

/// <param name="Entries">All that are not 0, by index.</param>
/// <param name="Changes">How often an entry was changed: a higher number is a later list.</param>
public sealed record StatusEntries(ImmutableArray<StatusEntry> Entries, long Changes) : IWire
{
    /// <summary>The changes of each list after the first; null for an issuer with one list.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<long>? FurtherChanges { get; init; }
}

/// <summary>How long each key of an issuer was used; the keys themselves are the node's.</summary>
/// <param name="RetiredAt">The end of each key but the newest, oldest first.</param>
public sealed record IssuerKeys(ImmutableArray<DateTimeOffset> RetiredAt) : IWire
{
    /// <summary>How many new keys it can have. A retired key counts while a credential of it can be valid.</summary>
    public int LeftAt(DateTimeOffset now) => Math.Max(0, IdentityLimits.IssuerKeysMax - 1
        - RetiredAt.Count(end => now <= end.AddMonths(IdentityLimits.ValidityMonthsMax)));
}

/// <param name="Waiting">Oldest first.</param>
public sealed record CredentialWishes(ImmutableArray<CredentialWish> Waiting) : IWire;

/// <param name="Offers">One of each kind.</param>
public sealed record CategoryOffers(ImmutableArray<CategoryOffer> Offers) : IWire;
