using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Upgrades;

/// <summary>An admin, an agent and borrowers at work in one project.</summary>
internal sealed class Branch
{
    private readonly Dictionary<string, ApiClient> _borrowers = [];
    private ApiClient _admin = null!;
    private ApiClient? _secondAdmin;
    private ApiClient _agent = null!;
    private string _project = "";

    public static async Task<Branch> OpenAsync(Uri endpoint, string setupCode, Staffing staffing = Staffing.Sole)
    {
        var branch = new Branch();
        await branch.RegisterAsync(new ApiClient(endpoint), setupCode, staffing);
        await branch.OpenProjectAsync();
        return branch;
    }

    /// <summary>All come back after a restart.</summary>
    public async Task ReturnAsync(Uri endpoint)
    {
        Task<ApiClient> RenewAsync(ApiClient person) =>
            new ApiClient(endpoint).SignedInAsync("refreshToken", $"refreshToken: \"{person.Refresh}\"");
        (_admin, _agent) = (await RenewAsync(_admin), await RenewAsync(_agent));
        if (_secondAdmin is not null)
            _secondAdmin = await RenewAsync(_secondAdmin);
        foreach (var (loan, borrower) in _borrowers.ToList())
            _borrowers[loan] = await RenewAsync(borrower);
    }

    public Task FundAsync(string proof) => _admin.DataAsync(Funding(proof));

    public async Task RefusesProofAsync(string proof) =>
        Assert.Equal(Codes.Duplicate, await _admin.CodeAsync(Funding(proof)));

    /// <summary>A new borrower applies.</summary>
    /// <returns>The key of the loan.</returns>
    public async Task<string> ApplyAsync()
    {
        var borrower = await NewBorrowerAsync();
        var request = await DoAsync(borrower, "createPresentationRequest", $"projectKey: \"{_project}\"", "id");
        var shown = (await DoAsync(
            borrower, "createVCPresentation", $"requestId: \"{request}\"", "presentations { text }"))[0];
        var loan = (await DoAsync(borrower, "applyForLoan", $$"""
            application: { projectKey: "{{_project}}", amount: {{Kes(20_000)}}, duration: 6, requestId: "{{request}}",
              presentations: [{ credentialId: "mem", text: "{{shown.GetProperty("text")}}" }] }
            """)).GetString()!;
        _borrowers[loan] = borrower;
        return loan;
    }

    public async Task ApproveAndSignAsync(string loan)
    {
        await DoAsync(_admin, "approveLoan", $"key: \"{loan}\"");
        var borrower = _borrowers[loan];
        var hash = Only(Only(await borrower.DataAsync($$"""{ loanAgreement(key: "{{loan}}") { hash } }""")));
        await DoAsync(borrower, "signLoan", $"key: \"{loan}\", contractHash: \"{hash}\", {Pin}");
    }

    /// <returns>What <see cref="HandOverAsync"/> needs.</returns>
    public async Task<string> OrderPayoutAsync(string loan) =>
        await WithCodeAsync(_borrowers[loan], await DoAsync(_admin, "addDisbursement", $"loanKey: \"{loan}\""));

    public Task HandOverAsync(string order) => DoAsync(_agent, "confirmDisbursement", order);

    /// <returns>The code of the refusal; null if the cash was handed over.</returns>
    public async Task<string?> TryHandOverAsync(string order, bool bySecondAdmin) =>
        await RefusalAsync(bySecondAdmin ? _secondAdmin! : _agent, Mutation("confirmDisbursement", order, "key"));

    /// <returns>The code of the refusal; null if the policy is SOLE now.</returns>
    public async Task<string?> TryChooseSoleAsync(string password = ApiClient.Password) => await RefusalAsync(_admin,
        Mutation("chooseSolePolicy", $$"""approval: { password: "{{password}}", reason: "I work alone." }""", "id"));

    public async Task<string> PolicyAsync() =>
        $"{Only(await _admin.DataAsync("{ myOrganizations { approvalPolicy mayChooseSole } }"))[0]}";

    public async Task RepayAsync(string loan, int amount)
    {
        var payment = await DoAsync(_agent, "requestPaymentCode", $"loanKey: \"{loan}\", amount: {Kes(amount)}");
        await DoAsync(_agent, "confirmRepayment", await WithCodeAsync(_borrowers[loan], payment));
    }

    public Task TransferAsync(string loan, int amount, string proof) =>
        DoAsync(_admin, "addRepayment", $"loanKey: \"{loan}\", amount: {Kes(amount)}, rail: BANK, proof: \"{proof}\"");

    /// <summary>Status and repaid amount of each loan, as the books list them.</summary>
    public async Task<string> LoansAsync()
    {
        var page = await _admin.DataAsync("{ loans { edges { node { status repaidAmount { amount } } } } }");
        return string.Join(", ", Only(Only(page)).EnumerateArray().Select(Only)
            .Select(loan => $"{loan.GetProperty("status")} {Only(loan.GetProperty("repaidAmount"))}")
            .Order(StringComparer.Ordinal));
    }

