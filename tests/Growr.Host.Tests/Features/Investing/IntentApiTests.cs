using System.Text.Json;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Hypercore.Log;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.Investing.Deals;

namespace Growr.Host.Tests.Features.Investing;

public sealed class IntentApiTests(LendingHouse house)
{
    [Fact]
    public async Task An_investor_asks_is_invited_signs_pays_and_is_paid_back()
    {
        var (investor, project) = (await house.MemberAsync("INVESTOR", "whole.story@funds.example", "Amara Funds"), await house.ProjectAsync("Whole story"));
        var asked = await investor.DataAsync($$"""mutation { requestInvitation(commandId: "ask", projectKey: "{{project}}", message: "We know goats.", amount: { amount: "4000", currency: "KES" }) { id status } }""");
        var intent = LendingHouse.TextOf(asked, "requestInvitation", "id");
        Assert.Equal("DUPLICATE", await investor.CodeAsync($$"""mutation { requestInvitation(commandId: "again", projectKey: "{{project}}", message: "Hello?") { id } }"""));
        var listed = (await house.Admin.DataAsync($$"""{ intents(projectKey: "{{project}}") { edges { node { id investor status amountHint { amount } messages { text } } } } }""")).GetProperty("intents").GetProperty("edges")[0].GetProperty("node");
        Assert.Equal(("Amara Funds", "REQUESTED", "We know goats."), (LendingHouse.TextOf(listed, "investor"), LendingHouse.TextOf(listed, "status"), LendingHouse.TextOf(listed.GetProperty("messages")[0], "text")));
        await house.Admin.DataAsync($$"""mutation { approveInvestor(commandId: "{{house.NewCommand()}}", intentId: "{{intent}}") { status } }""");
        var contract = await house.AcceptedAsync(investor, intent);
        var hash = LendingHouse.TextOf(contract, "hash");
        Assert.Equal("CONFLICT", await investor.CodeAsync(Sign(house, intent, new string('0', 64), $"password: \"{ApiClient.Password}\"")));
        Assert.Equal(["UNAUTHENTICATED"], [await investor.CodeAsync(Sign(house, intent, hash, "password: \"some other password\""))]);
        await investor.DataAsync(Sign(house, intent, hash, $"password: \"{ApiClient.Password}\""));
        await house.Admin.DataAsync($$"""mutation { countersignContract(commandId: "{{house.NewCommand()}}", intentId: "{{intent}}", contractHash: "{{hash}}") { status } }""");
        var ready = await SeenAsync(investor, intent);
        Assert.Equal(("SIGNED", "KE00 1234 at Lake Bank", "BANK"), (LendingHouse.TextOf(ready, "status"), LendingHouse.TextOf(ready, "investorAddress"), LendingHouse.TextOf(ready, "payTo", "networkName")));

        var paid = (await house.PayInAsync(project, intent)).GetProperty("fund");
        Assert.Equal(("CONFIRMED", await IdAsync(investor)), (LendingHouse.TextOf(paid, "status"), LendingHouse.TextOf(paid, "row", "investorRef")));
        Assert.Equal("FUNDED", await StatusAsync(investor, intent));
        Assert.Equal("ILLEGAL_STATE", await investor.CodeAsync($$"""mutation { withdrawIntent(commandId: "{{house.NewCommand()}}", intentId: "{{intent}}") { status } }"""));
        var books = house.Node.BooksOf(new TenantId(house.Organization));
        Assert.Contains(hash, string.Concat(books.Read("funding").Rows($"f/{project}/").Select(row => row.Value.ToJsonString())), StringComparison.Ordinal);
        var published = string.Concat(books.Read("funding", isPublic: true).Rows().Select(row => row.Value.ToJsonString()));
        foreach (var secret in (string[])[hash, intent, await IdAsync(investor)]) Assert.DoesNotContain(secret, published, StringComparison.Ordinal);
        Assert.Equal("5000.00", LendingHouse.TextOf((await investor.DataAsync("{ portfolio { edges { node { paidIn { amount } } } } }")).GetProperty("portfolio").GetProperty("edges")[0].GetProperty("node"), "paidIn", "amount"));

        await house.PayBackAsync(project, intent, "2000");
        Assert.Equal(("FUNDED", "2000.00"), await SeenAsync(investor, intent) is var partly ? (LendingHouse.TextOf(partly, "status"), LendingHouse.TextOf(partly, "repaidPrincipal", "amount")) : default);
        await house.PayBackAsync(project, intent, "3000");
        var settled = await SeenAsync(investor, intent);
        Assert.Equal(["REQUESTED", "INVITED", "CONFIRMED", "SIGNED", "FUNDED", "SETTLED"], settled.GetProperty("history").EnumerateArray().Select(step => LendingHouse.TextOf(step, "status")));
        Assert.Equal("5000.00", LendingHouse.TextOf(settled, "funded", "amount"));
    }

