using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A fund is an organization, which owns its investments whoever works there.</summary>
[Slow]
public sealed class FundTests : IClassFixture<TwoNodes>
{
    private const string NewAccount = "Heron Capital, account 9900 1122";

    private readonly TwoNodes _nodes;

    public FundTests(TwoNodes nodes) =>
        (_nodes = nodes).FundSettings = usual => usual with { AsksLoopback = true };

    [Fact]
    public async Task Two_admins_sign_and_the_investment_stays_with_the_fund_when_one_of_them_leaves()
    {
        var (fund, deal) = await OfferAsync();
        var (second, third) = (await fund.ColleagueAsync(), await fund.ColleagueAsync());
        var own = await fund.ColleagueAsync(by: await fund.Admin.ClientAsync());
        await deal.GoAsync(Move.Request, Move.Accept);

        foreach (var command in (string[])["sign", "sign", "again"])
            Assert.Equal(fund.Admin.Id, ProposerIn(await SignAsync(fund.Admin, command)));
        var page = await PageClient.Of(await fund.Admin.ClientAsync()).GetAsync($"invest/remote/{deal.Id}");
        page.Says("You have signed. Another admin must now sign too.");
        Assert.DoesNotContain("Sign the contract", page.Text);
        Assert.Equal(Codes.Forbidden, await own.RefusalAsync("signRemoteContract", deal.Signing()));
        Assert.Equal(Codes.Conflict,
            await second.RefusalAsync("signRemoteContract", $"{deal.Signing()}, investorAddress: \"{NewAccount}\""));
        await second.DoAsync("removeMember", $"userId: \"{fund.Admin.Id}\"");
        Assert.Equal(second.Id, ProposerIn(await SignAsync(second)));
        Assert.True(await deal.IsStoredAsync(Move.Accept));
        Assert.Null(ProposerIn(await SignAsync(third)));

        deal = deal with { Investor = second };
        await deal.ArrivesAsync(Move.Sign);
        await deal.GoAsync(Move.Countersign, Move.Fund);
        Assert.Equal(["-5000.00"], await deal.FlowsAsync());
        Assert.Equal("Heron Capital B.V.", Assert.Single(await deal.AtLenderAsync()).Text("investor"));
        Assert.Contains("(Heron Capital B.V.)", await PdfAsync(second, "investorStatement(year: 2025, network: true)"));
        var log = await second.ListAsync("auditLog(first: 100)", "action actor");
        Assert.Contains(log, one => (one.Text("action"), one.Text("actor")) == ("signRemoteContract", third.Id));

        Task<JsonElement> SignAsync(Account admin, string? command = null) =>
            admin.DoAsync("signRemoteContract", deal.Signing(), Proposal, command);
    }

    [Fact]
    public async Task The_inviter_does_not_complete_a_signature_from_before_the_confirmation()
    {
        var (fund, deal) = await OfferAsync();
        var invited = await fund.ColleagueAsync(by: await fund.Admin.ClientAsync());
        await deal.GoAsync(Move.Request, Move.Accept);
        Assert.Equal(invited.Id, await ProposerAfterSigningAsync(invited));
        _nodes.Clock.Advance(TimeSpan.FromSeconds(1));
        await _nodes.Operator.DoAsync("confirmAdmin", $"userId: \"{invited.Id}\"");

        Assert.Equal(fund.Admin.Id, await ProposerAfterSigningAsync(fund.Admin));
        Assert.Null(await ProposerAfterSigningAsync(invited));

        async Task<string?> ProposerAfterSigningAsync(Account admin) =>
            ProposerIn(await admin.DoAsync("signRemoteContract", deal.Signing(), Proposal));
    }

    [Fact]
    public async Task A_reset_investor_does_not_sign_at_once_with_a_lender_on_another_node()
    {
        var deal = await _nodes.UpToAsync(Move.Accept);
        await _nodes.Operator.DoAsync("resetPassword", $"userId: \"{deal.Investor.Id}\"");
        Assert.Equal(Codes.Forbidden, await deal.Investor.RefusalAsync("signRemoteContract", deal.Signing()));
    }

