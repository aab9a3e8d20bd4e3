using System.Net;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Projects;
using Growr.Host.Tests.Features.Network.Gossip;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>What a host can sign with the keys that it keeps of a lender that has left.</summary>
internal sealed class FormerKeys(KeyStore keys, TenantId tenant)
{
    public const string Category = "community-membership";

    public ISigner Key => new Ed25519Signer(keys.Writer($"did/{tenant}").KeyPair);

    public string Receipt => SignedForm.Sign(FundingReceipt.Type,
        new { OriginatorDid = Key.Did(), ProjectKey = "goats", FundingKey = "invented", Amount = "99000.00" }, Key);

    public static JsonObject Claims(string standing = "GOOD") => new()
    {
        ["organization_did"] = "did:web:coop.example.org",
        ["role"] = "MEMBER",
        ["member_since"] = "2021-05-20",
        ["standing"] = standing,
    };

    /// <summary>The signer of credentials under any name of the lender.</summary>
    public ISigner As(string did, int number = 0) => did == Key.Did()
        ? Key
        : new Ed25519Signer(keys.Writer($"issuer/{tenant}/{number}").KeyPair, $"{did}#key-{number + 1}");

    /// <summary>A membership that was never issued, and is dated a month back.</summary>
    public Held Backdated(string did, string statusUri, DateTimeOffset now, int number = 0)
    {
        var holder = PlayedNode.NewSigner();
        return new(holder, Sign(As(did, number), new(CredentialCategory.Named(Category)!, Claims(), holder.Key,
            now.AddMonths(-1), now.AddMonths(11), new(statusUri, 4711))));
    }

    /// <summary>A real credential, with its place, holder and dates, that now has another standing.</summary>
    public Held Altered(Held real, string standing = "GOOD")
    {
        var was = ParsedCredential.Of(real.Text)!.Content!;
        return real with
        {
            Text = Sign(As(was.Issuer), new(CredentialCategory.Named(Category)!, Claims(standing), was.Holder,
                was.IssuedAt, was.ExpiresAt, was.Status)),
        };
    }

    /// <returns>The code of the refusal, or null if the partner has told the debts.</returns>
    public async Task<string?> AskForDebtsAsync(
        int port, string partner, ISigner member, TimeProvider clock, Func<PartnerCall, PartnerCall>? changed = null)
    {
        await using var node = await PlayedNode.StartAsync(clock);
        var consent = DebtConsent.Sign(Key.Did(), PresentationNonce.New(), clock.GetUtcNow(), member);
        var call = new PartnerCall(
            Key.Did(), partner, PartnerCall.Debts, new(Consent: consent.Text), node.Manifest.Peers[0].Key);
        try
        {
            var request = new { Call = (changed?.Invoke(call) ?? call).Sign(Key) };
            var answer = await node.CallAsync<SignedDebts>(new(IPAddress.Loopback, port), "debts", request);
            Assert.NotNull(DebtStatement.Read(answer.Debts, partner, Key.Did(), consent));
            return null;
        }
        catch (RefusedError refused)
        {
            return refused.Refusal.Code;
        }
    }

    private static string Sign(ISigner signer, CredentialOrder order)
    {
        Assert.True(SdJwtIssuer.TryIssue(order, signer, new RandomSaltSource(), out var text, out _));
        return text;
    }
}

/// <summary>A credential in a wallet.</summary>
internal sealed record Held(ISigner Holder, string Text)
{
    public const string Passphrase = "four random words here";

    public string Issuer => ParsedCredential.Of(Text)!.Content!.Issuer;

    /// <summary>The only credential of an exported record.</summary>
    public static Held In(string file)
    {
        Assert.True(WalletFile.TryRead(file, Passphrase, out var seed, out var credentials));
        return new(new Ed25519Signer(KeyPair.FromSeed(seed)), Assert.Single(credentials).Text);
    }

    /// <summary>Shows only the standing.</summary>
    public string Shown(string audience, string nonce, DateTimeOffset now)
    {
        Assert.True(SdJwtPresenter.TryPresent(
            Text, [ClaimPath.Of("standing")], new(audience, nonce, now), Holder, out var shown));
        return shown;
    }
}
