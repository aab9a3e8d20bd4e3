using System.Net;
using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;

[assembly: AssemblyFixture(typeof(LendingHouse))]

namespace Growr.Host.Tests.Features.Loans;

/// <summary>A node on which a cooperative lends: two admins, an agent, an investor, a funded project, and borrowers with wallets of their own.</summary>
public sealed class LendingHouse : IAsyncLifetime
{
    // Classes share it in any order, so a test must not leave a state that the node cannot reach, such as a repayment
    // without its payment. The run fails at its end if the journal cannot be read.

    private readonly TestFolder _folder = new();
    private readonly OnDemand _shared;
    private readonly List<Person> _people = [];
    private GrowrNode _node = null!;
    private ApiServer _api = null!;
    private Cast _cast = null!;
    private int _commands;
    private bool _isForAllClasses;

    public LendingHouse() => _shared = new OnDemand(StartAsync);

    internal DemoClock Clock { get; init; } = new(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
    internal ApiClient Public { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Operator { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Admin { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient SecondAdmin { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Agent { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Investor { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Stranger { get { _shared.Wait(); return field; } private set; } = null!;
    internal string Organization { get { _shared.Wait(); return field; } private set; } = null!;
    internal string Project { get { _shared.Wait(); return field; } private set; } = null!;
    internal GrowrNode Node { get { _shared.Wait(); return _node; } }
    internal Gate Gate { get { _shared.Wait(); return _api.Gate; } }
    internal ApiMetrics Metrics { get { _shared.Wait(); return _api.Gate.Get<ApiMetrics>(); } }
    internal string DataFolder => Node.Settings.DataFolder;
    internal TestLog Log { get; } = new();

    /// <summary>A PostgreSQL for events and accounts; null for files.</summary>
    internal string? Database { get; init; }

    /// <summary>Where text messages go; null for a node that sends none, which shows codes to whoever invites.</summary>
    internal TextInbox? Inbox { get; init; }

    /// <summary>Where mails go; null as above.</summary>
    internal MailInbox? Mail { get; init; }

    /// <summary>Changes the settings of its node.</summary>
    internal Func<NodeSettings, NodeSettings> Changed { get; init; } = usual => usual;

    public ValueTask InitializeAsync()
    {
        _isForAllClasses = TestContext.Current.PipelineStage == TestPipelineStage.TestAssemblyExecution;
        return ValueTask.CompletedTask;
    }

    private async Task StartAsync()
    {
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        _node = await OwnNode.StartAsync(Changed(new NodeSettings { DataFolder = Path.Combine(_folder.Path, "data"), Http = at, Clock = Clock, Log = Log, Database = Database }.With(new DeliverySettings(Mail?.Settings, Inbox is null ? null : new SmsSettings(Inbox.Url, null)))));
        _api = await ApiServer.StartAsync(_node, at, await MemberHttp.OfAsync(_node));
        if (_api.MemberAddress is { } door) _node.Homes!.TakeRequestsAt(door);
        Public = new ApiClient(_api.Endpoint);
        Operator = await Public.SignedInAsync("registerOperator", $"""setupCode: "{_api.SetupCode}", name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """);
        (Organization, Admin) = await OrganizationAsync("Kisumu", policy: "STRICT");
        (_, Stranger) = await OrganizationAsync("Nakuru");
        SecondAdmin = await ColleagueAsync(Admin, "second@kisumu.example");
        Agent = await MemberAsync("ORIGINATOR_AGENT", "+254730000001");
        await ConfirmAsync(SecondAdmin, Agent);
        Investor = await MemberAsync("INVESTOR", "investor@funds.example");
        _cast = new Cast(_node.Verifiers.SignerOf(new TenantId(Organization)), Clock.GetUtcNow());
        Trust(_cast.Cooperative, "community-membership", IssuerLevel.Self);
        Project = await ProjectAsync("Dairy goats", funds: "1000000");      // for all tests that are paid out from it
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var person in _people) person.Dispose();
        using var folder = _folder;
        if (!_shared.IsStarted) return;
        _shared.Wait();
        try
        {
            // A test that leaves a state which no request can make would break only the tests that happen to follow it.
            if (_isForAllClasses) Assert.NotEmpty(await JournalAsync());
        }
        finally
        {
            _cast.Dispose();
            await _api.DisposeAsync();
            await _node.DisposeAsync();
        }
    }

    /// <summary>An admin invites a colleague, and the operator confirms them. Their organization is then STRICT.</summary>
    internal async Task<ApiClient> ColleagueAsync(ApiClient admin, string email, string name = "Some One")
    {
        var colleague = await MemberAsync("ORIGINATOR_ADMIN", email, name, admin);
        await ConfirmAsync(Operator, colleague);
        return colleague;
    }

    /// <summary>From now on an admin or agent counts as a separate person.</summary>
    internal async Task ConfirmAsync(ApiClient by, ApiClient staff)
    {
        var me = (await staff.DataAsync("{ me { id version } }")).GetProperty("me");
        await by.DataAsync($$"""
            mutation { confirmAdmin(commandId: "{{NewCommand()}}", userId: "{{TextOf(me, "id")}}",
              expectedVersion: {{me.GetProperty("version")}}) { id } }
            """);
    }

    private ValueTask<List<Posting>> JournalAsync() => Gate.Get<Ledger>()
        .ReadAsync(Node.FindOrganization(new TenantId(Organization))!, default, DateOnly.MaxValue, default)
        .ToListAsync();

    /// <summary>Repays all that is owed, on any day that the loan has reached.</summary>
    /// <returns>The key of the payment.</returns>
    internal async Task<string> PaidOffAsync(string key, DateOnly on)
    {
        var (tenant, payment) = (new TenantId(Organization), NewCommand());
        var loan = (await Node.Lending.Find(tenant, new LoanKey(key)))!;
        Assert.Null((await Node.Payments.Send(new PaymentCommands.AddRepayment(
            PaymentGateway.IdOf(tenant, new(payment)), new(payment), ActorId.System, loan.Key, loan.ProjectKey,
            PaymentRail.Bank, loan.OutstandingAmount, on, payment)) as Replies.Refused)?.Refusal);
        return payment;
    }

    /// <summary>Ends the node, and starts it again at the same address.</summary>
    /// <param name="meanwhile">Runs when the entities are back, before the workers and the API are.</param>
    internal async Task RestartAsync(Func<Task> meanwhile)
    {
        var at = new IPEndPoint(IPAddress.Loopback, Public.Endpoint.Port);
        await _api.DisposeAsync();
        await _node.DisposeAsync();
        _node = await OwnNode.StartAsync(_node.Settings, _node.Features);
        _cast.Dispose();
        _cast = new Cast(_node.Verifiers.SignerOf(new TenantId(Organization)), Clock.GetUtcNow());
        Trust(_cast.Cooperative, "community-membership", IssuerLevel.Self);
        await meanwhile();
        _api = await ApiServer.StartAsync(_node, at);
    }

    internal string NewCommand() => $"c-{Interlocked.Increment(ref _commands)}";

    /// <summary>Closes the days of a month; what the public may know of it is then in the public books.</summary>
    internal async Task NextMonthAsync()
    {
        Clock.GoTo(Clock.Today.AddMonths(1));
        var days = new EndOfDay(Node, new TenantId(Organization));
        await days.CloseAsync(Clock.Today.AddDays(-1));
        Assert.Empty(days.Late);
    }

    /// <summary>Issuers of whom the cooperative knows nothing but which of their credentials still hold.</summary>
    internal Cast NewCast()
    {
        var cast = new Cast(Node.Verifiers.SignerOf(new TenantId(Organization)), Clock.GetUtcNow());
        Node.Verifiers.KeepStatusList(cast.Registry.StatusUri, cast.Registry.StatusToken(Clock.GetUtcNow()));
        return cast;
    }

    /// <summary>A borrower who has registered, with a wallet that meets the criteria of projects here.</summary>
    internal async Task<(ApiClient Client, Person Person)> BorrowerAsync(
        string phone, string standing = "GOOD", string name = "Some One", string? provenName = null)
    {
        _shared.Wait();
        // People with one birth date who share all but one part of a name would apply one at a time.
        var person = _cast.Member(provenName ?? $"Someone{phone}", Clock.GetUtcNow(), standing);
        _people.Add(person);
        return (await MemberAsync("BORROWER", phone, name), person);
    }

    /// <summary>A borrower who has registered, and whose credentials the node keeps; they meet the criteria of projects here.</summary>
    internal async Task<ApiClient> KeptBorrowerAsync(string phone, string name)
    {
        var client = await MemberAsync("BORROWER", phone);
        var id = TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
        await IssueAsync("kyc", id, new { given_name = name, family_name = "Demo", birthdate = "1990-04-02", kyc_level = "STANDARD", aml_clear = true, checked_at = "2025-09-01" });
        await IssueAsync("community-membership", id, new { organization_did = "did:web:coop.example.org", role = "MEMBER", member_since = "2021-05-20", standing = "GOOD" });
        await IssueAsync("financial-data", id, new
        {
            provider_type = "MOBILE_MONEY", period_start = "2025-09-01", period_end = "2025-11-30", currency = "KES", avg_monthly_inflow = "40000.00", avg_monthly_outflow = "8000.00", transactions_count = 214,
        });
        return client;
    }

    /// <returns>The issuer's id of the credential.</returns>
    internal async Task<string> IssueAsync(string category, string borrowerId, object claims) => TextOf(
        await Admin.DataAsync("mutation($id: ID!, $credential: NewCredentialInput!) { issueVC(commandId: $id, credential: $credential) { id } }", new { id = NewCommand(), credential = new { category, borrowerId, claims } }), "issueVC", "id");

    /// <summary>Somebody who has registered; borrowers are the agent's unless somebody else invites them.</summary>
    internal async Task<ApiClient> MemberAsync(string type, string contact, string name = "Some One", ApiClient? by = null)
    {
        var (_, otp) = await InviteAsync(by ?? (type == "BORROWER" ? Agent : Admin), type, contact, null, name);
        var way = type switch { "BORROWER" => "registerBorrower", "INVESTOR" => "registerInvestor", _ => "registerOriginator" };
        return await Public.SignedInAsync(way, contact.StartsWith('+')
            ? $"""phone: "{contact}", otp: "{otp}", pin: "{ApiClient.Pin}" """
            : $"""email: "{contact}", otp: "{otp}", password: "{ApiClient.Password}" """);
    }

    /// <summary>An activated project with capital of the cooperative's own.</summary>
    internal async Task<string> ProjectAsync(string name, string approvalMode = "MANUAL", string funds = "200000", string periodUnit = "MONTH", string? criteria = null, ApiClient? by = null, params string[] disbursementTargets)
    {
        var key = await DraftAsync(name, approvalMode, periodUnit, criteria, by, disbursementTargets);
        await (by ?? Admin).DataAsync($$"""mutation { activateProject(commandId: "{{NewCommand()}}", key: "{{key}}") { status } }""");
        await FundAsync(key, funds, by: by);
        return key;
    }

    /// <summary>A project with a way to capital that is not activated yet.</summary>
    internal async Task<string> DraftAsync(string name, string approvalMode = "MANUAL", string periodUnit = "MONTH", string? criteria = null, ApiClient? by = null, params string[] disbursementTargets)
    {
        var key = (await (by ?? Admin).DataAsync("mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }", new { id = NewCommand(), offer = Offer(name, approvalMode, periodUnit, criteria ?? Cast.Criteria, disbursementTargets is [] ? ["BORROWER"] : disbursementTargets) }))
            .GetProperty("createProject").GetProperty("key").GetString()!;
        await (by ?? Admin).DataAsync("mutation($id: ID!, $key: ID!, $source: FundingSourceInput!) { addProjectFunding(commandId: $id, key: $key, source: $source) { key } }", new
        {
            id = NewCommand(), key,
            source = new { id = "own", type = "BANK", networkName = "BANK", tokenName = "KES", tranche = "JUNIOR", fundingMinAmount = Kes("100"), fundingMaxAmount = Kes("2000000") },
        });
        return key;
    }

    /// <summary>Money comes in and counts, from an investor or from the cooperative itself.</summary>
    internal async Task FundAsync(string project, string amount, string? investor = null, ApiClient? by = null)
    {
        var funded = (await (by ?? Admin).DataAsync("mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { status receipt } }", new
        {
            id = NewCommand(), key = project, funding = new { sourceId = "own", amount = Kes(amount), proof = NewCommand(), investorRef = investor, valueDate = "2026-01-12" },
        })).GetProperty("fund");
        Assert.Equal("CONFIRMED", funded.GetProperty("status").GetString());
        Assert.NotNull(funded.GetProperty("receipt").GetString());
    }

    /// <summary>What a wallet answers to a new request, ready to be sent.</summary>
    internal async Task<object> ApplicationAsync(ApiClient borrower, Person person, string project, string amount = "20000", int duration = 6, string? criteriaJson = null)
    {
        var request = (await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{NewCommand()}}", projectKey: "{{project}}") { id nonce audience } }""")).GetProperty("createPresentationRequest");
        Assert.True(EligibilityCriteria.TryParse(criteriaJson ?? Cast.Criteria, out var criteria, out _));
        WalletChoice.TryChoose(criteria, person.Wallet, Clock.GetUtcNow(), out var chosen, out _);
        var terms = new PresentationTerms(request.GetProperty("audience").GetString()!, request.GetProperty("nonce").GetString()!, Clock.GetUtcNow());
        return new
        {
            projectKey = project, amount = Kes(amount), duration, requestId = request.GetProperty("id").GetString(),
            presentations = WalletChoice.Present(chosen, terms, person.Signer).Select(shown => new { credentialId = shown.CredentialId, text = shown.Text }).ToArray(),
        };
    }

    /// <summary>The same with what the node keeps of the borrower.</summary>
    internal async Task<object> KeptApplicationAsync(ApiClient borrower, string project)
    {
        var requestId = TextOf(await borrower.DataAsync($$"""mutation { createPresentationRequest(commandId: "{{NewCommand()}}", projectKey: "{{project}}") { id } }"""), "createPresentationRequest", "id");
        var shown = await borrower.DataAsync($$"""mutation { createVCPresentation(commandId: "{{NewCommand()}}", requestId: "{{requestId}}") { presentations { credentialId text } } }""");
        return new { projectKey = project, amount = Kes("20000"), duration = 6, requestId, presentations = shown.GetProperty("createVCPresentation").GetProperty("presentations") };
    }

    internal const string Apply = "mutation($id: ID!, $application: LoanFormInput!) { applyForLoan(commandId: $id, application: $application) { key status loanRef userDid payoutAmount { amount } } }";

    /// <summary>A loan that waits as DRAFT.</summary>
    internal async Task<string> AppliedAsync(ApiClient borrower, Person person, string amount = "20000") =>
        (await borrower.DataAsync(Apply, new { id = NewCommand(), application = await ApplicationAsync(borrower, person, Project, amount) })).GetProperty("applyForLoan").GetProperty("key").GetString()!;

    /// <summary>Approved by an admin and signed by the borrower.</summary>
    internal async Task SignedAsync(ApiClient borrower, string loan)
    {
        await Admin.DataAsync($$"""mutation { approveLoan(commandId: "{{NewCommand()}}", key: "{{loan}}") { status } }""");
        await AgreedAsync(borrower, loan);
    }

    /// <summary>Signed by the borrower.</summary>
    internal async Task AgreedAsync(ApiClient borrower, string loan)
    {
        var hash = (await borrower.DataAsync($$"""{ loanAgreement(key: "{{loan}}") { hash } }""")).GetProperty("loanAgreement").GetProperty("hash").GetString();
        await borrower.DataAsync($$"""mutation { signLoan(commandId: "{{NewCommand()}}", key: "{{loan}}", contractHash: "{{hash}}", pin: "{{ApiClient.Pin}}") { status } }""");
    }

    /// <summary>Paid out in cash against the borrower's code.</summary>
    /// <returns>The key of the payout.</returns>
    internal async Task<string> PaidOutAsync(ApiClient borrower, string loan)
    {
        await SignedAsync(borrower, loan);
        var payment = (await Admin.DataAsync($$"""mutation { addDisbursement(commandId: "{{NewCommand()}}", loanKey: "{{loan}}") { key } }""")).GetProperty("addDisbursement").GetProperty("key").GetString()!;
        await Agent.DataAsync($$"""mutation { confirmDisbursement(commandId: "{{NewCommand()}}", key: "{{payment}}", code: "{{await CodeAsync(borrower, payment)}}") { status } }""");
        return payment;
    }

    /// <summary>The code the borrower alone sees.</summary>
    internal static async Task<string> CodeAsync(ApiClient borrower, string key) =>
        (await borrower.DataAsync("{ myCodes { key code } }")).GetProperty("myCodes").EnumerateArray().Single(code => code.GetProperty("key").GetString() == key).GetProperty("code").GetString()!;

    internal static object Kes(string amount) => new { amount, currency = "KES" };

    internal static string TextOf(JsonElement answer, params string[] path) => path.Aggregate(answer, (at, name) => at.GetProperty(name)).GetString()!;

    /// <summary>By default its admin decides alone, until a second one is confirmed.</summary>
    internal async Task<(string Id, ApiClient Admin)> OrganizationAsync(
        string name, bool isSandbox = false, string policy = "SOLE")
    {
        var made = await Operator.DataAsync($$"""
            mutation { createOrganization(commandId: "make-{{name}}", organization: {
              name: "{{name}}", legalName: "{{name}} Cooperative", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES",
              approvalPolicy: {{policy}}{{(isSandbox ? ", isSandbox: true" : "")}} }) { id } }
            """);
        var id = TextOf(made, "createOrganization", "id");
        var email = $"admin@{name.ToLowerInvariant()}.example";
        var (_, otp) = await InviteAsync(Operator, "ORIGINATOR_ADMIN", email, id, "Some Admin");
        return (id, await Public.SignedInAsync("registerOriginator", $"""email: "{email}", otp: "{otp}", password: "{ApiClient.Password}" """));
    }

    private async Task<(string Id, string Otp)> InviteAsync(ApiClient by, string type, string contact, string? organization, string name)
    {
        var (kind, place) = (contact.StartsWith('+') ? "phone" : "email", organization is null ? "" : $"organizationId: \"{organization}\", ");
        var invited = (await by.DataAsync($$"""mutation { addMember(commandId: "{{NewCommand()}}", member: { type: {{type}}, {{place}}name: "{{name}}", {{kind}}: "{{contact}}" }) { otp user { id } } }""")).GetProperty("addMember");
        return (TextOf(invited, "user", "id"), Inbox is not null && contact.StartsWith('+') ? await Inbox.CodeAsync(contact) : Mail is not null && !contact.StartsWith('+') ? await MailedCodeAsync(Mail, isNews: type == "ORIGINATOR_ADMIN" && by != Operator) : TextOf(invited, "otp"));
    }

    /// <summary>The first admin hears of the second, before or after the code arrives.</summary>
    private static async Task<string> MailedCodeAsync(MailInbox mail, bool isNews) =>
        isNews ? (await mail.NextAsync() + await mail.NextAsync()).Split("the code ")[1][..6] : await mail.CodeAsync();

    private void Trust(DemoIssuer cooperative, string category, IssuerLevel level)
    {
        TrustedIssuer Of(DemoIssuer issuer, string what, IssuerLevel how) => new(issuer.Did, [what], how, Clock.GetUtcNow().AddYears(-5), ValidUntil: null, Projects: []);
        _node.Verifiers.Trust(new TenantId(Organization), Of(cooperative, category, level), Of(_cast.Registry, "kyc", IssuerLevel.Local), Of(_cast.MobileMoney, "financial-data", IssuerLevel.Local));
        foreach (var issuer in (DemoIssuer[])[cooperative, _cast.Registry, _cast.MobileMoney])
            _node.Verifiers.KeepStatusList(issuer.StatusUri, issuer.StatusToken(Clock.GetUtcNow().AddYears(-1)));
    }

    internal static object Offer(string name, string approvalMode, string periodUnit, string criteria, string[] disbursementTargets) => new
    {
        name, startDate = "2026-01-01", endDate = "2099-12-31", amount = Kes("5000000"), isPublic = true, eligibilityCriteria = criteria,
        loanMinDuration = 3, loanMaxDuration = 12, loanMinAmount = Kes("5000"), loanMaxAmount = Kes("50000"), approvalMode, disbursementTargets,
        decisionDays = (int?)null,
        loanTerms = new { type = "DECLINING", interestRate = "18", cashBackRate = "1", periodUnit },
    };
}
