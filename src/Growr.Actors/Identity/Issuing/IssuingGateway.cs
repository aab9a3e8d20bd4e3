using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Identity.Issuing;

/// <summary>
/// Issues credentials in an organization's name, and changes how they stand. Claims are checked and signed here, beside the caller: the
/// issuer's entity learns that a credential exists, never what it says. A repeat gets the same credential, byte for byte.
/// </summary>
public sealed class IssuingGateway(IEntityRouter router, IIssuerSource issuers, ITenantKeys keys, StatusListKeeper lists, TimeSpan deadline)
{
    private readonly EntityGateway _gateway = new(router, deadline);

    public static EntityId IdOf(TenantId tenant) => EntityId.Of(tenant, EntityKinds.Issuers, "main");

    /// <summary>VALIDATION names the claims that do not fit the category.</summary>
    public async Task<IssueOutcome> IssueAsync(IssueOrder order)
    {
        if (CredentialCategory.Named(order.Category) is not { } category)
            return Refused(CredentialCategory.Unknown(order.Category), "category");
        var faults = category.FaultsOfComplete(JsonSerializer.SerializeToElement(order.Claims));
        if (!faults.IsEmpty)
            return Refused($"These claims do not fit the category {order.Category}. Fix the problems listed under "
                + $"reasons.", [.. faults]);
        var secret = keys.BlindingKey(order.Tenant);
        var reply = await _gateway.Send(new IssuerCommands.ReserveCredential(IdOf(order.Tenant), order.CommandId, order.By, order.CredentialId, category.Name,
            order.Holder.Thumbprint(), ContentTag(secret, order.CredentialId, order.Holder, order.Claims),
            PlaceFrom(secret, order.CredentialId), order.ValidityMonths ?? category.ValidityMonths)
        {
            InPlaceOf = order.InPlaceOf,
            SubjectTag = SubjectTag(secret, order.Person, category, order.Claims),
            ClaimsDigest = SdJwtIssuer.DigestOf(order.Claims, new DerivedSalts(secret, order.CredentialId)),
        });
        if (reply is Replies.Refused no) return new IssueOutcome.Refused(no.Refusal);
        if (reply is not IssuerReplies.Issued { Credential: var issued })
            return new IssueOutcome.Refused(RepeatedCommand.AlreadyDone);
        // A credential must not name a list that is not served yet.
        if (StatusAddress.ListOf(issued.StatusIndex) is > 0 and var list && list >= lists.CountOf(order.Tenant))
            await lists.RefreshAsync(order.Tenant);
        var content = new CredentialOrder(category, order.Claims, order.Holder, issued.IssuedAt, issued.ExpiresAt,
            StatusAddress.ReferenceTo(lists.UriOf(order.Tenant), issued.StatusIndex))
        {
            IsSandbox = issuers.IsSandbox(order.Tenant),
        };
        return SdJwtIssuer.TryIssue(content, issuers.IssuerOf(order.Tenant, issued.IssuedAt), new DerivedSalts(secret, order.CredentialId), out var text, out var refusal)
            ? new IssueOutcome.Issued(issued, text)
            : new IssueOutcome.Refused(refusal);
    }

    /// <summary>Ends what the organization has issued to the same person about the same before. To be called when the newer credential has reached her.</summary>
    /// <returns><see cref="IssuerReplies.Ended"/>, or why not.</returns>
    public Task<CommandReply> EndFormerAsync(IssueOrder order) =>
        EndAsync(order.Tenant, new CommandId($"{order.CommandId}:former"), order.By, order.CredentialId, SubjectTag(keys.BlindingKey(order.Tenant), order.Person, CredentialCategory.Named(order.Category)!, order.Claims));

    /// <summary>Ends all that the organization has issued to a person about something, although nothing newer says it.</summary>
    /// <param name="tenant">The organization.</param>
    /// <param name="command">Same for a retry.</param>
    /// <param name="by">Who acts.</param>
    /// <param name="person">Whom it is about.</param>
    /// <param name="category">Which of the nine kinds.</param>
    /// <param name="telling">The claims by which two of this kind are told apart.</param>
    /// <returns><see cref="IssuerReplies.Ended"/>, or why not.</returns>
    public Task<CommandReply> EndAllAsync(TenantId tenant, CommandId command, ActorId by, ActorId person, string category, JsonObject telling) =>
        EndAsync(tenant, command, by, null, SubjectTag(keys.BlindingKey(tenant), person, CredentialCategory.Named(category)!, telling));

