using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Network.Remote;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Paying;

public sealed partial class PhonePayingTests
{
    private Investment _deal = null!;

    private Caller Investor => new(Role.Investor, new(_deal.Investor.Id), MembershipRules.Node, "test");

    private ISigner Signer => Office.Gate.Node.Verifiers.SignerOf(Office.Tenant);

    [Fact]
    public async Task An_investor_on_another_node_pays_only_the_address_of_a_second_contract_through_a_reorg()
    {
        var source = await OfferAsync(FundingNetwork.Bitcoin);
        var address = (await SignAsync(source, RegtestChain.NewAddress())).PayTo!.Address;
        await DoAsync(new LeaveRemoteIntent(_deal.Id, "Not this month."));
        await HeardAsync(one => one is { WaitingStep: null, Status: not IntentStatus.Signed });
        var second = await SignAsync(source, RegtestChain.NewAddress());
        Assert.NotEqual(address, second.PayTo!.Address);
        Assert.Empty(second.Warnings);
        Lie(one => one with { PayTo = one.PayTo! with { Address = RegtestChain.NewAddress() } });
        var lied = await HeardAsync(one => one.Warnings is not []);
        Assert.True(lied is { PayTo: null, Progress: null, Warnings: ["PAY_TO_CHANGED", "OTHER_TERMS"] });
        house.Nodes.Instead = null;
        await HeardAsync(one => one.Warnings is []);

        await using (var investor = await SignInAsync(house.Nodes.Fund, _deal.Investor.Email, ApiClient.Password))
        {
            await investor.GoAsync($"invest/remote/{_deal.Id}");
            await investor.SendAsync("announce");
            var link = await ScanAsync(investor);
            Assert.Equal($"bitcoin:{second.PayTo.Address}?amount=0.002", link);
            await PayAsync(investor, link);
        }
        var first = Assert.Single((await HeardAsync(one => one.Status == IntentStatus.Funded)).Receipts);

        await house.Chain.ReorganizeAsync(3);
        var back = await HeardAsync(one => one.Progress?.Payments is [{ State: SeenState.Seen }]);
        Assert.True(back.Warnings is ["TAKEN_BACK", "ENTRY_CHANGED"]);
        Assert.Null(back.Progress!.Quote);
        await house.MineAsync(3);
        var again = await HeardAsync(one => one.Progress?.Payments is [{ State: SeenState.Counted }]);
        Assert.Empty(again.Warnings);
        Assert.NotEqual(first, Assert.Single(again.Receipts));
        Assert.Equal(Office.Of(200_000), again.Funded);
        _inspector.Report("paying");
    }

    [Fact]
    public async Task An_investor_on_another_node_gets_no_invoice_for_another_amount_or_network()
    {
        await SignAsync(await OfferAsync(FundingNetwork.Lightning), "heron@wallet.example");
        var invoice = (await DoAsync(new AnnounceRemoteFunding(_deal.Id))).Progress!.Quote!.PayTo.Invoice!;
        foreach (var prefix in (string[])["lnbcrt20m", "lnbc2m"])
        {
            var other = LongBech32.Write(prefix, LongBech32.Read(invoice) is var (_, groups) ? groups : []);
            Assert.NotNull(Bolt11.Read(other));
            Lie(one => one with { Quote = one.Quote! with { Invoice = other } });
            var no = await Assert.ThrowsAsync<RefusedError>(() => DoAsync(new AnnounceRemoteFunding(_deal.Id)));
            Assert.Equal(Codes.Conflict, no.Refusal.Code);
            Assert.True(await HeardAsync(_ => true) is { Warnings: ["BAD_ANSWER"], Progress.Quote: null });
        }

        house.Nodes.Instead = null;
        await house.Sim.SettleAsync(invoice);
        var paid = await HeardAsync(one => one.Receipts is [_]);
        Assert.True(paid is { Warnings: [], Progress: { Left.IsZero: true, Payments: [{ FundingKey: not null }] } });
    }

