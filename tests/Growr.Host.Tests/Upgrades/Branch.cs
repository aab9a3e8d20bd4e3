using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Upgrades;

/// <summary>An admin, an agent and borrowers at work in one project.</summary>
internal sealed class Branch
{
    private readonly Dictionary<string, ApiClient> _borrowers = [];
    private ApiClient _operator = null!;
    private ApiClient _admin = null!;
    private ApiClient? _secondAdmin;
    private ApiClient _agent = null!;
    private string _project = "";
    private int _members;

    public string Organization { get; private set; } = "";

    public static async Task<Branch> OpenAsync(
        Uri endpoint, string setupCode, Staffing staffing = Staffing.Sole, string terms = Terms)
    {
        var branch = new Branch();
        await branch.RegisterAsync(new ApiClient(endpoint), setupCode, staffing);
        await branch.OpenProjectAsync(terms);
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

    public Task<JsonElement> TransferAsync(string loan, int amount, string proof) =>
        DoAsync(_admin, "addRepayment", $"loanKey: \"{loan}\", amount: {Kes(amount)}, rail: BANK, proof: \"{proof}\"");

    /// <summary>A new member guarantees the whole loan.</summary>
    public async Task<ApiClient> GuaranteeAsync(string loan)
    {
        var (phone, guarantor) = (NextPhone, await NewBorrowerAsync());
        await DoAsync(_borrowers[loan], "nameGuarantor",
            $"loanKey: \"{loan}\", phone: \"{phone}\", amount: {Kes(20_000)}", "hasPledges");
        var which = $"loanKey: \"{loan}\", number: 1";
        var hash = Only(Only(await guarantor.DataAsync($$"""{ guaranteePaper({{which}}) { hash } }""")));
        await DoAsync(guarantor, "signGuarantee", $"{which}, contractHash: \"{hash}\", {Pin}", "status");
        return guarantor;
    }

    public static async Task WithdrawAndEraseAsync(ApiClient guarantor, string loan)
    {
        await DoAsync(guarantor, "withdrawGuarantee", $"loanKey: \"{loan}\", number: 1", "status");
        await DoAsync(guarantor, "eraseUser", $"secret: \"{ApiClient.Pin}\"", "__typename");
    }

    /// <summary>A cheque is entered, bounces, and costs the fee of the agreement.</summary>
    public async Task BounceAsync(string loan)
    {
        var cheque = await TransferAsync(loan, 3_000, "CHEQUE1");
        await ReverseAsync(cheque, isMistake: false);
        var fee = await DoAsync(_admin, "chargeBounceFee",
            $"key: \"{loan}\", payment: \"{cheque}\", reason: \"No funds\"", "proposal { number }");
        await DoAsync(_admin, "confirmLoanChange", $"key: \"{loan}\", proposal: {Only(fee)}, {Sole}");
    }

    public async Task EnterPayoutAgainAsync(string loan)
    {
        await ReverseAsync(Only(await LoanAsync(loan, "disbursement { paymentKey }")), isMistake: true);
        await HandOverAsync(await OrderPayoutAsync(loan));
    }

    /// <summary>Waits for the operator's backup, approves it, and waits until the organization has gone back.</summary>
    public async Task GoBackAsync()
    {
        var waiting = await Wait.ForAsync(() => AskAsync("id"), id => id is not null);
        await _admin.DataAsync(
            $$"""mutation { approveGoingBack(commandId: "{{Ids.NewRandom()}}", id: "{{waiting}}", {{Sole}}) }""");
        await Wait.ForAsync(() => AskAsync("stage"), stage => stage == "DONE");

        async Task<string?> AskAsync(string part) =>
            (await _operator.AskAsync($$"""{ goingBack(organizationId: "{{Organization}}") { {{part}} } }"""))
                .TryGetProperty("data", out var data) && data.ValueKind == JsonValueKind.Object
            && Only(data) is { ValueKind: JsonValueKind.Object } found
                ? Only(found).GetString()
                : null;
    }

    public async Task<string> OutstandingAsync(string loan) =>
        $"{Only(await LoanAsync(loan, "outstandingAmount { amount }"))}";

    /// <summary>Status and repaid amount of each loan, as the books list them.</summary>
    public async Task<string> LoansAsync()
    {
        var page = await _admin.DataAsync("{ loans { edges { node { status repaidAmount { amount } } } } }");
        return string.Join(", ", Only(Only(page)).EnumerateArray().Select(Only)
            .Select(loan => $"{loan.GetProperty("status")} {Only(loan.GetProperty("repaidAmount"))}")
            .Order(StringComparer.Ordinal));
    }

    private string NextPhone => $"+25471100010{_members}";

    private async Task<JsonElement> LoanAsync(string loan, string part) =>
        Only(Only(await _admin.DataAsync($$"""{ loan(key: "{{loan}}") { {{part}} } }""")));

    private Task<JsonElement> ReverseAsync(JsonElement payment, bool isMistake) => DoAsync(_admin, "reversePayment",
        $"key: \"{payment}\", reason: \"Not so\", enteredWrongly: {JsonSerializer.Serialize(isMistake)}, {Sole}",
        "waitsForSecondPerson");

    private async Task RegisterAsync(ApiClient anybody, string setupCode, Staffing staffing)
    {
        _operator = await anybody.SignedInAsync(
            "registerOperator",
            $"setupCode: \"{setupCode}\", name: \"Olive\", email: \"olive@node.example\", {Password}");
        var zone = NoonZone.Name;
        var policy = staffing == Staffing.Sole ? "approvalPolicy: SOLE" : "";
        var organization = await DoAsync(_operator, "createOrganization", $$"""
            organization: { name: "Ahero", legalName: "Ahero Growers", kind: COOPERATIVE, country: "KE",
              timeZone: "{{zone}}", currency: "KES" {{policy}} }
            """, "id");
        Organization = $"{organization}";
        var type = $"ORIGINATOR_ADMIN, organizationId: \"{organization}\"";
        var admin = await JoinAsync(_operator, type, "email: \"amina@ahero.example\"", Password);
        _admin = (await admin.WithSecondFactorAsync(TimeProvider.System)).Client;
        if (staffing is Staffing.TwoAdmins or Staffing.TwoAccounts)
        {
            var inviter = staffing == Staffing.TwoAdmins ? _operator : _admin;
            var second = await JoinAsync(inviter, type, "email: \"baraka@ahero.example\"", Password);
            _secondAdmin = (await second.WithSecondFactorAsync(TimeProvider.System)).Client;
        }
        _agent = await JoinAsync(_admin, "ORIGINATOR_AGENT", "phone: \"+254711000001\"", Pin);
    }

    private async Task<ApiClient> NewBorrowerAsync()
    {
        var borrower = await JoinAsync(_agent, "BORROWER", $"phone: \"{NextPhone}\"", Pin);
        _members++;
        await DoAsync(_admin, "issueVC", $$"""
            credential: { category: "community-membership",
              borrowerId: "{{Only(Only(await borrower.DataAsync("{ me { id } }")))}}", claims: {
                organization_did: "did:web:ahero.example", role: "MEMBER",
                member_since: "2021-05-20", standing: "GOOD" } }
            """, "id");
        return borrower;
    }

    private async Task OpenProjectAsync(string terms)
    {
        _project = (await DoAsync(_admin, "createProject", $$"""
            offer: { name: "Dairy goats", isPublic: true, startDate: "2020-01-01", endDate: "2099-12-31",
              amount: {{Kes(900_000)}}, eligibilityCriteria: {{JsonSerializer.Serialize(Criteria)}},
              loanMinDuration: 3, loanMaxDuration: 12, loanMinAmount: {{Kes(5_000)}}, loanMaxAmount: {{Kes(50_000)}},
              approvalMode: MANUAL, {{terms}} }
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

    private const string Terms = "loanTerms: { type: DECLINING, interestRate: \"18\" }";
    private const string Sole = $$"""approval: { {{Password}}, reason: "I work alone." }""";
    private const string Password = $"password: \"{ApiClient.Password}\"";
    private const string Pin = $"pin: \"{ApiClient.Pin}\"";

    private const string Criteria = """
        {"version":1,"credentials":[{"id":"mem","categories":["community-membership"]}],
         "rule":{"==":[{"var":"mem.standing"},"GOOD"]}}
        """;
}

/// <summary>Who the admins are. All but the first leave the policy to the release.</summary>
public enum Staffing { Sole, OneAdmin, TwoAdmins, TwoAccounts }
