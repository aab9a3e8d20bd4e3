using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Identity.Status;
using Growr.Features.Credentials;
using Growr.Host.Demo;
using Growr.Hypercore.Crypto;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Growr.Benchmarks.Fills;

/// <summary>People with proof of identity and of membership, from two issuers who serve their status lists.</summary>
internal sealed class Applicants(WebApplication server) : IAsyncDisposable
{
    private static readonly Ed25519Signer[] Issuers = [Issuer(1), Issuer(2)];

    /// <summary>What a project asks: of age, checked, a member in good standing.</summary>
    public static string Criteria { get; } = JsonNode.Parse($$"""
        { "version": 1,
          "credentials": [{ "id": "kyc", "categories": ["kyc"], "issuers": ["{{Issuers[0].Did()}}"] },
            { "id": "mem", "categories": ["community-membership"], "issuers": ["{{Issuers[1].Did()}}"] }],
          "rule": { "and": [{ ">=": [{ "age": [{ "var": "kyc.birthdate" }, { "var": "today" }] }, 18] },
            { "==": [{ "var": "kyc.aml_clear" }, true] }, { "==": [{ "var": "mem.standing" }, "GOOD"] }] } }
        """)!.ToJsonString();

    /// <summary>Address and text of each status list, as a line of JSON.</summary>
    public string StatusListsLine =>
        JsonSerializer.Serialize(Issuers.Select((_, issuer) => new[] { UriOf(issuer), ListOf(issuer) }));

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    public static async Task<Applicants> StartAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var server = builder.Build();
        var applicants = new Applicants(server);
        server.Run(http => http.Response.WriteAsync(applicants.ListOf(http.Request.Path == "/0" ? 0 : 1)));
        await server.StartAsync();
        return applicants;
    }

    /// <summary>What a new person shows for a request with a <c>nonce</c> and an <c>audience</c>.</summary>
    public object[] Answer(JsonElement request)
    {
        using var person = new Person("Achieng");
        string[] wallet =
        [
            Issue(0, "kyc", person, $$"""
                { "given_name": "Achieng", "family_name": "{{person.Signer.Key.Thumbprint()}}",
                  "birthdate": "1990-04-02", "kyc_level": "STANDARD",
                  "aml_clear": true, "checked_at": "2025-09-01", "address": { "country": "KE", "region": "Kisumu" } }
                """),
            Issue(1, "community-membership", person, $$"""
                { "organization_did": "{{Issuers[1].Did()}}", "role": "MEMBER", "member_since": "2021-05-20",
                  "standing": "GOOD" }
                """),
        ];
        if (!WalletChoice.TryChoose(Presenting.CriteriaOf(Criteria), wallet, Now, out var chosen, out var missing))
            throw new InvalidOperationException(string.Join(", ", missing));
        var terms = new PresentationTerms($"{request.GetProperty("audience")}", $"{request.GetProperty("nonce")}", Now);
        var shown = WalletChoice.Present(chosen, terms, person.Signer);
        return [.. shown.Select(one => new { one.CredentialId, one.Text })];
    }

    public ValueTask DisposeAsync() => server.DisposeAsync();

    private string Issue(int issuer, string category, Person holder, string claims)
    {
        var order = new CredentialOrder(
            CredentialCategory.Named(category)!, JsonNode.Parse(claims)!.AsObject(), holder.Signer.Key,
            Now.AddDays(-60), Now.AddDays(60), new StatusReference(UriOf(issuer), 7));
        return SdJwtIssuer.TryIssue(order, Issuers[issuer], new RandomSaltSource(), out var credential, out var refusal)
            ? credential
            : throw new InvalidOperationException($"{category}: {string.Join(", ", refusal.Reasons)}");
    }

    private string UriOf(int issuer) => $"{server.Urls.Single()}/{issuer}";

    private string ListOf(int issuer) => StatusListToken.Sign(
        UriOf(issuer), StatusList.Of(2, new int[1024]), Now.AddMinutes(-1), Now.AddDays(1), Issuers[issuer]);

    // Kept fills name the issuers, so their keys are the same in every run.
    private static Ed25519Signer Issuer(byte number) =>
        new(KeyPair.FromSeed([number, .. new byte[KeyPair.SeedBytes - 1]]));
}
