using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Features.Core.Store;
using Growr.Features.Escrow;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Microsoft.EntityFrameworkCore;
using static Growr.Features.Investing.EscrowParty;
using static Growr.Host.Tests.Features.Escrow.EscrowDeal;

namespace Growr.Host.Tests.Features.Escrow;

[Requires(Need.Chain, Need.Node, Need.Deep)]
public sealed class LongEscrowTests(PostgresServer postgres) : IAsyncLifetime
{
    private readonly RegtestChain _chain = new();
    private readonly TestFolder _place = new();

    public ValueTask InitializeAsync() => _chain.InitializeAsync();

    public ValueTask DisposeAsync()
    {
        _place.Dispose();
        return _chain.DisposeAsync();
    }

    [Fact]
    public async Task The_office_is_warned_and_then_the_investor_takes_the_money_back_alone()
    {
        await using var node = await StartAsync("data", hours: 0);
        var deal = await MakeAsync(_chain, node.Api.Gate);
        await deal.DepositAsync(100_000);
        await deal.DepositAsync(5_000);
        Assert.Equal((0, 1), (await AlarmsAsync(3_497), await AlarmsAsync(1)));
        var scene = await new Scene(new(), node, deal.Office.Lender).OpenAsync();
        (await (await scene.BrowserAsync()).GetAsync("office")).Says("Claim the escrow of Ines");

        var early = (await deal.MineAsync(819)).Deposits[0].Confirmations;
        var psbt = await deal.RefundAsync(isEarly: false);
        await RefusedAsync("Blocks left: 1.", deal.SignAsync(psbt, Investor));
        var objection = await deal.ObjectionAsync(await deal.OutsideAsync(psbt, Investor, null, null, null));
        Assert.Equal("non-BIP68-final", objection);
        await deal.MineAsync(1);
        await deal.SignAsync(psbt, Investor);

        Assert.Equal([EscrowFate.Refunded, EscrowFate.Held], (await deal.MineAsync(1)).Deposits.Select(d => d.Fate));
        Assert.Equal((0, deal.Office.Of(0)), (await AlarmsAsync(0), await deal.FundedAsync()));
        Tell($"the refund is refused at {early} confirmations ({objection}), and works at {early + 1}");

        async Task<int?> AlarmsAsync(int afterBlocks)
        {
            await deal.MineAsync(afterBlocks);
            return Gauges.Read(node.Api.Gate.Get<IMeterFactory>().Create("Growr.Escrows"),
                "growr.escrows.ending");
        }
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task The_same_key_finds_the_money_of_an_escrow_that_a_restore_has_lost(bool hasNewContract)
    {
        var (deal, address) = await LoseAsync();
        await RunAsync("restore", In("backup"), "--data", In("restored"));
        await using var node = await StartAsync("restored", hours: 8);
        deal = deal with { Office = deal.Office with { Lender = new(node.Api.Gate, deal.Office.Tenant) } };
        await deal.Office.ConnectAsync(BitcoinHouse.Rail, await _chain.Wallet.SettingsAsync("next"), usedBefore: false);
        await node.Node.BooksOf(deal.Office.Tenant).WholeAsync();
        deal = hasNewContract ? await MakeAsync(_chain, deal.Office) : deal;
        Assert.Null((await deal.ShownAsync()).Escrow);

        await RefusedAsync("does not lead", deal.OpenAsync(await deal.KeyAsync(Investor, 1), address));
        Assert.Equal(address, (await deal.OpenAsync(address: hasNewContract ? address : null)).Address);
        Assert.Equal("110000", Assert.Single((await deal.MineAsync(0)).Deposits).Amount.Units);
        await deal.CountersignAsync();
        await _chain.AskAsync("setmocktime", node.Clock.GetUtcNow().ToUnixTimeSeconds());
        await deal.SignAsync(await deal.ClaimAsync(), Investor, Organization);
        await deal.MineAsync(3);
        Assert.Equal(deal.Office.Of(100_000), await deal.FundedAsync());
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task On_PostgreSQL_an_escrow_is_claimed_exported_and_deleted_only_when_it_is_empty()
    {
        var database = await postgres.NewDatabaseAsync();
        await using var node = await PortalNode.StartAsync(
            usual => usual.With(_chain.Settings) with { Database = database });
        var deal = await MakeAsync(_chain, node.Api.Gate);
        var (office, lender) = (deal.Office, deal.Office.Lender);
        await deal.CountersignAsync();
        await deal.DepositAsync(110_000);
        await deal.DropAsync(await deal.ClaimAsync());
        await deal.MineAsync(2);
        var escrow = await deal.DepositAsync(50_000);
        Assert.Equal(office.Of(100_000), await deal.FundedAsync());
        Assert.Empty(await office.AskAsync(new ListEndingEscrows()));
        var export = await WalletRecordsTests.ExportAsync(office);
        Assert.All([escrow.Descriptor, escrow.Deposits[1].Proof], text => Assert.Contains(text, export));
        Assert.DoesNotContain("wpkh(", export);

        foreach (var project in (ProjectKey[])[lender.Project, office.Project])
            foreach (var entry in (await node.Node.Funding.Find(office.Tenant, project))!.Rows)
                await office.PostAsync(new RevertFunding(project, entry.Row.Key, "Ends", EnteredWrongly: false));
        var suspended = await office.DoAsync(new SuspendOrganization(office.Tenant, "Ends"), lender.Operator);
        var deletion = new DeleteOrganization(office.Tenant, suspended.Name);
        await RefusedAsync("money in an escrow", office.DoAsync(deletion, lender.Operator));
        var refund = await deal.RefundAsync(isEarly: true);
        foreach (var party in (EscrowParty[])[Investor, Arbiter])
            await office.DoAsync(new SignEscrow(deal.Id, await deal.SignedAsync(refund, party)), deal.Investor);
        await deal.MineAsync(1);
        await office.DoAsync(deletion, lender.Operator);
        await Wait.UntilAsync(() => office.Gate.Get<AccountsStore>().DoAsync(async db =>
            !await db.Escrows.AnyAsync() && !await db.EscrowLines.AnyAsync()
            && !await db.ChainTransactions.AnyAsync()));
    }

    [Fact]
    public async Task The_page_has_no_QR_code_says_what_waits_and_keeps_the_descriptor_without_the_Bitcoin_option()
    {
        EscrowDeal deal;
        string descriptor;
        await using (var before = await StartAsync("data", hours: 0))
        {
            deal = await MakeAsync(_chain, before.Api.Gate);
            Assert.DoesNotContain("QR code", await PageAsync(before));
            await deal.CountersignAsync();
            Assert.Contains("QR code", await PageAsync(before));
            descriptor = (await deal.DepositAsync(110_000)).Descriptor;
            Assert.DoesNotMatch("QR code|not yet seen", await PageAsync(before));
            await deal.SignAsync(await deal.ClaimAsync(feeRate: 9), Investor, Organization);
            await RefusedAsync("did not take", deal.SignAsync(await deal.ClaimAsync(), Investor, Organization));
            Assert.Contains("not yet seen on the network", await PageAsync(before));
        }
        await using var node = await PortalNode.StartAsync(usual => usual with { DataFolder = In("data") });
        deal = deal with { Office = deal.Office with { Lender = new(node.Api.Gate, deal.Office.Tenant) } };
        await node.Node.BooksOf(deal.Office.Tenant).WholeAsync();
        Assert.Contains(descriptor, await WalletRecordsTests.ExportAsync(deal.Office));
        Assert.Contains("not set up", (await deal.ShownAsync()).Escrow!.Trouble);
        await RefusedAsync("not set up", deal.RefundAsync(isEarly: true));

        async Task<string> PageAsync(PortalNode at) =>
            (await (await new Scene(new(), at, deal.Office.Lender).BrowserAsync(deal.Investor))
                .GetAsync($"invest/projects/{deal.Office.Project}/intent")).Text;
    }

    private async Task<(EscrowDeal, string)> LoseAsync()
    {
        await using var node = await StartAsync("data", hours: 0);
        var deal = await MakeAsync(_chain, node.Api.Gate);
        await RunAsync("backup", "--data", In("data"), "--to", In("backup"));
        // Until then the median time of blocks is that of the old ones.
        await _chain.MineAsync(11);
        await deal.DepositAsync(110_000);
        return (deal, (await deal.MineAsync(20)).Address);
    }

    private async Task<PortalNode> StartAsync(string folder, int hours)
    {
        var node = await PortalNode.StartAsync(usual => usual.With(_chain.Settings) with { DataFolder = In(folder) });
        node.Clock.Advance(TimeProvider.System.GetUtcNow().AddHours(hours) - node.Clock.GetUtcNow());
        return node;
    }

    private async Task RunAsync(params string[] arguments) => Assert.Equal(0, (await InProcess.RunAsync(
        [.. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here")])).ExitCode);

    private string In(string name) => Path.Combine(_place.Path, name);
}