    [Fact]
    public async Task Agents_keys_and_webhooks_read_the_funds_investments_and_another_fund_gets_nothing()
    {
        await using var inbox = await WebhookInbox.OpenAsync();
        var ((fund, deal), (other, others)) = (await OfferAsync(), await OfferAsync());
        await fund.Admin.DoAsync("createWebhook", $"url: \"{inbox.Url}\", topics: [INVESTMENTS]");
        await others.GoAsync(Move.Request, Move.Request);
        await deal.GoAsync(Move.Request, Move.Accept);
        var end = _nodes.Clock.GetUtcNow().AddDays(1).UtcDateTime.ToString("O");
        var key = _nodes.Fund.Public.With((await fund.Admin.DoAsync(
            "createApiKey",
            $"name: \"Books\", rights: [READ_INVESTMENTS], expiresAt: \"{end}\", {fund.Admin.SecondFactor()}",
            "{ token }"))
            .Text("token"));
        var (read, id) = ($"{{ remoteIntent(id: \"{deal.Id}\") {{ status }} }}", $"id: \"{deal.Id}\"");
        (string Name, string Arguments)[] steps =
        [
            ("acceptRemoteInvitation", deal.Accepting()), ("signRemoteContract", deal.Signing()),
            ("leaveRemoteIntent", deal.Leaving), ("announceRemoteFunding", id), ("rejectRemoteProposal", id),
            ("changeRemoteDetails", Changing(deal)), ("requestRemoteInvitation", deal.Asking),
            ("handOverInvestments", fund.HandingOver),
        ];

        foreach (var reader in (ApiClient[])[await fund.AgentAsync("+31612345678"), key])
        {
            Assert.Equal("CONFIRMED", (await reader.DataAsync(read)).GetProperty("remoteIntent").Text("status"));
            foreach (var (name, arguments) in steps)
                Assert.Equal(
                    Codes.Forbidden, await reader.CodeAsync(Account.Mutation(name, arguments, "{ __typename }")));
        }
        Assert.Equal(Codes.NotFound, await (await other.Admin.ClientAsync()).CodeAsync(read));
        foreach (var (name, arguments) in steps[..6])
            Assert.Equal(Codes.NotFound, await other.Admin.RefusalAsync(name, arguments));
        Assert.Equal(others.Id, Assert.Single(await other.Admin.ListAsync("remoteIntents", "id")).Text("id"));
        Assert.NotEqual(deal.Seen.Text("investorDid"), others.Seen.Text("investorDid"));
        var heard = await inbox.UntilAsync(one => one.Type == "investment.step_ended");
        Assert.Equal(["investment.step_taken", "investment.statement_heard"], heard[..2].Select(one => one.Type));
        Assert.All(heard, one =>
            Assert.Equal((deal.Id, fund.Id), (one.Data.Text("remoteIntentId"), one.Data.Text("organizationId"))));
    }

    [Fact]
    public async Task A_blocked_investors_investments_are_handed_over_with_their_keys()
    {
        var (fund, other) = (await _nodes.FundAsync(), await _nodes.FundAsync());
        var deal = await _nodes.UpToAsync(Move.Fund);
        var (person, did) = (deal.Investor, deal.Seen.Text("investorDid"));
        var whose = $"userId: \"{person.Id}\"";
        var (handing, toOther) = ($"{fund.HandingOver}, {whose}", $"{other.HandingOver}, {whose}");
        Assert.Equal(Codes.IllegalState, await _nodes.Operator.RefusalAsync("handOverInvestments", handing));
        await _nodes.Operator.DoAsync("blockUser", $"userId: \"{person.Id}\", reason: \"Has left.\"");
        Assert.Equal(Codes.NotFound, await fund.Admin.RefusalAsync("handOverInvestments", handing));

        await _nodes.Operator.DoAsync("handOverInvestments", handing);
        Assert.Empty(await fund.Admin.ListAsync("remoteIntents", "id"));
        Assert.Equal(Codes.NotFound, await other.Admin.RefusalAsync("handOverInvestments", toOther));
        Assert.Equal(Codes.Forbidden, await other.Admin.RefusalAsync("handOverInvestments", handing));
        await fund.Admin.DoAsync("handOverInvestments", handing);
        await fund.Admin.DoAsync("handOverInvestments", handing);

        Assert.Equal(Codes.IllegalState, await _nodes.Operator.RefusalAsync("handOverInvestments", toOther));
        deal = await (deal with { Investor = fund.Admin }).GoAsync(Move.RepayPart, Move.RepayPart);
        Assert.Equal(did, deal.Seen.Text("investorDid"));
        Assert.Equal(["-5000.00", "2000.00"], await deal.FlowsAsync());
        Assert.Empty(await other.Admin.ListAsync("handOvers", "name"));
    }

