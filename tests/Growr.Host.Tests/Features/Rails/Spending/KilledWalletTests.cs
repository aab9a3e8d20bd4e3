using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Demo;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.Rails.KilledTests;

namespace Growr.Host.Tests.Features.Rails.Spending;

/// <summary>As <see cref="KilledTests"/>, for money that comes into a wallet and leaves it.</summary>
[Collection(typeof(OnRegtest)), Requires(Need.Chain, Need.Node, Need.Deep)]
public sealed class KilledWalletTests(RegtestChain chain, ITestOutputHelper output) : IDisposable
{
    private readonly TestFolder _folder = new();
    private WalletOffice? _office;
    private TimeProvider _clock = TimeProvider.System;
    private int _kills;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task On_a_chain_capital_is_booked_once_and_its_refund_is_paid_once()
    {
        var (seed, target) = (Ids.NewRandom(), RegtestChain.NewAddress());
        var (intent, address) = await InOfficeAsync(async office =>
        {
            await office.ConnectAsync("BITCOIN", await chain.Wallet.SettingsAsync(seed));
            var (id, investor) =
                await office.IntentAsync(await office.SourceAsync(FundingNetwork.Bitcoin), 900_000, target);
            return (id, (await office.DoAsync(new AnnounceFunding(id), investor)).PayTo.Address!);
        });
        var before = Events(_folder).Count;
        await chain.PayAsync(address, 900_000);
        await chain.MineAsync(6);
        await KillUntilAsync("intents.capital-noted");
        await BeginAsync(
            office => office.DoAsync(new OrderRefund(intent, office.Of(300_000), FundingKind.Principal)), events: 1);
        await KillUntilAsync("spending.held");
        var sent = await InOfficeAsync(async office => await office.DoAsync(
            new SendPayout((await office.AskAsync(new ListWalletPayouts())).Edges[0].Node.Key, FeeRate: 2),
            office.Lender.SecondAdmin));
        var signed = await chain.Wallet.SignAsync(seed, sent.Psbt!);
        await BeginAsync(office => office.DoAsync(new SubmitSigned(sent.Key, signed)), events: 1);
        await KillUntilAsync("spending.seen");
        await chain.MineAsync(6);
        await KillUntilAsync("spending.booked");

        Report("litecoind", before);
        Assert.Equal([300_000], await chain.CoinsAtAsync(target));
        var (rows, repaid) = await InOfficeAsync(async office =>
        {
            await office.SettleAsync();
            return ((await office.AccountAsync()).Rows[1..],
                (await office.Gate.Node.Intents.Find(office.Tenant, intent))!.Capital!.RepaidPrincipal);
        });
        Assert.Equal([(900_000, FundingRowStatus.Confirmed, true), (300_000, FundingRowStatus.Confirmed, false)],
            rows.Select(one => (one.Row.Amount.MinorUnits, one.Status, one.Receipt is not null)));
        Assert.Equal(300_000, repaid.MinorUnits);
    }

    [Theory, EachWallet]
    public async Task By_Lightning_a_loan_is_paid_out_once_and_its_repayment_is_booked_once(string profile)
    {
        await using var peer = await WalletPeer.StartAsync();
        var wallet = await peer.WalletAsync();
        await wallet.ModeAsync(new { profile });
        var payment = await InOfficeAsync(async office =>
        {
            await office.ConnectAsync(wallet);
            return await office.WaitingAsync(PaymentRail.Lightning, wallet.PayeeAddress);
        });
        var (before, loan) = (Events(_folder).Count, payment.Facts.LoanKey);
        await BeginAsync(office => office.DoAsync(new SendPayout(payment.Key), office.Lender.SecondAdmin), events: 2);
        if (!EachWalletAttribute.ShowsProof(profile))
            await ReviewPayoutAsync(payment.Key, after: profile == "coinos" ? "spending.seen" : "spending.answered");
        await KillUntilAsync("spending.booked");
        await wallet.SettleAsync((await InOfficeAsync(office => office.PayToAsync("LIGHTNING", loan, 700))).Invoice!);
        if (!EachWalletAttribute.ShowsProof(profile))
            await ReviewArrivalAsync(loan);
        await KillUntilAsync("arrivals.booked");

        Report(profile, before);
        Assert.Equal((1, 1), ((await wallet.FetchedAsync()).Count, (await wallet.PaidAsync()).Count));
        var after = await InOfficeAsync(office => office.Lender.LoanAsync(loan));
        Assert.Equal((LoanStatus.Disbursed, 700), (after.Status, Assert.Single(after.Payments).Amount.MinorUnits));
    }

    // Coinos does not answer a repeat, so the payout whose answer died with the node is in doubt only after an hour.
    private async Task ReviewPayoutAsync(PaymentKey key, string after)
    {
        await KillUntilAsync(after);
        _clock = new DemoClock(_clock.GetUtcNow().AddMinutes(61));
        var settle = await InOfficeAsync(office => office.ProposePaidAsync(key));
        await BeginAsync(office => office.DoAsync(settle, office.Lender.SecondAdmin), events: 2);
    }

    private async Task ReviewArrivalAsync(LoanKey loan)
    {
        await KillUntilAsync("arrivals.unmatched");
        var arrival = Assert.Single(await InOfficeAsync(office => office.PaymentsAsync()));
        await BeginAsync(office => office.DoAsync(new AssignArrival(arrival.Key, loan)), events: 1);
    }

    private NodeSettings Settings() => chain.WithBothRails(SettingsIn(_folder) with { Clock = _clock });

    private void Report(string peer, int before)
    {
        var steps = Events(_folder)[before..];
        output.WriteLine($"{peer}: {_kills} kills in {steps.Count} events: {string.Join(' ', steps)}");
        Assert.InRange(_kills, 12, 60);
    }

    private Task<T> InOfficeAsync<T>(Func<WalletOffice, Task<T>> work)
    {
        if (_office is not null)
            Limit(_folder, int.MaxValue);
        return WithAsync(Settings(),
            async api => await work(_office = _office?.On(api.Gate) ?? await WalletOffice.FoundAsync(api.Gate)));
    }

    // Only the first commit of a command is stored.
    private Task<bool> BeginAsync(Func<WalletOffice, Task> command, int events) => InOfficeAsync(async office =>
    {
        await office.SettleAsync();
        var before = Events(_folder).Count;
        Limit(_folder, before + events);
        var answer = command(office);
        await Wait.UntilAsync(() => answer.IsCompleted || Events(_folder).Count > before);
        Assert.True(Events(_folder).Count > before, $"{answer.Exception}");
        _ = answer.ContinueWith(ended => ended.Exception, TaskScheduler.Default);
        return true;
    });

    private async Task KillUntilAsync(string last) => _kills += await KilledTests.KillUntilAsync(
        Settings(), _folder, last,
        _kills > 0 ? null : arguments => GrowrProcess.StartWith(
            BitcoinOptions.AuthVariable, $"x:{RegtestChain.Password}",
            [.. arguments, "--bitcoin-rpc", $"{chain.Settings.Rpc}", "--bitcoin-network", "regtest"]));
}
