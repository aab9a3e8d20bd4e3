using Growr.Features.Escrow;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Features.Escrow.EscrowParty;
using static Growr.Host.Tests.Features.Escrow.EscrowDeal;

namespace Growr.Host.Tests.Features.Escrow;

[Requires(Need.Chain, Need.Node, Need.Deep)]
public sealed class LongEscrowTests : IAsyncLifetime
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
            return Gauges.Read(node.Api.Gate.Get<EscrowMetrics>().Meter, "growr.escrows.ending");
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
