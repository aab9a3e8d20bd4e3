using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Investing;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Marketplace.Partners;

/// <summary>One lender's question to another about a borrower, signed by the lender that asks.</summary>
/// <param name="Asker">The DID of the lender that asks.</param>
/// <param name="Organization">The DID of the lender that is asked.</param>
/// <param name="Action">The name of the method.</param>
/// <param name="Arguments">Those of the method.</param>
/// <param name="Peer">The caller's key on the connection; null within one node.</param>
/// <param name="Host">Its node's word that the key is its own. A cluster's manifest does not list every member.</param>
public sealed record PartnerCall(
    [property: JsonPropertyName("iss")] string Asker, [property: JsonPropertyName("aud")] string Organization,
    string Action, PartnerArguments Arguments, PublicKey? Peer = null, string? Host = null)
{
    public const string Present = "present", Debts = "debts";

    public string Sign(ISigner signer) => SignedForm.Sign(InvestCall.Type, this, signer);

    /// <summary>The same call on a connection of a node.</summary>
    public PartnerCall From(PublicKey peer, ISigner node) =>
        this with { Peer = peer, Host = SignedForm.Sign(OwnPeer.Type, new OwnPeer(node.Did(), peer), node) };

    /// <summary>Whether the key of its connection is that of a node. A former host can sign the call too.</summary>
    public bool IsFrom(string node, Func<PublicKey, bool> isListed) => Peer is { } key && (isListed(key)
        || Host is not null && SignedForm.TryRead<OwnPeer>(Host, OwnPeer.Type, CharsMax, out var said)
        && said == new OwnPeer(node, key));

    /// <summary>Reads a genuine call that has the arguments of its method. The reader compares the peer.</summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out PartnerCall? call) =>
        SignedForm.TryRead(text, InvestCall.Type, CharsMax, out call) && call switch
        {
            { Action: Debts, Arguments.Consent: not null } => true,
            { Action: Present, Arguments: { Nonce.Length: > 0 and <= DebtConsent.NonceCharsMax } sent } =>
                sent is { Holder: not null, Phone: null } or { Holder: null, Phone: not null, Code: not null },
            _ => false,
        };

    public override string ToString() => "call of a partner";

    private const int CharsMax = 32 * 1024;

    private sealed record OwnPeer([property: JsonPropertyName("iss")] string Node, PublicKey Peer)
    {
        public const string Type = "growr-peer+jwt";
    }
}

/// <summary>Linking sends a phone and a code, showing a holder and a query, and <c>debts</c> a consent.</summary>
public sealed record PartnerArguments(
    string? Nonce = null, string? Phone = null, string? Code = null, string? Holder = null, JsonElement? Query = null,
    string? Consent = null)
{
    public override string ToString() => "arguments of a partner";
}

/// <summary>A keeper's answer to <c>present</c>.</summary>
/// <param name="Presentations">What the query asks for; none if anything is missing.</param>
/// <param name="Consent">A <see cref="DebtConsent"/>, which also proves the borrower's key.</param>
/// <param name="Categories">What the borrower lets the asker see.</param>
/// <param name="Missing">The IDs in the query that the keeper cannot answer.</param>
public sealed record KeeperAnswer(
    IReadOnlyList<Presentation> Presentations, string Consent, IReadOnlyList<string>? Categories = null,
    IReadOnlyList<string>? Missing = null);

/// <summary>The answer to <c>debts</c>, which contains a signed <see cref="DebtStatement"/>.</summary>
public sealed record SignedDebts(string Debts);