    /// <summary>Revokes, suspends or lets stand again; when it returns, the organization's list says so.</summary>
    public async Task<CommandReply> SetStateAsync(IssuerCommands.SetCredentialState command)
    {
        var reply = await _gateway.Send(command);
        if (reply is not Replies.Refused) await lists.RefreshAsync(command.EntityId.Tenant);
        return reply;
    }

    /// <summary>Ends the credential that another was issued for anew; nothing happens when it was for none, or when that has ended.</summary>
    /// <param name="tenant">Which organization issued both.</param>
    /// <param name="command">Same for a retry.</param>
    /// <param name="by">Who acts.</param>
    /// <param name="place">Of the newer one in the status list.</param>
    public async Task<CommandReply?> EndReplacedAsync(TenantId tenant, CommandId command, ActorId by, int place) =>
        await _gateway.Query<IssuedPage>(new IssuerQueries.GetIssuedAt(IdOf(tenant), place)) is { Items: [{ Replaces: { } old }] }
            ? await SetStateAsync(new IssuerCommands.SetCredentialState(IdOf(tenant), command, by, old, CredentialState.Superseded, StatusReason.Superseded))
            : null;

    public async Task<IssuedPage> ListAsync(IssuerQueries.ListIssued list) => await _gateway.Query<IssuedPage>(list) ?? new IssuedPage([], false);

    /// <summary>The part of an organization's register that has a place.</summary>
    public Task<RegisterPart> RegisterAsync(TenantId tenant, int place) => RegisterAsync(tenant, place, false);

    /// <summary>That place alone. It is empty if a whole credential has other claims than were issued there.</summary>
    public async Task<RegisterPart> EntryAsync(TenantId tenant, int place, HeldCredential? whole)
    {
        var part = await RegisterAsync(tenant, place, isSingle: true);
        return whole is not null && part.Content is var (id, tag)
            && ContentTag(keys.BlindingKey(tenant), id, whole.Content.Holder, whole.ClaimsAsIssued()) != tag
            ? part with { Entries = [] }
            : part;
    }

    private async Task<RegisterPart> RegisterAsync(TenantId tenant, int place, bool isSingle) =>
        await _gateway.Query<RegisterPart>(new IssuerQueries.GetRegister(IdOf(tenant), place, isSingle))
        ?? new(IdentityLimits.StatusEntries, []);

    private async Task<CommandReply> EndAsync(TenantId tenant, CommandId command, ActorId by, string? newest, string? subject)
    {
        if (subject is null) return new IssuerReplies.Ended(command, [], 0);
        var reply = await _gateway.Send(new IssuerCommands.EndFormer(IdOf(tenant), command, by, newest, subject));
        if (reply is IssuerReplies.Ended { StatusIndexes.IsEmpty: false }) await lists.RefreshAsync(tenant);
        return reply;
    }

    private static string ContentTag(byte[] secret, string id, VerificationKey holder, JsonObject claims) =>
        Convert.ToHexStringLower(Mac(secret, "content", $"{id}\0{holder.Thumbprint()}\0{Jws.Compact(claims)}"));

    private static string? SubjectTag(byte[] secret, ActorId person, CredentialCategory category, JsonObject claims) => category.SubjectOf(claims) is { } subject
        ? Convert.ToHexStringLower(Mac(secret, "subject", $"{category.Name}\0{person}\0{subject}"))
        : null;

    private static int PlaceFrom(byte[] secret, string credentialId) =>
        (int)(BinaryPrimitives.ReadUInt64BigEndian(Mac(secret, "place", credentialId)) % IdentityLimits.StatusEntries);

    private static byte[] Mac(byte[] secret, string use, string text) => HMACSHA256.HashData(secret, Encoding.UTF8.GetBytes($"credential {use}\0{text}"));

    private static IssueOutcome.Refused Refused(Phrase message, params ImmutableArray<string> reasons) =>
        new(new Refusal(Codes.Validation, message) { Reasons = reasons });
}

/// <summary>Finds what an organization signs credentials and status lists with.</summary>
public interface IIssuerSource
{
    /// <param name="tenant">The organization.</param>
    /// <param name="at">When it signs: what is issued once more is signed with the key of the first time.</param>
    ISigner IssuerOf(TenantId tenant, DateTimeOffset at);

    /// <summary>Whether an organization only tries things out: its credentials then prove nothing to others.</summary>
    bool IsSandbox(TenantId tenant) => false;
}