    private async Task RegisterAsync(ApiClient anybody, string setupCode, Staffing staffing)
    {
        var @operator = await anybody.SignedInAsync(
            "registerOperator",
            $"setupCode: \"{setupCode}\", name: \"Olive\", email: \"olive@node.example\", {Password}");
        var zone = NoonZone.Name;
        var policy = staffing == Staffing.Sole ? "approvalPolicy: SOLE" : "";
        var organization = await DoAsync(@operator, "createOrganization", $$"""
            organization: { name: "Ahero", legalName: "Ahero Growers", kind: COOPERATIVE, country: "KE",
              timeZone: "{{zone}}", currency: "KES" {{policy}} }
            """, "id");
        var type = $"ORIGINATOR_ADMIN, organizationId: \"{organization}\"";
        var admin = await JoinAsync(@operator, type, "email: \"amina@ahero.example\"", Password);
        _admin = (await admin.WithSecondFactorAsync(TimeProvider.System)).Client;
        if (staffing is Staffing.TwoAdmins or Staffing.TwoAccounts)
        {
            var inviter = staffing == Staffing.TwoAdmins ? @operator : _admin;
            var second = await JoinAsync(inviter, type, "email: \"baraka@ahero.example\"", Password);
            _secondAdmin = (await second.WithSecondFactorAsync(TimeProvider.System)).Client;
        }
        _agent = await JoinAsync(_admin, "ORIGINATOR_AGENT", "phone: \"+254711000001\"", Pin);
    }

    private async Task<ApiClient> NewBorrowerAsync()
    {
        var borrower = await JoinAsync(_agent, "BORROWER", $"phone: \"+25471100010{_borrowers.Count}\"", Pin);
        await DoAsync(_admin, "issueVC", $$"""
            credential: { category: "community-membership",
              borrowerId: "{{Only(Only(await borrower.DataAsync("{ me { id } }")))}}", claims: {
                organization_did: "did:web:ahero.example", role: "MEMBER",
                member_since: "2021-05-20", standing: "GOOD" } }
            """, "id");
        return borrower;
    }

    private async Task OpenProjectAsync()
    {
        _project = (await DoAsync(_admin, "createProject", $$"""
            offer: { name: "Dairy goats", isPublic: true, startDate: "2020-01-01", endDate: "2099-12-31",
              amount: {{Kes(900_000)}}, eligibilityCriteria: {{JsonSerializer.Serialize(Criteria)}},
              loanMinDuration: 3, loanMaxDuration: 12, loanMinAmount: {{Kes(5_000)}}, loanMaxAmount: {{Kes(50_000)}},
              approvalMode: MANUAL, loanTerms: { type: DECLINING, interestRate: "18" } }
            """)).GetString()!;
        await DoAsync(_admin, "addProjectFunding", $$"""
            key: "{{_project}}", source: { id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
              fundingMinAmount: {{Kes(1_000)}}, fundingMaxAmount: {{Kes(900_000)}} }
            """);
        await DoAsync(_admin, "activateProject", $"key: \"{_project}\"");
    }

    private static async Task<ApiClient> JoinAsync(ApiClient inviter, string type, string contact, string secret)
    {
        var otp = await DoAsync(
            inviter, "addMember", $"member: {{ type: {type}, name: \"Some One\", {contact} }}", "otp");
        return await inviter.With(null).SignedInAsync(
            type == "BORROWER" ? "registerBorrower" : "registerOriginator", $"{contact}, otp: \"{otp}\", {secret}");
    }

    private static async Task<string> WithCodeAsync(ApiClient borrower, JsonElement payment) =>
        $"key: \"{payment}\", code: \"{Only(Only(await borrower.DataAsync("{ myCodes { code } }"))[0])}\"";

    private string Funding(string proof) => Mutation("fund", $$"""
        projectKey: "{{_project}}",
        funding: { sourceId: "own", amount: {{Kes(100_000)}}, proof: "{{proof}}", valueDate: "2026-01-12" }
        """, "status");

    private static async Task<JsonElement> DoAsync(
        ApiClient person, string field, string arguments, string part = "key") =>
        Only(Only(await person.DataAsync(Mutation(field, arguments, part))));

    private static async Task<string?> RefusalAsync(ApiClient person, string mutation) =>
        await person.AskAsync(mutation) is var answer && answer.TryGetProperty("errors", out _)
            ? ApiClient.CodeOf(answer)
            : null;

    private static string Mutation(string field, string arguments, string part) =>
        $$"""mutation { {{field}}(commandId: "{{Ids.NewRandom()}}", {{arguments}}) { {{part}} } }""";

    private static JsonElement Only(JsonElement answer) => answer.EnumerateObject().Single().Value;

    private static string Kes(int amount) => $$"""{ amount: "{{amount}}", currency: "KES" }""";

    private const string Password = $"password: \"{ApiClient.Password}\"";
    private const string Pin = $"pin: \"{ApiClient.Pin}\"";

    private const string Criteria = """
        {"version":1,"credentials":[{"id":"mem","categories":["community-membership"]}],
         "rule":{"==":[{"var":"mem.standing"},"GOOD"]}}
        """;
}

/// <summary>Who the admins are. All but the first leave the policy to the release.</summary>
public enum Staffing { Sole, OneAdmin, TwoAdmins, TwoAccounts }
