using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Web.Api;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>An investor on a node of their own, and an honest lender.</summary>
public sealed class RemoteInvestingTests(TwoNodes nodes) : IClassFixture<TwoNodes>
{
    [Fact]
    public async Task An_investment_goes_from_the_request_to_the_last_repayment_and_into_a_second_round()
    {
        var deal = await nodes.UpToAsync(Move.Sign);
        Assert.Empty(nodes.Fund.Node.Organizations);
        Assert.Equal(JsonValueKind.Null, deal.Seen.GetProperty("payTo").ValueKind);
        Assert.Contains("Heron Fund", (await deal.AtLenderAsync())[0].Text("investor"), StringComparison.Ordinal);
        var key = nodes.Fund.Node.Keys.Writer($"investor/{deal.Investor.Id}/{deal.Lender}").KeyPair;
        Assert.Equal(new Ed25519Signer(key).Did(), deal.Seen.Text("investorDid"));

        await deal.GoAsync(Move.Countersign, Move.Countersign);
        Assert.Equal(Office.BankAccount, deal.Seen.GetProperty("payTo").GetProperty("bank").Text("account"));
        await deal.GoAsync(Move.Fund, Move.RepayRest);
        await deal.IsSettledOnceAsync();
        Assert.Null((await deal.Investor.ListAsync("returns(network: true)", "yearlyReturn"))[0].Text("yearlyReturn"));
        var (id, first) = (deal.Id, deal.Seen.Text("contractHash"));

        await deal.GoAsync(Move.Request, Move.Fund);
        await deal.UntilAsync(() => deal.Seen.GetProperty("receipts").GetArrayLength() == 2);
        Assert.Equal(id, deal.Id);
        Assert.Empty(deal.Warnings);
        Assert.Equal(["-5000.00", "-5000.00", "2000.00", "3000.00"], await deal.FlowsAsync());
        Assert.Equal(first, (await deal.Investor
            .AskAsync($"remoteContract(id: \"{id}\", contractHash: \"{first}\") {{ hash }}")).Text("hash"));
    }

    [Fact]
    public async Task The_portfolio_has_other_nodes_only_when_asked()
    {
        var deal = await nodes.UpToAsync(Move.RepayPart);
        await deal.UntilAsync(async () => (await deal.FlowsAsync()).Count == 2);

        var position = Assert.Single(await deal.Investor.ListAsync(
            "portfolio(network: true)", "organizationDid heardAt sourceId paidIn { amount } returned { amount }"));
        var returns = Assert.Single(await deal.Investor.ListAsync("returns(network: true)", "owed { amount }"));

        Assert.Equal((deal.Lender, "own"), (position.Text("organizationDid"), position.Text("sourceId")));
        Assert.NotNull(position.Text("heardAt"));
        Assert.Equal("5000.00", position.GetProperty("paidIn").Text("amount"));
        Assert.Equal("2000.00", position.GetProperty("returned").Text("amount"));
        Assert.Equal("3000.00", returns.GetProperty("owed").Text("amount"));
        foreach (var list in (string[])["portfolio", "cashFlows", "returns"])
            Assert.Empty(await deal.Investor.ListAsync(list, "projectKey"));
        Assert.Contains("3000.00 KES", await PdfAsync("true"), StringComparison.Ordinal);
        Assert.DoesNotContain("KES", await PdfAsync("false"), StringComparison.Ordinal);

        async Task<string> PdfAsync(string network) => Encoding.Latin1.GetString(
            (await deal.Investor.AskAsync($"investorStatement(year: 2025, network: {network}) {{ content }}"))
                .GetProperty("content").GetBytesFromBase64());
    }

    [Fact]
    public async Task An_invitation_to_a_project_that_is_not_public_arrives_after_meeting_the_lender()
    {
        var deal = await nodes.OfferAsync() with { Project = await nodes.Office.ProjectAsync(isPublic: false) };
        Assert.Equal(Codes.NotFound, await deal.Investor.RefusalAsync("requestRemoteInvitation", deal.Asking));

        var did = await deal.Investor.DoAsync("meetLender", $"organizationDid: \"{deal.Lender}\"", "");
        await nodes.Office.Admin.DoAsync("inviteInvestor", $"projectKey: \"{deal.Project}\", investorDid: \"{did}\"");
        await nodes.VisitAsync();

        Assert.Equal("INVITED", Assert.Single(await deal.Investor.ListAsync("remoteIntents", "status")).Text("status"));
        await deal.LookAsync();
        await deal.GoAsync(Move.Accept, Move.Fund);
        Assert.True((await nodes.Fund.Gate.Get<KnownNodes>().FindAsync(nodes.Lender.Did))!.Row.HasOurMoney);
    }

    [Theory]
    [InlineData(Move.Approve, "REJECTED_BY_INVESTOR")]
    [InlineData(Move.Sign, "WITHDRAWN")]
    public async Task An_investor_can_leave_until_money_has_arrived(Move last, string status)
    {
        var deal = await nodes.UpToAsync(last);

        await deal.Investor.DoAsync("leaveRemoteIntent", deal.Leaving);

        await deal.UntilAsync(() => deal.Seen.Text("status") == status);
        Assert.Equal(status, (await deal.AtLenderAsync())[0].Text("status"));
    }