    [Fact]
    public async Task An_investor_on_another_node_gets_no_code_at_a_rate_far_below_that_of_the_own_sources()
    {
        await InShillingsAsync();
        await SignAsync(await OfferAsync(FundingNetwork.Bitcoin), RegtestChain.NewAddress());

        var no = await Assert.ThrowsAsync<RefusedError>(() => DoAsync(new AnnounceRemoteFunding(_deal.Id)));
        Assert.Contains("exchange rate", no.Message);
        Assert.True(await HeardAsync(_ => true) is { Warnings: ["POOR_RATE"], Progress.Quote: null });

        Lie(one => one with { Quote = one.Quote! with { Rate = "12500000", Token = TokenAmount.Satoshis(1_600_000) } });
        var quoted = await HeardAsync(one => one.Progress!.Quote is not null);
        Assert.Empty(quoted.Warnings);

        // Statements are ordered by their arrival, and this clock stands still.
        house.Nodes.Clock.Advance(TimeSpan.FromSeconds(1));
        // The lender posts the payment at its real rate, and not at the one that it has shown.
        house.Nodes.Instead = null;
        await house.Chain.PayAsync(quoted.PayTo!.Address!, 1_600_000);
        await house.MineAsync(3);
        var posted = await HeardAsync(one => one.Receipts is [_]);
        Assert.Equal(["WORSE_RATE"], posted.Warnings.AsEnumerable());
    }

    [Fact]
    public async Task An_investor_on_another_node_is_warned_of_a_rate_that_the_own_sources_do_not_list()
    {
        await InShillingsAsync("TZS");
        Assert.Empty((await SignAsync(await OfferAsync(FundingNetwork.Bitcoin), RegtestChain.NewAddress())).Warnings);

        var quoted = await DoAsync(new AnnounceRemoteFunding(_deal.Id));

        Assert.True(quoted is { Warnings: ["UNCHECKED_RATE"], Progress.Quote: not null });
    }

    private void Lie(Func<StatedIntent, StatedIntent> lie) => house.Nodes.Lie(
        _deal, said => said with { Intents = [.. said.Intents.SkipLast(1), lie(said.Intents[^1])] }, Signer);

    private async Task<string> OfferAsync(FundingNetwork network)
    {
        var source = await Office.SourceAsync(network);
        _deal = await house.Nodes.OfferAsync() with { Lender = Signer.Did(), Project = Office.Project.Value };
        await Wait.UntilAsync(async () =>
            await _deal.Investor.ListAsync($"networkProjects(projectKey: \"{Office.Project}\")", "organizationDid")
                is [_]);
        return source;
    }

    private async Task<RemoteIntentView> SignAsync(string source, string repaidTo)
    {
        await _deal.GoAsync(Move.Request, Move.Request);
        await Office.DoAsync(new ApproveInvestor(new(_deal.Seen.Text("intentId")!)));
        await HeardAsync(one => one.Status == IntentStatus.Invited);
        await DoAsync(new AcceptRemoteInvitation(
            _deal.Id, new() { Amount = Office.Of(200_000), SourceId = source, InvestorAddress = repaidTo }));
        await _deal.ArrivesAsync(Move.Accept);
        await _deal.GoAsync(Move.Sign, Move.Sign);
        await Office.DoAsync(
            new CountersignContract(new(_deal.Seen.Text("intentId")!), _deal.Seen.Text("contractHash")!));
        return await HeardAsync(_ => true);
    }

    private Task<RemoteIntentView> DoAsync(Command<RemoteIntentView> step) =>
        house.Nodes.Fund.Gate.DoAsync(Investor, Ids.NewRandom(), step);

    private async Task<RemoteIntentView> HeardAsync(Func<RemoteIntentView, bool> isSo)
    {
        await _deal.UntilAsync(async () => isSo(await LookAsync()));
        // That statement may have been made in the middle of a booking.
        return await LookAsync();

        async Task<RemoteIntentView> LookAsync()
        {
            await Office.PollAsync();
            await house.Nodes.VisitAsync();
            return await house.Nodes.Fund.Gate.AskAsync(Investor, new FindRemoteIntent(_deal.Id));
        }
    }
}