    [Fact]
    public async Task A_book_out_of_service_keeps_nobody_from_investing_with_others()
    {
        await using var node = new LendingHouse();
        await node.InitializeAsync();
        var (investor, project) = (await node.MemberAsync("INVESTOR", "sound@funds.example"), await node.ProjectAsync("Sound", by: node.Stranger));
        await StopAsync(node.Node, new TenantId(node.Organization));
        var request = $$"""mutation { requestInvitation(commandId: "ask", projectKey: "{{project}}", message: "We know goats.") { id status } }""";
        var asked = await investor.DataAsync(request);
        Assert.Equal(asked.ToString(), (await investor.DataAsync(request)).ToString());
        var intent = LendingHouse.TextOf(asked, "requestInvitation", "id");
        await node.Stranger.DataAsync($$"""mutation { approveInvestor(commandId: "{{node.NewCommand()}}", intentId: "{{intent}}") { status } }""");
        var rejected = await investor.DataAsync($$"""mutation { rejectInvitation(commandId: "{{node.NewCommand()}}", intentId: "{{intent}}", reason: "Not this year") { status } }""");
        Assert.Equal("REJECTED_BY_INVESTOR", LendingHouse.TextOf(rejected, "rejectInvitation", "status"));
    }

    /// <summary>Somebody shows a longer book of capital that our key signed.</summary>
    private static async Task StopAsync(GrowrNode node, TenantId tenant)
    {
        var book = node.BooksOf(tenant).Handles.Single(book => book.Kind is { Name: "funding", IsPublic: false });
        var writer = node.Keys.Writer(BookCores.NameOf(tenant, book.Kind));
        using var elsewhere = new MemoryCoreStorage();
        var longer = Enumerable.Repeat(new ReadOnlyMemory<byte>([1]), (int)book.Core.Head.LengthBlocks + 1);
        node.Feeds.Tell(new FeedCommands.HeadSeen(book.Key, Feed.PlanAppend(elsewhere.Open(writer.CoreKey), writer.Manifest, writer.KeyPair, [.. longer]).Head!));
        // Commands of one core are done in order.
        await node.Feeds.Ask<FeedReplies.ClearRefused>(new FeedCommands.Clear(book.Key, new ClearedBlocks(0, 1)));
        Assert.Throws<CoreOutOfServiceException>(() => book.Read().Rows().Count());
        Assert.Contains(book.Key, CoresOutOfService.Keys);
    }

    [Fact]
    public async Task Who_lost_money_with_a_project_is_erased_once_it_is_closed()
    {
        var (investor, project) = (await house.MemberAsync("INVESTOR", "lost.all@funds.example"), await house.ProjectAsync("Lost"));
        await house.PayInAsync(project, await house.ContractedAsync(investor, project));
        // All of its cash is lent, and never comes back.
        var (funds, all) = (FundingGateway.IdOf(new TenantId(house.Organization), new ProjectKey(project)),
            Money.Parse("205000", Currency.Parse("KES")));
        await house.Node.Funding.Send(new FundingCommands.ReserveForLoan(funds, new CommandId("hold"), ActorId.System,
            new LoanKey("lost"), all));
        await house.Node.Funding.Send(new FundingCommands.ConfirmDisbursement(funds, new CommandId("pay"),
            ActorId.System, new LoanKey("lost"), new PaymentKey("lost"), all));
        var erase = $$"""mutation { eraseUser(commandId: "lost", secret: "{{ApiClient.Password}}") { userId } }""";
        Assert.Equal("ILLEGAL_STATE", await investor.CodeAsync(erase));
        await house.Admin.DataAsync($$"""mutation { closeProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", reason: "All goats died") { status } }""");
        await investor.DataAsync(erase);
    }