    [Fact]
    public async Task A_fund_with_capital_is_exported_and_not_deleted_and_whoever_handed_it_over_can_be_erased()
    {
        var (fund, deal) = (await _nodes.FundAsync(), await _nodes.UpToAsync(Move.Fund));
        var (person, twin) = (deal.Investor, deal with { Investor = fund.Admin });
        await twin.GoAsync(Move.Request, Move.Request);
        Assert.Equal(Codes.Unauthenticated, await person.RefusalAsync(
            "handOverInvestments", $"organizationId: \"{fund.Id}\", password: \"ten goats under a tree\""));
        await person.DoAsync("handOverInvestments", fund.HandingOver);

        Assert.Empty(await person.ListAsync("remoteIntents", "id"));
        Assert.Equal(Codes.IllegalState, await person.RefusalAsync("requestRemoteInvitation", deal.Asking));
        await person.DoAsync("eraseUser", $"userId: \"{person.Id}\", secret: \"{ApiClient.Password}\"");
        Assert.Equal(200, (await PageClient.Of(await fund.Admin.ClientAsync()).GetAsync("invest/portfolio")).Status);
        using (var answer = await (await fund.Admin.ClientAsync()).ExportAsync())
        {
            var stop = TestContext.Current.CancellationToken;
            await using var zip = new ZipArchive(await answer.Content.ReadAsStreamAsync(stop));
            using var lines = new StreamReader(await zip.GetEntry("remote-intents.jsonl")!.OpenAsync(stop));
            Assert.Contains(deal.Seen.GetProperty("receipts")[0].GetString()!, await lines.ReadToEndAsync(stop));
        }
        var deleting = $"id: \"{fund.Id}\", name: \"{fund.Name}\"";
        await _nodes.Operator.DoAsync("suspendOrganization", $"id: \"{fund.Id}\", reason: \"It closes.\"");
        Assert.Equal(Codes.IllegalState, await _nodes.Operator.RefusalAsync("deleteOrganization", deleting));

        await deal.TakeAsync(Move.RepayPart);
        await deal.TakeAsync(Move.RepayRest);
        await _nodes.VisitAsync();
        await _nodes.Operator.DoAsync("deleteOrganization", deleting);
        await Wait.UntilAsync(() => _nodes.Fund.Gate.Get<AccountsStore>().DoAsync(async db =>
            !await db.RemoteIntents.AnyAsync(row => row.Id == deal.Id || row.Id == twin.Id)
            && !await db.RemotePapers.AnyAsync(row => row.IntentId == deal.Id || row.IntentId == twin.Id)
            && !await db.HandOvers.AnyAsync(row => row.TenantId == fund.Id)));
    }

    [Fact]
    public async Task A_new_account_takes_two_admins_and_the_lender_and_an_old_lender_is_not_sent_it()
    {
        var (fund, deal) = await OfferAsync();
        var second = await fund.ColleagueAsync();
        await deal.GoAsync(Move.Request, Move.Accept);
        Assert.Equal(Codes.IllegalState, await second.RefusalAsync("changeRemoteDetails", Changing(deal)));
        await deal.TakeAsync(Move.Sign);
        await (deal with { Investor = second }).GoAsync(Move.Sign, Move.Fund);

        await fund.Admin.DoAsync("changeRemoteDetails", Changing(deal), Proposal, "ask");
        await second.DoAsync("rejectRemoteProposal", $"id: \"{deal.Id}\"", Proposal, "reject");
        Assert.Equal(second.Id, ProposerIn(await second.DoAsync("changeRemoteDetails", Changing(deal), Proposal)));
        await fund.Admin.DoAsync("changeRemoteDetails", Changing(deal), Proposal, "ask");
        var afterRepeats = await second.DoAsync("rejectRemoteProposal", $"id: \"{deal.Id}\"", Proposal, "reject");
        Assert.Equal(second.Id, ProposerIn(afterRepeats));
        await fund.Admin.DoAsync("changeRemoteDetails", Changing(deal));
        await deal.UntilAsync(async () => await AccountsAsync() == (Investment.Address, NewAccount));
        var atLender = Assert.Single(await _nodes.Office.Admin.ListAsync(
            $"intents(projectKey: \"{deal.Project}\")", "guest { contact } company { registrationNumber }"));
        Assert.Equal("desk@heron.example", atLender.GetProperty("guest").Text("contact"));
        Assert.Equal("KvK 3344", atLender.GetProperty("company").Text("registrationNumber"));
        await _nodes.Office.Admin.DoAsync("confirmInvestorAccount",
            $"intentId: \"{deal.Seen.Text("intentId")}\", investorAddress: \"{NewAccount}\", "
            + $"approval: {{ password: \"{ApiClient.Password}\", reason: \"Checked by phone.\" }}");
        await deal.UntilAsync(async () => await AccountsAsync() == (NewAccount, null));

        _nodes.Lie(deal, honest => honest with { Actions = null });
        await _nodes.VisitAsync();
        Assert.Equal(Codes.IllegalState, await second.RefusalAsync("changeRemoteDetails", Changing(deal)));

        async Task<(string?, string?)> AccountsAsync()
        {
            var seen = await second.AskAsync(
                $"remoteIntent(id: \"{deal.Id}\") {{ investorAddress newInvestorAddress }}");
            return (seen.Text("investorAddress"), seen.Text("newInvestorAddress"));
        }
    }

