using Growr.Actors.Common;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Jose;
using Growr.Features.Network.Witnessing;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>The issuer of a credential is offline, and its witness has a list from before the application.</summary>
public sealed class OldStatusListTests(LendingHouse issuer)
{
    [Fact]
    public async Task The_payout_waits()
    {
        var (tenant, member) = (new TenantId(issuer.Organization), await issuer.MemberAsync("BORROWER", Phone));
        var did = issuer.Node.Verifiers.SignerOf(tenant).Did();
        await issuer.IssueAsync("kyc", LendingHouse.TextOf(await member.DataAsync("{ me { id } }"), "me", "id"), new
        {
            given_name = "Witnessed",
            family_name = "Offline",
            birthdate = "1988-07-19",
            kyc_level = "STANDARD",
            aml_clear = true,
            checked_at = "2025-09-01",
        });
        var file = (await member.DataAsync($$"""mutation { exportWallet(commandId: "out", {{Passphrase}}) }"""))
            .GetProperty("exportWallet").GetRawText();
        var list = await issuer.Gate.Get<OwnStatusLists>().SignAsync(tenant, did, uri: null);
        await using var lender = new LendingHouse { Clock = new(issuer.Clock.GetUtcNow()) };
        lender.Node.Verifiers.Foreign.Peers = new Witness(list!);
        var loan = (await lender.Node.Lending.Find(
            new TenantId(lender.Organization), new LoanKey(await SignedAsync(lender, did, file))))!;
        var obstacles = lender.Gate.Get<PayoutObstacles>();

        Assert.Equal(Codes.StatusUnavailable, (await obstacles.OfLoanAsync(loan))?.Code);
    }

    private static async Task<string> SignedAsync(LendingHouse lender, string issuerDid, string file)
    {
        var borrower = await lender.MemberAsync("BORROWER", Phone);
        await borrower.DataAsync($$"""
            mutation { importWallet(commandId: "in", file: {{file}}, {{Passphrase}}) { __typename } }
            """);
        await lender.Admin.DataAsync($$"""
            mutation { setTrustedIssuer(commandId: "trust", issuer: { did: "{{issuerDid}}", categories: ["kyc"] })
              { __typename } }
            """);
        var project = await lender.ProjectAsync("Newcomers", criteria: Criteria);
        lender.Clock.Advance(HandedList.Lag + HandedList.FreshFor);
        var application = await lender.KeptApplicationAsync(borrower, project);
        var applied = await borrower.DataAsync(LendingHouse.Apply, new { id = "apply", application });
        var loan = LendingHouse.TextOf(applied, "applyForLoan", "key");
        await lender.SignedAsync(borrower, loan);
        return loan;
    }

    private sealed class Witness(string token) : IStatusPeers
    {
        public Task<IReadOnlyList<string>> AskIssuerAsync(string issuer, string uri) =>
            Task.FromResult<IReadOnlyList<string>>([]);

        public Task<IReadOnlyList<string>> AskWitnessesAsync(string issuer, string uri) =>
            Task.FromResult<IReadOnlyList<string>>([token]);
    }

    private const string Phone = "+254733223001";

    private const string Passphrase = $"passphrase: \"{ApiClient.Password}\"";

    private const string Criteria = """
        { "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"] }],
          "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }
        """;
}
