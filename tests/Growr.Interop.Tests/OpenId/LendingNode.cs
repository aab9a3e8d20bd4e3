using System.Text.Json;
using Growr.Host.Tests.Web.Api;
using Growr.Interop.Tests.Gateway;

namespace Growr.Interop.Tests.OpenId;

/// <summary>The program with an organization, its admin and a project that lends, all made through the API.</summary>
public sealed class LendingNode : IAsyncLifetime
{
    private readonly ServedNode _node = new() { Options = ["--ask-loopback"] };
    private ApiClient _admin = null!;
    private string _project = "";
    private int _commands;

    public Uri Endpoint => _node.Endpoint;

    public async ValueTask InitializeAsync()
    {
        await _node.InitializeAsync();
        _admin = await _node.AdminAsync("ahero");
        _project = (await _admin.DataAsync("mutation($offer: ProjectOfferInput!) { createProject(commandId: \"p\", offer: $offer) { key } }", new { offer = Project })).GetProperty("createProject").GetProperty("key").GetString()!;
        await _admin.DataAsync($$"""
            mutation { addProjectFunding(commandId: "f", key: "{{_project}}", source: { id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
              fundingMinAmount: { amount: "100", currency: "KES" }, fundingMaxAmount: { amount: "100000", currency: "KES" } }) { key }
              activateProject(commandId: "a", key: "{{_project}}") { status } }
            """);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    /// <summary>Another borrower: a person has one wallet of her own, and a wallet one person.</summary>
    internal async Task<ApiClient> BorrowerAsync()
    {
        var phone = $"+2547330{++_commands:D5}";
        var invited = await _admin.DataAsync($$"""mutation { addMember(commandId: "member-{{_commands}}", member: { type: BORROWER, name: "B", phone: "{{phone}}" }) { otp } }""");
        return await new ApiClient(Endpoint).SignedInAsync("registerBorrower", $"""phone: "{phone}", otp: "{invited.GetProperty("addMember").GetProperty("otp").GetString()}", pin: "{ApiClient.Pin}" """);
    }

    /// <summary>Offers a borrower a credential for a wallet of her own.</summary>
    internal async Task<(string Link, string TransactionCode)> OfferAsync(ApiClient borrower, bool isAmlClear = true)
    {
        var borrowerId = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        var credential = new
        {
            category = "kyc", borrowerId,
            claims = new { given_name = "Amina", family_name = "Wanjiru", birthdate = "1990-05-01", kyc_level = "STANDARD", aml_clear = isAmlClear, checked_at = "2026-01-10", address = new { country = "KE" } },
        };
        var offer = (await _admin.DataAsync($"mutation($credential: NewCredentialInput!) {{ offerCredential(commandId: \"offer-{++_commands}\", credential: $credential) {{ link transactionCode }} }}", new { credential })).GetProperty("offerCredential");
        return (offer.GetProperty("link").GetString()!, offer.GetProperty("transactionCode").GetString()!);
    }

    /// <summary>Asks a borrower's wallet what a loan takes.</summary>
    internal async Task<(string RequestId, string Link)> AskWalletAsync(ApiClient borrower)
    {
        var asked = (await borrower.DataAsync($$"""
            mutation { askWallet(commandId: "ask-{{++_commands}}", projectKey: "{{_project}}", loan: { amount: { amount: "30000", currency: "KES" }, duration: 6 }) { requestId link } }
            """)).GetProperty("askWallet");
        return (asked.GetProperty("requestId").GetString()!, asked.GetProperty("link").GetString()!);
    }

    internal static async Task<JsonElement> AnswerAsync(ApiClient borrower, string requestId) =>
        (await borrower.DataAsync($$"""{ walletAnswer(requestId: "{{requestId}}") { isEligible checks { check isOk code reason } } }""")).GetProperty("walletAnswer");

    private static object Project => new
    {
        name = "By wallet", startDate = "2026-01-01", endDate = "2099-12-31", amount = new { amount = "500000", currency = "KES" },
        eligibilityCriteria = """{"version":1,"credentials":[{"id":"kyc","categories":["kyc"],"equals":[{"path":["kyc_level"],"values":["STANDARD","ENHANCED"]}]}],"rule":{"==":[{"var":"kyc.aml_clear"},true]}}""",
        loanMinDuration = 3, loanMaxDuration = 12, loanMinAmount = new { amount = "5000", currency = "KES" }, loanMaxAmount = new { amount = "50000", currency = "KES" },
        approvalMode = "AUTO", loanTerms = new { type = "DECLINING", interestRate = "18" },
    };
}
