using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Identity.Issuing;

/// <summary>
/// Some places of an issuer's register. A former host can sign and backdate anything, but cannot add to the register.
/// So a credential that a former host could have signed counts only as the present host's register has it.
/// </summary>
/// <param name="Width">How many places a part has. Each part begins at a multiple of it.</param>
/// <param name="Entries">Those that are in use.</param>
public sealed record RegisterPart(int Width, IReadOnlyList<RegisterEntry> Entries) : IWire
{
    /// <summary>The part of a full list has some hundred entries.</summary>
    public const int WidthMin = 512;

    /// <summary>Stands for a register that could not be read, and confirms nothing.</summary>
    public static readonly RegisterPart Unread = new(0, []);

    /// <summary>The keys that the issuer has signed with, as did:key. They keep holders from changing claims.</summary>
    public IReadOnlyList<string> Keys { get; init; } = [];

    /// <summary>Only for a single place, if its entry is from 1.x and so does not cover the claims.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TaggedContent? Content { get; init; }

    /// <summary>Whoever asks for a part hides the credential that they mean among some hundred, or among all.</summary>
    public static int WidthFor(int issued)
    {
        var width = IdentityLimits.StatusEntries;
        while (width > WidthMin && (long)issued * width > (long)EntriesUsual * IdentityLimits.StatusEntries) width /= 2;
        return width;
    }

    /// <summary>The value in the status list; null for a place that is not in use.</summary>
    public int? ValueOf(StatusReference status) => EntryOf(status)?.Status;

    /// <summary>Why a credential is not one that the issuer has issued; null if it is.</summary>
    internal CredentialFault? FaultOf(Jws jws)
    {
        if (Width == 0) return CredentialFault.IssuerUnresolved;
        if (!CredentialReader.TryReadWithAnyHolder(jws, [], out var shown) || shown.NotBefore != shown.IssuedAt
            || EntryOf(shown.Status) is not { } entry
            || (entry.Mark != MarkWith(SdJwtIssuer.DigestOf(jws.Payload)) && entry.Mark != MarkWith(null)))
            return CredentialFault.NotIssued;
        return Keys.Take(IdentityLimits.IssuerKeysMax + 1).Any(did => DidKey.TryParse(did, out var key)
            && jws.IsSignedBy(key))
            ? null
            : CredentialFault.IssuerSignature;

        string MarkWith(string? claimsDigest) => RegisterEntry.MarkOf(
            entry.Place, shown.Type, shown.Holder.Thumbprint(), shown.IssuedAt, shown.ExpiresAt, claimsDigest);
    }

    private RegisterEntry? EntryOf(StatusReference? status) =>
        StatusAddress.TryPlace(status, out var place) ? Entries.FirstOrDefault(one => one.Place == place) : null;

    private const int EntriesUsual = 500;
}

/// <summary>One credential in a register. Only somebody who was shown the credential can recognize it.</summary>
/// <param name="Place">Its place, counted through all status lists.</param>
/// <param name="Mark">See <see cref="MarkOf"/>.</param>
/// <param name="Status">Its value in the status list.</param>
public sealed record RegisterEntry(int Place, string Mark, int Status)
{
    /// <summary>A hash of all that a credential says, except its issuer's name and the address of its list.</summary>
    public static string MarkOf(
        int place, string type, string holder, DateTimeOffset from, DateTimeOffset until, string? claimsDigest) =>
        Base64UrlText.Encode(ShortHashes.Sha256(FormattableString.Invariant(
            $"{place} {from.ToUnixTimeSeconds()} {until.ToUnixTimeSeconds()} {holder} {claimsDigest} {type}")));
}

/// <summary>The ID of a credential and the keyed hash of its claims, which only all claims together match.</summary>
public sealed record TaggedContent(string CredentialId, string Tag);
