using System.Text.Json;
using System.Text.Json.Nodes;
using GraphQL.Types;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Live;
using Growr.Host.Tests.Features.Loans;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Made from the schema, so that a field that is new is covered without a word here.</summary>
[Slow]
public sealed class ForeignIdTests
{
    private const string Unknown = "00000000-0000-4000-8000-000000000000";

    /// <summary>What takes more than ids to say anything, a wallet, an operator or ids of two kinds, or leaves nothing for others to reach.</summary>
    private static readonly string[] ReachedElsewhere = ["walletAnswer", "suspendOrganization", "resumeOrganization", "members", "eraseUser", "projectSummaries", "cashDeposits", "payments",
        "setOrganizationQuota", "deleteOrganization", "organizationDeletion", "setOrganizationNames",
        "organizationNames",
        "confirmReturn", "depositCash", "setTrustedIssuer", "createPairwiseDid", "requestInvitation",
        "deleteWebhook", "publicFigures", "publicLoans", "sendAgain", "answerHelpRequest",
        "payout", "settlePayout", "dismissPayout", "assignArrival", "checkArrival", "dismissArrival", "returnArrival",
        "dismissPrompt", "confirmAdmin", "declareOperator", "confirmMonthClosing", "rejectMonthClosing",
        "reversalRequests", "timeline", "round", "assignBorrowers", "borrowerDebts", "publicContact",
        // These need a wallet, and are asked in ForeignWalletTests.
        "confirmRail", "rejectRail", "orderRefund", "raiseFee", "renewPayout", "submitSigned", "sendPayouts",
        // These are asked in CashBookTests.
        "cashEntries", "reverseCashEntry", "confirmCashEntry", "rejectCashEntry",
        // These are asked in HeldMoneyTests.
        "heldMoney", "moveToLoan",
        // These are asked in SheetBookingTests.
        "sheet", "groups", "sheets", "approveSheet", "cancelSheet", "correctSheet", "openSheet", "saveGroup",
        "submitSheet", "moveMeeting", "confirmDeposit", "receiveCash",
        // It finds a project as the query of projects does, and is null without terms.
        "seniorTerms",
        // It takes two IDs, and is asked in ProjectPageTests.
        "fundingEntryAuthor",
        // These only keep keys of the caller's own account, and need the present password.
        "changeSecret", "setPassword",
        // A senior source needs a rate, which the samples leave out.
        "addProjectFunding",
        // It is asked in WalletMoveTests.
        "confirmCredentialStored",
        // It is asked in ListTests.
        "cashBoxLines",
        // These are asked in LenderPictureTests.
        "lenderPictures", "removeLenderPicture",
        // These are asked in JoinRequestTests.
        "askToJoin", "askToInvest", "admitApplicant", "admitInvestor", "declineApplicant",
        // These need a signed contract, and are asked in LocalLedgerTests.
        "notePayment", "confirmRefundReceived", "disputeEntry", "investorNotes",
        // These are asked in FundTests and NewAccountTests.
        "handOverInvestments", "changeRemoteDetails", "rejectRemoteProposal", "changeDetails", "confirmInvestorAccount",
        "declineInvestorAccount",
        // These are asked in InboxProposalTests.
        "confirmProposal", "rejectProposal",
        // These are asked in CashHolderTests.
        "reassignSheet", "answerHandover", "proposeManualEntry",
        // These are asked in AutomaticCopyTests.
        "resolveBackupAlert", "backups", "backUpNow", "moveOrganization",
        // These are asked in PledgeTests.
        "askForPledges", "pledges", "pledgePaper", "confirmPledge", "endPledge",
        // These are asked in RepaymentListPageTests and WholeListTests.
        "deductions", "pauseGroup",
        // It is asked in BranchTests.
        "assignBranch",
        // It is asked in CommitteeTests.
        "setCreditCommittee",
        // These need a guarantee or a backup that waits, so the loan's and the organization's IDs alone lead nowhere.
        "guaranteePaper", "signGuarantee", "withdrawGuarantee", "endGuaranteeClaim", "noteGuarantorTold",
        "approveGoingBack", "cancelGoingBack",
        // It is asked in RemoteTermsTests.
        "waiveRemoteBreach",
        // Its code is the only way to it.
        "payLink",
        // These need a network, and are asked in its tests.
        "networkProjects", "remoteIntent", "remoteContract", "remoteStatements", "remoteLoans", "remoteBook",
        "remoteKeyBackup",
        "requestRemoteInvitation", "acceptRemoteInvitation", "signRemoteContract", "leaveRemoteIntent",
        "noteRemotePayment", "confirmRemoteRefund", "disputeRemoteEntry", "valueRemoteInvestment",
        "announceRemoteFunding", "remoteContractCheck"];

