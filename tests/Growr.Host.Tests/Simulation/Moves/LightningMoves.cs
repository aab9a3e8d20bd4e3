using Growr.Actors.Common;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Lightning;

namespace Growr.Host.Tests.Simulation;

/// <summary>Money moves through the real Lightning adapter, and a wallet that answers at once.</summary>
internal static class LightningMoves
{
    [Move]
    public static async Task RepayAsync(Play play)
    {
        if (await play.AnyLoanAsync(loan => loan.IsRunning()) is not var (borrower, loan))
            return;
        var slip = play.World.Receive(Purse.Lightning, RepaymentMoves.AnyAmount(play, loan), play.Today);
        borrower.Pocket.Pay(slip.Amount, slip.On);
        play.Tell($"{borrower.Name} pays {slip.Amount:N2} over Lightning.");
        await play.BothAsync(PrepareAsync);
        await play.BothAsync(async office =>
        {
            var wish = new AnnouncePayment(borrower.Loan[office], slip.Amount.Kes(), Provider: Provider, Token: "BTC");
            office.Host.Lightning.Wallets[office.Tenant].Receive((await office.DoAsync(wish)).PayTo!.Invoice!);
            await SettleAsync(office);
            await WalletMoves.TellApartAsync(office, borrower.Loan[office]);
        });
    }

    [Move]
    public static async Task LendAsync(Play play)
    {
        await play.BothAsync(PrepareAsync);
        if (await LendingMoves.OrderPayoutAsync(play, PaymentRail.Lightning) is not var (_, payouts, amount))
            return;
        await play.AloneAsync("send the payout", office => office.TryAloneAsync(new SendPayout(payouts[office])));
        play.World.Pay(Purse.Lightning, amount, play.Today);
        await play.BothAsync(async office =>
        {
            var before = SpentBy(office);
            await office.DoAsync(new SendPayout(payouts[office]), office.Second);
            await SettleAsync(office);
            Assert.Equal(before + amount, SpentBy(office));
        });
    }

    /// <summary>All that has left, by the wallet's own log.</summary>
    public static decimal SpentBy(Office office) =>
        office.Host.Lightning.Wallets.GetValueOrDefault(office.Tenant)?.Settled(isOut: true).Sum() / 100m ?? 0;

    private static Task PrepareAsync(Office office) => WalletMoves.PrepareAsync(office, Provider, async () =>
    {
        office.Host.Lightning.Wallets[office.Tenant] = new(SeedWithoutQuirks, office.Host.Clock) { IsCalm = true };
        var rail = await office.DoAsync(new ConnectRail(Provider, null, [new("connection", office.Tenant.Value)]));
        return new(Provider, rail.Wallet!.Proposal!.Id);
    });

    private static async Task SettleAsync(Office office)
    {
        await office.Host.IdleAsync();
        office.Host.Lightning.Wallets[office.Tenant].Tick();
        await office.Host.Gate.Get<WalletWatcher>().PollAsync(office.Tenant, Provider);
        await office.Host.IdleAsync();
    }

    private const string Provider = RandomRail.Provider;
    private const int SeedWithoutQuirks = 249;
}
