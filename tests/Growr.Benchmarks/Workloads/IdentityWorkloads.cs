using System.Diagnostics;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Benchmarks.Workloads;

/// <summary>What identity may cost: a presentation beside the bare signatures in it, and people who are signed in.</summary>
internal static class IdentityWorkloads
{
    private const int People = 2_000;
    private const int Sessions = 10_000;

    /// <summary>
    /// Two credentials of each of two thousand people nobody has seen before, by one issuer each: the whole verification, in units of what the
    /// two signatures in it, the issuer's and the holder's, take by themselves.
    /// </summary>
    public static IEnumerable<Measurement> Verify()
    {
        using var cooperative = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var now = TimeProvider.System.GetUtcNow();
        var terms = new PresentationTerms("did:key:verifier", PresentationNonce.New(), now);
        using var cast = new Cast(new Ed25519Signer(cooperative), now);
        var presentations = new List<string>();
        for (var i = 0; i < People; i++)
        {
            using var person = cast.Member($"Person {i}", now);
            if (!EligibilityCriteria.TryParse(TwoCredentials, out var criteria, out _) || !WalletChoice.TryChoose(criteria, person.Wallet, now, out var chosen, out _))
                throw new InvalidOperationException("The wallet holds what is asked for.");
            presentations.AddRange(WalletChoice.Present(chosen, terms, person.Signer).Select(presentation => presentation.Text));
        }
        var signatures = presentations.SelectMany(Signatures).ToList();
        foreach (var text in presentations.Take(WarmUp)) Require(SdJwtVerifier.Verify(text, terms, new KnownDids()).Credential is not null);
        foreach (var (jws, key) in signatures.Take(WarmUp)) Require(jws.IsSignedBy(key));
        var bare = Rate.Of("signatures", signatures.Count, "1/s", () => signatures.ForEach(one => Require(one.Jws.IsSignedBy(one.Key))));
        var dids = new KnownDids();
        var whole = Rate.Of("presentations", presentations.Count, "1/s", () => presentations.ForEach(text => Require(SdJwtVerifier.Verify(text, terms, dids).Credential is not null)));
        yield return new Measurement("credential-verify", bare.Value / 2 / whole.Value, "times");
    }

    /// <summary>What the node's process grows by while ten thousand people sign in, and are in.</summary>
    public static IEnumerable<Measurement> Live()
    {
        var folder = Directory.CreateTempSubdirectory("growr-sessions-");
        try { yield return new Measurement("sessions-memory", LiveAsync(folder.FullName).GetAwaiter().GetResult() / 1e6, "MB"); }
        finally { folder.Delete(recursive: true); }
    }

    private static async Task<long> LiveAsync(string folder)
    {
        await using var node = await Nodes.StartAsync(new NodeSettings { DataFolder = folder, Http = new IPEndPoint(IPAddress.Loopback, 0) });
        await SignInAsync(node, 100);
        var before = WorkingSet();
        var tokens = await SignInAsync(node, Sessions);
        foreach (var token in tokens) Require(await node.Sessions.UseAsync(token) is not null);
        return WorkingSet() - before;
    }

    private static async Task<List<SessionToken>> SignInAsync(GrowrNode node, int count)
    {
        var tenant = new TenantId(Ids.NewRandom());
        var tokens = new List<SessionToken>(count);
        for (var i = 0; i < count; i++)
        {
            var token = SessionToken.New(SessionGateway.IdOf(tenant, Ids.NewRandom()));
            Require(await node.Sessions.BeginAsync(token, new SessionGrant(new ActorId(Ids.NewRandom()), tenant, UserType.Borrower)) is not null);
            tokens.Add(token);
        }
        return tokens;
    }

    private static long WorkingSet()
    {
        GC.Collect();
        using var process = Process.GetCurrentProcess();
        return process.WorkingSet64;
    }

    private static IEnumerable<(Jws Jws, VerificationKey Key)> Signatures(string presentation)
    {
        Require(SdJwtText.TrySplit(presentation, out var parts));
        Require(Jws.TryParse(parts.IssuerJwt, IdentityLimits.PresentationCharsMax, out var issued));
        Require(Jws.TryParse(parts.KeyBinding, IdentityLimits.JwsCharsMax, out var bound));
        Require(DidKey.TryParse(issued.Payload.GetProperty("iss").GetString()!, out var issuer));
        Require(VerificationKey.TryFromJwk(issued.Payload.GetProperty("cnf").GetProperty("jwk"), out var holder));
        return [(issued, issuer), (bound, holder)];
    }

    private static void Require(bool holds)
    {
        if (!holds) throw new InvalidOperationException("What is measured did not work.");
    }

    private const int WarmUp = 500;

    private const string TwoCredentials = """
        { "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"] }, { "id": "mem", "categories": ["community-membership"] }],
          "rule": { "and": [{ ">=": [{ "age": [{ "var": "kyc.birthdate" }, { "var": "today" }] }, 18] }, { "==": [{ "var": "kyc.aml_clear" }, true] },
                            { "==": [{ "var": "mem.standing" }, "GOOD"] }] } }
        """;
}