    [Fact]
    public async Task Every_field_answers_an_id_of_another_organization_as_one_that_does_not_exist()
    {
        await using var inbox = await WebhookInbox.OpenAsync();
        await using var house = new LendingHouse { Changed = usual => usual with { AsksLoopback = true } };
        await house.InitializeAsync();
        var (schema, checks) = (new GrowrSchema(Composition.Features), 0);
        schema.Initialize();
        var (ids, borrower, spare) = await IdsAsync(house, inbox.Url);
        var (strangers, before) = (await StrangersAsync(house), await StateAsync(house, ids));
        // By themselves, and beside what is the strangers' own: a project that takes capital, and a borrower.
        (string Name, string Id)[] beside = [default, ("projectKey", await house.ProjectAsync("Camels", by: house.Stranger)), ("borrowerId", await IdAsync(strangers[2]))];
        foreach (var (kind, field) in FieldsOf(schema))
            foreach (var own in beside.Where(own => own == default || (SchemaCall.IdsOf(field).Contains(own.Name) && SchemaCall.IdsOf(field).Any(name => name != own.Name))))
                foreach (var stranger in strangers)
                {
                    var nothing = Told(await AskAsync(stranger, kind, field, Unknown, house.NewCommand(), own), Unknown);
                    foreach (var (what, id) in ids)
                    {
                        Assert.Equal((field.Name, what, own.Name, nothing), (field.Name, what, own.Name, Told(await AskAsync(stranger, kind, field, id, house.NewCommand(), own), id)));
                        checks++;
                    }
                }
        Assert.Equal(before, await StateAsync(house, ids));
        TestContext.Current.TestOutputHelper!.WriteLine($"interop: ids of other organizations: {FieldsOf(schema).Count()} fields asked {checks} times, none tells of them");
        Assert.True(checks > 1_000);

        // The same calls by those whose ids they are do get somewhere: the strangers were not refused for something else.
        var unreached = new List<string>();
        foreach (var (kind, field) in FieldsOf(schema).Where(one => !ReachedElsewhere.Contains(one.Field.Name)))
            if (!await GetsSomewhereAsync(house, [house.Admin, borrower, spare, house.Agent, house.Investor], kind, field, ids)) unreached.Add(field.Name);
        Assert.True(unreached is [], string.Join(", ", unreached));        // better samples would reach them
    }

    private static async Task<bool> GetsSomewhereAsync(LendingHouse house, ApiClient[] own, string kind, FieldType field, Dictionary<string, string> ids)
    {
        foreach (var client in own)
        {
            var nothing = Told(await AskAsync(client, kind, field, Unknown, house.NewCommand()), Unknown);
            foreach (var id in ids.Values)
                if (Told(await AskAsync(client, kind, field, id, house.NewCommand()), id) != nothing) return true;
        }
        return false;
    }

    /// <summary>The answer; of a subscription the first that comes.</summary>
    private static async Task<JsonElement> AskAsync(ApiClient client, string kind, FieldType field, string id, string command, (string Name, string Id) own = default)
    {
        var call = SchemaCall.Of(kind, field, id, command, own);
        if (kind != "subscription") return await client.AskAsync(call.Query, call.Variables);
        using var events = await EventStream.OpenAsync(client, call.Query, call.Variables);
        return JsonDocument.Parse(Assert.NotNull(await events.NextAsync()).Data).RootElement;
    }

    /// <summary>An answer without what differs from one request to the next.</summary>
    private static string Told(JsonElement answer, string id)
    {
        var told = JsonNode.Parse(answer.GetRawText())!;
        foreach (var error in told["errors"] as JsonArray ?? []) error!["extensions"]!.AsObject().Remove("traceId");
        told.AsObject().Remove("traceId");
        return told.ToJsonString().Replace(id, "ID", StringComparison.Ordinal);
    }

    private static IEnumerable<(string Kind, FieldType Field)> FieldsOf(GrowrSchema schema)
    {
        (string Kind, IObjectGraphType Root)[] roots = [("query", schema.Query), ("mutation", schema.Mutation!), ("subscription", schema.Subscription!)];
        // The answer to a sign-in changes with the tries that are left. SharedPhoneTests names an organization in it.
        // A lender with a public project is there for everybody. LenderPictureTests asks for one without any.
        return roots.SelectMany(one => one.Root.Fields.Select(field => (one.Kind, field)))
            .Where(one => SchemaCall.TakesIds(one.field) && one.field.Name is not ("loginByPhone" or "publicLender"));
    }

    private static async Task<ApiClient[]> StrangersAsync(LendingHouse house) =>
    [
        house.Stranger,
        await house.MemberAsync("ORIGINATOR_AGENT", "+254760000001", by: house.Stranger),
        await house.MemberAsync("BORROWER", "+254760000002", by: house.Stranger),
        await house.MemberAsync("INVESTOR", "another@funds.example", by: house.Stranger),
    ];