    [Fact]
    public async Task Who_is_invited_by_mail_comes_in_with_the_code_and_sees_a_project_that_is_not_public()
    {
        var project = await house.ProjectAsync("Hidden herd");
        await house.Admin.DataAsync($$"""mutation { updateProject(commandId: "{{house.NewCommand()}}", key: "{{project}}", changes: { isPublic: false }) { version } }""");
        var invite = $$"""mutation { inviteInvestor(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", email: "new@funds.example", name: "Neema", note: "Join us") { otp intent { id status investor messages { text } } } }""";
        var invited = (await house.Admin.DataAsync(invite)).GetProperty("inviteInvestor");
        Assert.Equal(invited.ToString(), (await house.Admin.DataAsync(invite)).GetProperty("inviteInvestor").ToString());
        var investor = await house.Public.SignedInAsync("registerInvestor", $"""email: "new@funds.example", otp: "{LendingHouse.TextOf(invited, "otp")}", password: "{ApiClient.Password}" """);
        var seen = await SeenAsync(investor, LendingHouse.TextOf(invited, "intent", "id"));
        Assert.Equal(("INVITED", "Hidden herd", "Join us"), (LendingHouse.TextOf(seen, "status"), LendingHouse.TextOf(seen, "project", "offer", "name"), LendingHouse.TextOf(seen.GetProperty("messages")[0], "text")));
        const string find = """{ findPublic(text: "hidden herd") { edges { node { key } } } }""";
        Assert.Contains(project, (await investor.DataAsync(find)).ToString(), StringComparison.Ordinal);
        foreach (var other in (ApiClient[])[house.Investor, house.Stranger]) Assert.DoesNotContain(project, (await other.DataAsync(find)).ToString(), StringComparison.Ordinal);
        Assert.Equal("FORBIDDEN", await house.Investor.CodeAsync($$"""mutation { requestInvitation(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", message: "Me, too") { id } }"""));

        // Who is known already is invited without a code; his name the organization learns when he answers.
        var known = (await house.Admin.DataAsync($$"""mutation { inviteInvestor(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", email: "investor@funds.example") { otp intent { investor } } }""")).GetProperty("inviteInvestor");
        Assert.Equal((null, null), (known.GetProperty("otp").GetString(), known.GetProperty("intent").GetProperty("investor").GetString()));
        Assert.Equal("DUPLICATE", await house.Admin.CodeAsync($$"""mutation { inviteInvestor(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", email: "second@kisumu.example") { otp } }"""));
    }

    [Fact]
    public async Task Each_says_no_in_his_own_way_and_another_intent_may_follow()
    {
        var (investor, project) = (await house.MemberAsync("INVESTOR", "no@funds.example"), await house.ProjectAsync("Refusals"));
        var first = await house.InvitedAsync(investor, project);
        Assert.Equal("FORBIDDEN", await house.Admin.CodeAsync(No("rejectInvitation", first)));
        Assert.Equal("FORBIDDEN", await investor.CodeAsync(No("rejectInvestor", first)));
        Assert.Equal("REJECTED_BY_INVESTOR", LendingHouse.TextOf(await investor.DataAsync(No("rejectInvitation", first)), "rejectInvitation", "status"));
        var second = await house.InvitedAsync(investor, project);
        Assert.NotEqual(first, second);
        Assert.Equal("REJECTED_BY_ORIGINATOR", LendingHouse.TextOf(await house.Admin.DataAsync(No("rejectInvestor", second)), "rejectInvestor", "status"));
        Assert.Equal("ILLEGAL_STATE", await investor.CodeAsync(Accept, new { id = house.NewCommand(), intent = second, commitment = Commitment() }));
        var third = await house.ContractedAsync(investor, project);
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(No("rejectInvestor", third)));
        Assert.Equal("WITHDRAWN", LendingHouse.TextOf(await investor.DataAsync($$"""mutation { withdrawIntent(commandId: "{{house.NewCommand()}}", intentId: "{{third}}") { status } }"""), "withdrawIntent", "status"));