    [Fact]
    public async Task A_fund_is_warned_of_an_account_and_a_contact_that_another_copy_of_its_node_has_sent()
    {
        await using var inbox = await WebhookInbox.OpenAsync();
        var (fund, deal) = await OfferAsync();
        var second = await fund.ColleagueAsync();
        await fund.Admin.DoAsync("createWebhook", $"url: \"{inbox.Url}\", topics: [WARNINGS]");
        await deal.GoAsync(Move.Request, Move.Accept);
        await deal.TakeAsync(Move.Sign);
        await (deal with { Investor = second }).GoAsync(Move.Sign, Move.Fund);
        var guest = new ActorId(Assert.Single(await _nodes.Office.Admin.ListAsync(
            $"intents(projectKey: \"{deal.Project}\")", "investorId")).Text("investorId")!);

        _nodes.Lie(deal, said => said with { Intents = [said.Intents[0] with { NewInvestorAddress = NewAccount }] });
        await deal.WarnsAsync("OTHER_ACCOUNT");
        await _nodes.Fund.Gate.Get<WarningJob>().RunNowAsync(MembershipRules.Node);
        await inbox.UntilAsync(one => one.Data.GetRawText().Contains("OTHER_ACCOUNT", StringComparison.Ordinal));
        _nodes.Lie(deal, said => said with { Intents = [said.Intents[0] with { InvestorAddress = NewAccount }] });
        await _nodes.Lender.Gate.Get<GuestAccounts>().SetContactAsync(guest, "desk@thief.example");
        await deal.WarnsAsync("OTHER_ACCOUNT", "OTHER_CONTACT");
        (await PageClient.Of(await fund.Admin.ClientAsync()).GetAsync($"invest/remote/{deal.Id}"))
            .Says("The lender states an account for your repayments that you did not last give it from this node.");

        await second.DoAsync("changeRemoteDetails", Changing(deal));
        await fund.Admin.DoAsync("changeRemoteDetails", Changing(deal));
        _nodes.Lie(deal, honest => honest);
        await deal.UntilAsync(() => deal.Seen.Text("waitingStep") is null && !deal.Warnings.Any());
    }