    [Fact]
    public async Task A_refusal_ends_the_step_and_a_repeated_command_opens_no_other()
    {
        var deal = await nodes.UpToAsync(Move.Approve);
        await deal.Investor.DoAsync("acceptRemoteInvitation", deal.Accepting(amount: 5));
        await deal.UntilAsync(() => deal.Refusal == Codes.LimitExceeded);

        foreach (var move in (Move[])[Move.Accept, Move.Accept, Move.Sign, Move.Sign, Move.Accept])
        {
            nodes.Clock.Advance(TimeSpan.FromSeconds(2));
            await deal.TakeAsync(move, command: $"{move}");
            await deal.UntilAsync(() => deal.Seen.Text("waitingStep") is null);
            Assert.Null(deal.Refusal);
        }

        Assert.Equal(4, (await deal.AtLenderAsync())[0].GetProperty("history").GetArrayLength());
    }

    [Fact]
    public async Task Only_the_investor_with_the_password_signs_and_nothing_typed_is_stored_plainly()
    {
        var (deal, other) = (await nodes.UpToAsync(Move.Accept), (await nodes.OfferAsync()).Investor);

        await deal.Investor.RefusalAsync("signRemoteContract", deal.Signing("not the right password"));
        Assert.Equal(Codes.NotFound, await other.RefusalAsync("signRemoteContract", deal.Signing()));
        Assert.Equal(Codes.NotFound, await other.RefusalAsync("acceptRemoteInvitation", deal.Accepting()));
        Assert.Equal(Codes.NotFound, await other.RefusalAsync("leaveRemoteIntent", deal.Leaving));
        foreach (var field in (string[])["remoteIntent", "remoteContract", "remoteContractCheck", "remoteStatements"])
            Assert.Equal(Codes.NotFound,
                await (await other.ClientAsync()).CodeAsync($"{{ {field}(id: \"{deal.Id}\") {{ __typename }} }}"));
        Assert.Empty(await other.ListAsync("remoteIntents", "id"));
        Assert.Equal(Codes.NotFound,
            await (await other.ClientAsync()).CodeAsync($"{{ remoteKeyBackup(id: \"{deal.Id}\") {{ isOff }} }}"));
        await deal.ArrivesAsync(Move.Accept);

        var stored = string.Concat(nodes.Fund.Node.Journal.Read(MembershipRules.Node, 0, 10_000)) + string.Concat(
            await nodes.Fund.Gate.Get<AccountsStore>()
                .DoAsync(db => db.RemotePapers.Select(one => one.Box).ToListAsync()));
        Assert.Contains(deal.Seen.Text("contractHash")!, stored, StringComparison.Ordinal);
        // The last is the start of a JWS, which only encodes the messages in it.
        foreach (var text in (string[])[Investment.Message, Investment.Address, "eyJhbGciOi"])
            Assert.DoesNotContain(text, stored, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_waiting_step_of_a_blocked_investor_is_not_sent()
    {
        var deal = await nodes.UpToAsync(Move.Accept);
        var whom = $"userId: \"{deal.Investor.Id}\", reason: \"Stolen laptop\"";
        nodes.Instead = (_, _) => Task.FromResult<CallAnswer>(new CallAnswer.Refused(PeerCalls.NotNow));
        await deal.TakeAsync(Move.Sign);

        await nodes.Operator.DoAsync("blockUser", whom);
        await nodes.VisitAsync();
        nodes.Instead = null;
        await nodes.VisitAsync();
        await nodes.Operator.DoAsync("unblockUser", whom);

        await deal.LookAsync();
        Assert.Equal(Codes.UserBlocked, deal.Refusal);
        Assert.True(await deal.IsStoredAsync(Move.Accept));
    }

    [Fact]
    public async Task An_investor_is_erased_only_when_all_is_settled_and_then_nobody_calls_in_their_name()
    {
        var (deal, secret) = (await nodes.UpToAsync(Move.Fund), $"secret: \"{ApiClient.Password}\"");
        Assert.Equal(Codes.IllegalState, await deal.Investor.RefusalAsync("eraseUser", secret));
        await deal.GoAsync(Move.RepayPart, Move.RepayRest);

        await deal.Investor.DoAsync("eraseUser", secret);
        await nodes.VisitAsync();

        var isCalled = false;
        nodes.Instead = (call, honest) =>
        {
            isCalled |= call.Action == InvestAction.Statements && call.Investor == deal.Seen.Text("investorDid");
            return honest();
        };
        await nodes.VisitAsync();
        Assert.False(isCalled);
    }

    [Fact]
    public async Task An_investor_who_abandons_a_silent_lender_is_erased_and_then_nobody_calls_in_their_name()
    {
        var (deal, secret) = (await nodes.UpToAsync(Move.Fund), $"secret: \"{ApiClient.Password}\"");
        var (id, did, isCalled) = (deal.Id, deal.Seen.Text("investorDid"), false);
        nodes.Instead = (call, honest) =>
        {
            if (call.Investor != did)
                return honest();
            isCalled |= call.Action == InvestAction.Statements;
            return Task.FromResult<CallAnswer>(new CallAnswer.Refused(PeerCalls.NotNow));
        };
        await nodes.VisitAsync();
        var heardAt = nodes.Clock.GetUtcNow().AddDays(-181);
        await nodes.Fund.Gate.Get<AccountsStore>().ChangeAsync(db => db.RemoteIntents.Where(row => row.Id == id)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.HeardAt, heardAt)));
        Assert.Equal(Codes.IllegalState, await deal.Investor.RefusalAsync("eraseUser", secret));

        await deal.Investor.DoAsync("valueRemoteInvestment",
            $"id: \"{id}\", amount: {Office.Kes(0)}, on: \"2025-07-01\", reason: \"Nobody answers.\"");
        await deal.Investor.DoAsync("eraseUser", secret);
        await nodes.VisitAsync();

        isCalled = false;
        await nodes.VisitAsync();
        Assert.False(isCalled);
    }
}