        string No(string how, string intent) => $$"""mutation { {{how}}(commandId: "{{house.NewCommand()}}", intentId: "{{intent}}", reason: "Not this year") { status } }""";
    }

    [Fact]
    public async Task Nobody_commits_to_what_the_source_does_not_take_or_where_money_would_be_lost()
    {
        var investor = await house.MemberAsync("INVESTOR", "limits@funds.example");
        var intent = await house.InvitedAsync(investor, await house.ProjectAsync("Limits"));
        foreach (var (commitment, code) in (ValueTuple<object, string>[])
            [(Commitment("99"), "LIMIT_EXCEEDED"), (Commitment("2000001"), "LIMIT_EXCEEDED"), (Commitment(source: "none"), "NOT_FOUND"), (Commitment(address: " "), "VALIDATION"), (Commitment(did: "did:key:zabc"), "VALIDATION")])
            Assert.Equal(code, await investor.CodeAsync(Accept, new { id = house.NewCommand(), intent, commitment }));
        Assert.Equal("INVITED", await StatusAsync(investor, intent));
    }

    [Fact]
    public async Task Money_for_an_intent_that_is_not_there_is_not_registered_under_it()
    {
        var (investor, project, other) = (await house.MemberAsync("INVESTOR", "wrong@funds.example"), await house.ProjectAsync("Right"), await house.ProjectAsync("Wrong"));
        var intent = await house.ContractedAsync(investor, project);
        const string fund = "mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { status } }";
        object Money(string id, string? from = null) => new { sourceId = "own", amount = LendingHouse.Kes("1000"), proof = house.NewCommand(), intentId = id, investorRef = from, valueDate = "2026-01-12" };
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(fund, new { id = house.NewCommand(), key = other, funding = Money(intent) }));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(fund, new { id = house.NewCommand(), key = project, funding = Money("mistyped") }));
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(fund, new { id = house.NewCommand(), key = project, funding = Money(intent, "somebody else") }));
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(fund, new { id = house.NewCommand(), key = project, funding = new { sourceId = "own", amount = LendingHouse.Kes("1000"), proof = house.NewCommand(), valueDate = "2062-01-12" } }));
        // The bank takes the money back: the intent stands where it stood.
        var key = LendingHouse.TextOf(await house.PayInAsync(project, intent), "fund", "row", "key");
        Assert.Equal("FUNDED", await StatusAsync(investor, intent));
        await house.RevertAsync(project, key, enteredWrongly: false);
        Assert.Equal("SIGNED", await StatusAsync(investor, intent));
        // What was typed wrongly is taken back and typed again, with the bank's same reference.
        var reference = house.NewCommand();
        Task<JsonElement> EnterAsync(string amount) => house.Admin.AskAsync("mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { row { key } } }",
            new { id = house.NewCommand(), key = project, funding = new { sourceId = "own", amount = LendingHouse.Kes(amount), proof = reference, intentId = intent, valueDate = "2026-01-12" } });
        var wrong = LendingHouse.TextOf(await EnterAsync("500"), "data", "fund", "row", "key");
        Assert.Equal("DUPLICATE", ApiClient.CodeOf(await EnterAsync("5000")));
        await house.RevertAsync(project, wrong, enteredWrongly: true);
        Assert.NotNull(LendingHouse.TextOf(await EnterAsync("5000"), "data", "fund", "row", "key"));
    }

    [Fact]
    public async Task Money_that_fitted_nowhere_is_its_investors_once_it_is_given_to_his_intent()
    {
        var (investor, other, project) = (await house.MemberAsync("INVESTOR", "found@funds.example"), await house.MemberAsync("INVESTOR", "lost@funds.example"), await house.ProjectAsync("Found"));
        var intent = await house.ContractedAsync(investor, project);
        const string fund = "mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { status row { key } } }";
        object Money(string? from) => new { id = house.NewCommand(), key = project, funding = new { amount = LendingHouse.Kes("5000"), proof = house.NewCommand(), investorRef = from, valueDate = "2026-01-12" } };
        async Task<string> UnmatchedAsync(object money) => LendingHouse.TextOf(await house.Admin.DataAsync(fund, money), "fund", "row", "key");
        string Assign(string command, string key) => $$"""
            mutation { assignUnmatched(commandId: "{{command}}", projectKey: "{{project}}", fundingKey: "{{key}}", sourceId: "own", intentId: "{{intent}}") { status row { investorRef contractHash } } }
            """;
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(Assign(house.NewCommand(), await UnmatchedAsync(Money(await IdAsync(other))))));
        var money = Money(null);
        var (command, key) = (house.NewCommand(), await UnmatchedAsync(money));
        for (var i = 0; i < 2; i++)
        {
            var row = (await house.Admin.DataAsync(Assign(command, key))).GetProperty("assignUnmatched").GetProperty("row");
            Assert.Equal((await IdAsync(investor), 64), (LendingHouse.TextOf(row, "investorRef"), LendingHouse.TextOf(row, "contractHash").Length));
        }
        Assert.Equal(key, await UnmatchedAsync(money));       // sent again
    }
}