    [Fact]
    public async Task A_company_is_named_in_its_contract_and_a_person_is_not()
    {
        var ((_, ofFund), ofPerson) = (await OfferAsync(), await _nodes.UpToAsync(Move.Accept));
        await ofFund.GoAsync(Move.Request, Move.Accept);
        var (lender, email) = (_nodes.Office.Admin, "desk@crane.example");
        var invited = await lender.DoAsync("inviteInvestor",
            $"projectKey: \"{ofFund.Project}\", email: \"{email}\", name: \"Ines\"", "{ otp intent { id } }");
        var local = await _nodes.Lender.Public.SignedInAsync("registerInvestor", $$"""
            email: "{{email}}", otp: "{{invited.Text("otp")}}", password: "{{ApiClient.Password}}",
            profile: { legalName: "Crane Trust", registrationNumber: "HRB 77", country: "DE" }
            """);
        var accepted = await local.DataAsync(Account.Mutation("acceptInvitation", $$"""
            intentId: "{{invited.GetProperty("intent").Text("id")}}",
            commitment: { amount: {{Office.Kes(5000)}}, sourceId: "own", investorAddress: "Crane 5566" }
            """, "{ content }"));

        Names(await PdfAsync(ofFund.Investor, $"remoteContract(id: \"{ofFund.Id}\")"),
            "Heron Capital B.V., NL", "KvK 3344", Investment.Address);
        Names(TextOf(accepted.GetProperty("acceptInvitation")), "Crane Trust, DE", "HRB 77", "Crane 5566");
        Names(TextOf((await local.DataAsync("{ investorStatement(year: 2025) { content } }"))
            .GetProperty("investorStatement")), "Crane Trust");
        var unnamed = await PdfAsync(ofPerson.Investor, $"remoteContract(id: \"{ofPerson.Id}\")");
        Assert.DoesNotContain("Heron", unnamed);

        static void Names(string paper, params string[] values)
        {
            Assert.All(values, value => Assert.Contains($"({value})", paper));
            Assert.DoesNotContain("not on this paper", paper);
        }
    }

    [Fact]
    public async Task Under_SOLE_one_admin_signs_with_a_reason()
    {
        var (_, deal) = await OfferAsync("SOLE");
        await deal.GoAsync(Move.Request, Move.Accept);

        await PageClient.Of(await deal.Investor.ClientAsync()).DoAsync($"invest/remote/{deal.Id}", "sign",
            "read=yes", $"password={ApiClient.Password}", "approval.reason=The board has agreed.");

        await deal.ArrivesAsync(Move.Sign);
        Assert.Equal("SigningInvestment",
            Assert.Single(await deal.Investor.ListAsync("soleDecisions", "decision")).Text("decision"));
    }

    [Fact]
    public async Task A_fund_has_no_lending_office_and_an_older_organization_of_its_kind_keeps_one()
    {
        var fund = await _nodes.FundAsync();
        var pages = PageClient.Of(await fund.Admin.ClientAsync());
        foreach (var page in (string[])["office", "office/month", "office/money/wallets", "office/settings/partners"])
            Assert.Equal(403, (await pages.GetAsync(page)).Status);
        Assert.Equal(Codes.Forbidden, await fund.Admin.RefusalAsync(
            "addMember", "member: { type: BORROWER, name: \"Amina\", phone: \"+31612345679\" }"));
        Assert.Equal(Codes.IllegalState,
            await fund.Admin.RefusalAsync("updateOrganization", "changes: { kind: OTHER }, expectedVersion: 1"));
        Assert.Equal(Codes.Validation,
            await fund.Admin.RefusalAsync("createWebhook", "url: \"https://heron.example\", topics: [LOANS]"));

        var lender = await _nodes.Office.Admin.DoAsync(
            "updateOrganization", "changes: { kind: INVESTOR }, expectedVersion: 1", "{ isFund }");
        Assert.False(lender.GetProperty("isFund").GetBoolean());
        await _nodes.Office.ProjectAsync();
    }

    [Fact]
    public async Task The_forms_of_a_fund_are_refused_in_words_that_people_know()
    {
        var walk = new FormWalk();
        await FundScenes.PlayAsync(walk, _nodes);
        Assert.Empty(walk.Faults);
    }

    private async Task<(TestFund Fund, Investment Deal)> OfferAsync(string policy = "STRICT")
    {
        var fund = await _nodes.FundAsync(policy);
        return (fund, await _nodes.Office.OfferAsync(fund.Admin, _nodes.VisitAsync));
    }

    private static string Changing(Investment deal) => $"""
        id: "{deal.Id}", password: "{ApiClient.Password}", investorAddress: "{NewAccount}",
        contact: "desk@heron.example"
        """;

    private static string? ProposerIn(JsonElement deal) => deal.GetProperty("proposal").Text("by");

    private static async Task<string> PdfAsync(Account reader, string field) =>
        TextOf(await reader.AskAsync($"{field} {{ content }}"));

    private static string TextOf(JsonElement paper) =>
        Encoding.Latin1.GetString(paper.GetProperty("content").GetBytesFromBase64());

    private const string Proposal = "{ proposal { by } }";
}
