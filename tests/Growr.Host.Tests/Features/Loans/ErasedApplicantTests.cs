using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Identity.Status;
using Growr.Actors.Projects;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.OpenId;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Tests.Features.Loans;

public sealed class ErasedApplicantTests
{
    [Fact]
    public async Task Who_begins_another_record_while_she_applies_gets_no_loan_that_it_does_not_know()
    {
        await using var node = new ReachedNode();
        await node.InitializeAsync();
        var port = FreePort.Find();
        using var registry = new HttpListener { Prefixes = { $"http://localhost:{port}/" } };
        registry.Start();
        var did = $"did:web:localhost%3A{port}";
        using var keys = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var (signer, borrower) = (new Ed25519Signer(keys, $"{did}#1"), await node.MemberAsync("BORROWER", "+254751000001"));
        var criteria = $$"""{ "version": 1, "credentials": [{ "id": "kyc", "categories": ["kyc"], "issuers": ["{{did}}"] }], "rule": { "==": [{ "var": "kyc.aml_clear" }, true] } }""";
        var offer = JsonSerializer.SerializeToNode(ProjectApiTests.Offer("Known elsewhere"))!;
        (offer["eligibilityCriteria"], offer["isPublic"], offer["approvalMode"]) = (criteria, true, "MANUAL");
        var project = LendingHouse.TextOf(await node.Admin.DataAsync(ProjectApiTests.Create, new { id = "elsewhere", offer }), "createProject", "key");
        await ProjectApiTests.OpenAsync(node, project);

        var status = new StatusReference($"http://localhost:{port}/status", 0);
        node.Node.Verifiers.KeepStatusList(status.Uri, StatusListToken.Sign(status.Uri, StatusList.Of(2, new int[8]), node.Clock.GetUtcNow(), node.Clock.GetUtcNow().AddYears(1), signer));

        var applying = ApplyAsync("first");
        var asked = await registry.GetContextAsync();       // for the key of who has signed; the application waits for it
        await borrower.DataAsync("""mutation { eraseRecord(commandId: "erase") }""");
        await borrower.DataAsync("""mutation { createWallet(commandId: "anew") { did } }""");
        var document = new DidDocument(did, [new VerificationMethod(signer.KeyId, signer.Key, null, IsForAssertions: true)]);
        asked.Response.Close(Encoding.UTF8.GetBytes(document.ToJson("http://localhost").ToJsonString()), willBlock: true);
        Assert.Equal("NOT_FOUND", ApiClient.CodeOf(await applying));
        Assert.Contains("DRAFT", (await ApplyAsync("second")).ToString(), StringComparison.Ordinal);

        async Task<JsonElement> ApplyAsync(string id)
        {
            var request = (await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "ask-{{id}}", projectKey: "{{project}}") { id nonce audience } }""")).GetProperty("createPresentationRequest");
            var now = node.Clock.GetUtcNow();
            var order = new CredentialOrder(CredentialCategory.Named("kyc")!, TestWallet.Kyc(), signer.Key, now.AddDays(-1), now.AddYears(1), status);
            Assert.True(SdJwtIssuer.TryIssue(order, signer, new RandomSaltSource(), out var credential, out _));
            Assert.True(EligibilityCriteria.TryParse(criteria, out var wanted, out _));
            Assert.True(WalletChoice.TryChoose(wanted, [credential], now, out var chosen, out _));
            var shown = WalletChoice.Present(chosen, new PresentationTerms(LendingHouse.TextOf(request, "audience"), LendingHouse.TextOf(request, "nonce"), now), new Ed25519Signer(keys));
            return await borrower.AskAsync(LendingHouse.Apply, new
            {
                id,
                application = new { projectKey = project, amount = LendingHouse.Kes("20000"), duration = 6, requestId = LendingHouse.TextOf(request, "id"), presentations = shown.Select(one => new { credentialId = one.CredentialId, text = one.Text }) },
            });
        }
    }
}
