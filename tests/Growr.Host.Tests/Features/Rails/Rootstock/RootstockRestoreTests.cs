using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;
using static Growr.Host.Tests.Features.Rails.Rootstock.Anvil;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

[Requires(Need.Node, Need.Deep)]
public sealed class RootstockRestoreTests(Anvil chain) : IClassFixture<Anvil>, IDisposable
{
    private const string Rail = "ROOTSTOCK";

    private readonly TestFolder _place = new();
    private WalletOffice _office = null!;

    public void Dispose() => _place.Dispose();

    [Fact]
    public async Task Payouts_count_once_after_a_restart_and_after_a_restore_between_sending_and_settling()
    {
        PaymentKey known, lost, next;
        string[] proofs;
        await using (await StartAsync("data"))
        {
            await _office.ConnectAsync(Rail, new() { ["xpub"] = Xpub });
            await chain.FundAsync(chain.Accounts[0], 200_000);
            (known, lost, next) = (await WaitingAsync(), await WaitingAsync(), await WaitingAsync());
            var first = await TransferAsync(known);
            await chain.MineAsync(3);
            await _office.SettleAsync();
            Assert.Equal(PaymentStatus.Pending, (await _office.AskAsync(new GetPayment(known)))!.Status);
            await RunAsync("backup", "--data", In("data"), "--to", In("copy"));
            proofs = [first, await TransferAsync(lost)];
        }
        await chain.MineAsync(12);
        await using (await StartAsync("data"))
            await AssertPaidAsync();

        await RunAsync("restore", In("copy"), "--data", In("restored"));
        await using var restored = await StartAsync("restored");
        await _office.ConnectAsync(Rail, new() { ["xpub"] = NewXpub() }, usedBefore: false);
        await RefusesAsync(Codes.RailUnavailable, SendAsync(lost));
        await _office.SettleAsync();
        Assert.Equal([proofs[1]], await _office.UnknownAsync());
        await RefusesAsync(Codes.RailUnavailable, SendAsync(next));
        await _office.DoAsync(new ConfirmDisbursement(lost, Proof: proofs[1]), _office.Lender.SecondAdmin);
        await AssertPaidAsync();
        Assert.Equal(PayoutStatus.ToSign, (await SendAsync(next)).Status);

        async Task AssertPaidAsync()
        {
            await _office.SettleAsync();
            var paid = await Task.WhenAll(new[] { known, lost }.Select(key => _office.AskAsync(new GetPayment(key))));
            Assert.All(paid, one => Assert.Equal(PaymentStatus.Confirmed, one!.Status));
            Assert.Equal(proofs, paid.Select(one => one!.Proof));
            Assert.Empty(await _office.UnknownAsync());
            Assert.Equal(2, (await new PayingOffice(_office, PayoutManner.Transfer).FeesAsync()).Count);
        }
    }

    private async Task<PaymentKey> WaitingAsync() =>
        (await _office.WaitingAsync(PaymentRail.Rootstock, NewAddress())).Key;

    private Task<SentMoney> SendAsync(PaymentKey key) =>
        _office.DoAsync(new SendPayout(key), _office.Lender.SecondAdmin);

    private async Task<string> TransferAsync(PaymentKey key)
    {
        var sent = await SendAsync(key);
        return $"{await chain.TransferAsync(sent.Target!, sent.Tokens!.Count(), chain.Accounts[0])}:0";
    }

    private async Task<PortalNode> StartAsync(string folder)
    {
        var portal = await PortalNode.StartAsync(usual => usual.With(chain.Settings) with { DataFolder = In(folder) });
        _office = _office?.On(portal.Api.Gate) ?? await WalletOffice.FoundAsync(portal.Api.Gate, "USD");
        return portal;
    }

    private async Task RunAsync(params string[] arguments) => Assert.Equal(0, (await InProcess.RunAsync(
        [.. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here")])).ExitCode);

    private string In(string name) => Path.Combine(_place.Path, name);
}