    /// <summary>One of everything that has an id, the borrower with the loan, and the one with the credential.</summary>
    private static async Task<(Dictionary<string, string> Ids, ApiClient Borrower, ApiClient Spare)> IdsAsync(LendingHouse house, Uri receiver)
    {
        var (borrower, person) = await house.BorrowerAsync("+254761000001");
        var (other, another) = await house.BorrowerAsync("+254761000002");
        var spare = await house.MemberAsync("BORROWER", "+254761000003");
        await house.FundAsync(house.Project, "1000", await IdAsync(house.Investor));
        await borrower.AskAsync(LendingHouse.Apply, new { id = "too-much", application = await house.ApplicationAsync(borrower, person, house.Project, "60000") });
        var loan = await house.AppliedAsync(borrower, person);
        var answered = JsonSerializer.SerializeToElement(await house.ApplicationAsync(other, another, house.Project));
        var draft = LendingHouse.TextOf(await other.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = answered }), "applyForLoan", "key");
        var payout = await house.PaidOutAsync(borrower, loan);
        var payment = LendingHouse.TextOf(await house.Agent.DataAsync($$"""mutation { requestPaymentCode(commandId: "foreign", loanKey: "{{loan}}", amount: { amount: "500", currency: "KES" }) { key } }"""), "requestPaymentCode", "key");
        var served = await house.Agent.DataAsync($$"""mutation { requestServiceOtp(commandId: "foreign", key: "{{loan}}", service: "Goat", quantity: 1) { services { key } } }""");
        var account = await house.Admin.DataAsync($$"""{ fundingEntries(projectKey: "{{house.Project}}", first: 1) { edges { node { row { key } } } } }""");
        var issued = await IssuedAsync(house, spare, "foreign-1");
        await IssuedAsync(house, spare, "foreign-2");
        var intent = await house.InvitedAsync(house.Investor, house.Project);
        var book = (await house.Admin.DataAsync("{ books(isOwn: true) { edges { node { key isPublic } } } }")).GetProperty("books").Nodes().First(one => !one.GetProperty("isPublic").GetBoolean());
        var consent = (await spare.DataAsync("mutation($consent: NewConsentInput!) { grantConsent(commandId: \"foreign\", consent: $consent, pin: \"4829\") { consents { id } } }",
            new { consent = new { audience = "did:key:zSomebody", purpose = "loan", types = new[] { "kyc" }, until = "2026-12-31T00:00:00Z" } })).GetProperty("grantConsent").GetProperty("consents")[0];
        var webhook = (await house.WebhookAsync(receiver)).Id;
        // What is public others may ask to be invited to.
        await house.Admin.DataAsync($$"""mutation { updateProject(commandId: "hide", key: "{{house.Project}}", changes: { isPublic: false }) { version } }""");
        var session = (await (await house.Public.SignedInAsync("loginByEmail", $"""email: "admin@kisumu.example", password: "{ApiClient.Password}" """)).DataAsync("{ sessions { id isThis } }"))
            .GetProperty("sessions").EnumerateArray().Single(one => one.GetProperty("isThis").GetBoolean());
        return (new Dictionary<string, string>
        {
            ["project"] = house.Project, ["loan"] = loan, ["draft"] = draft, ["payment"] = payment,
            ["service"] = LendingHouse.TextOf(served.GetProperty("requestServiceOtp").GetProperty("services")[0], "key"),
            ["funding"] = LendingHouse.TextOf(account.GetProperty("fundingEntries").Nodes().First(), "row", "key"),
            ["issued credential"] = issued, ["held credential"] = LendingHouse.TextOf((await spare.DataAsync("{ listVC { id } }")).GetProperty("listVC")[0], "id"), ["spare user"] = await IdAsync(spare), ["session"] = LendingHouse.TextOf(session, "id"),
            ["wish"] = LendingHouse.TextOf((await spare.DataAsync("""mutation { requestVC(commandId: "foreign", category: "ownership") { id } }""")).GetProperty("requestVC")[0], "id"),
            ["result"] = LendingHouse.TextOf(answered, "requestId"),
            ["request"] = LendingHouse.TextOf(JsonSerializer.SerializeToElement(await house.ApplicationAsync(borrower, person, house.Project)), "requestId"),
            ["organization"] = house.Organization, ["intent"] = intent, ["book"] = LendingHouse.TextOf(book, "key"), ["consent"] = LendingHouse.TextOf(consent, "id"),
            ["payout"] = payout, ["api key"] = (await house.KeyAsync("READ_LOANS")).Id, ["webhook"] = webhook,
        }, borrower, spare);
    }

    private static async Task<string> IssuedAsync(LendingHouse house, ApiClient holder, string command) => LendingHouse.TextOf(await house.Admin.DataAsync(
        "mutation($command: ID!, $credential: NewCredentialInput!) { issueVC(commandId: $command, credential: $credential) { id } }", new
        {
            command,
            credential = new
            {
                category = "community-membership", borrowerId = await IdAsync(holder),
                claims = new { organization_did = "did:web:coop.example.org", role = "MEMBER", member_since = "2021-05-20", standing = "GOOD" },
            },
        }), "issueVC", "id");

    private static async Task<string> IdAsync(ApiClient client) => LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");

    private static async Task<string> StateAsync(LendingHouse house, Dictionary<string, string> ids) => (await house.Admin.DataAsync($$"""
        { project(key: "{{ids["project"]}}") { version } a: loan(key: "{{ids["loan"]}}") { version } b: loan(key: "{{ids["draft"]}}") { version }
          payment(key: "{{ids["payment"]}}") { version } funding(projectKey: "{{ids["project"]}}") { version } listIssued { edges { node { state } } }
          apiKeys { edges { node { status } } } webhooks { id } }
        """)).ToString();
}
