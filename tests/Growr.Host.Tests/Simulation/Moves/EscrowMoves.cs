using Growr.Actors.Projects;
using Growr.Features.Escrow;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;

namespace Growr.Host.Tests.Simulation;

/// <summary>An investor's bitcoin waits for two of three signatures.</summary>
internal static class EscrowMoves
{
    [Move]
    public static async Task InvestAsync(Play play)
    {
        if (!await TermsMoves.AllowAsync(play, 0))
            return;
        await play.BothAsync(PrepareAsync);
        var (arbiter, back) = (new SigningWallet("arbiter"), new SigningWallet("refunds").FirstAddressOf(0));
        var source = CapitalMoves.Source($"escrow{play.Investors.Count}", Tranche.Senior) with
        {
            Type = FundingType.Multisig,
            Bank = null,
            NetworkName = FundingNetwork.Bitcoin,
            TokenName = "BTC",
            ArbiterKey = arbiter.KeyOf(0),
        };
        var (amount, isClaimed) = (play.Dice.Hundreds(100, 300), play.Dice.Next(3) > 0);
        var (deposit, bitcoin) = (amount + play.Dice.Pick(-2_000, 0, 500), play.Careful.Host.Bitcoin);
        var investor = await CapitalMoves.SignAsync(play, source, amount, back);
        var escrows = await play.BothAsync(async office =>
        {
            var (id, caller) = investor.Contract[office];
            var escrow = (await office.DoAsync(new OpenEscrow(id, WalletOf(id).KeyOf(0)), caller)).Escrow!;
            bitcoin.Pay(escrow.Address, (long)(deposit * 100));
            return escrow;
        });
        await MineAsync(play, 1);
        await play.AloneAsync($"claim the {deposit:N2} in the escrow", async office =>
        {
            var id = investor.Contract[office].Id;
            var psbt = (await office.DoAsync(new ClaimEscrow(id, 1))).Escrow!.Transfers[0].Psbt;
            await office.TryAloneAsync(new SignEscrow(id, WalletOf(office.Tenant).Sign(psbt)));
            Assert.Equal(deposit * 100, bitcoin.SatAt(escrows[office].Address));
        });
        play.Tell(isClaimed ? "The investor and the office sign a claim." : "The arbiter lets the investor have it.");
        await play.BothAsync(async office =>
        {
            var (id, caller) = investor.Contract[office];
            var psbt = (await (isClaimed
                ? office.DoAsync(new ClaimEscrow(id, FeeRate))
                : office.DoAsync(new RefundEscrow(id, FeeRate, IsEarly: true), caller))).Escrow!.Transfers[^1].Psbt;
            await office.DoAsync(new SignEscrow(id, WalletOf(id).Sign(psbt)), caller);
            await office.DoAsync(new SignEscrow(id, (isClaimed ? WalletOf(office.Tenant) : arbiter).Sign(psbt)));
            Assert.Equal(0, bitcoin.SatAt(escrows[office].Address));
        });
        await MineAsync(play, 3);
        var claimed = bitcoin.SatAt(escrows[play.Careful].ClaimAddress) / 100m;
        Assert.Equal(isClaimed ? Math.Min(amount, deposit - (FeeRate * 2.13m)) : 0, claimed);
        play.World.Receive(Purse.Bitcoin, claimed, play.Today);
        investor.Pocket.Pay(claimed, play.Today);
    }

    private static SigningWallet WalletOf(object owner) => new($"{owner}");

    private static Task PrepareAsync(Office office) => WalletMoves.PrepareAsync(office, Provider, async () =>
    {
        var wallet = WalletOf(office.Tenant);
        var rail = await office.DoAsync(new ConnectRail(Provider, null,
        [
            new("capitalDescriptor", $"wpkh({wallet.KeyOf(0)}/<0;1>/*)"),
            new("loansDescriptor", $"wpkh({wallet.KeyOf(1)}/<0;1>/*)"),
        ]));
        return new(Provider, rail.Wallet!.Proposal!.Id, wallet.FirstAddressOf(0), wallet.FirstAddressOf(1));
    });

    private static async Task MineAsync(Play play, int blocks)
    {
        var host = play.Careful.Host;
        await host.IdleAsync();
        host.Bitcoin.Mine(blocks);
        await play.BothAsync(async office =>
        {
            await host.Gate.Get<EscrowWatcher>().RunNowAsync(office.Tenant);
            await host.Gate.Get<WalletWatcher>().PollAsync(office.Tenant, Provider);
        });
        await host.IdleAsync();
    }

    private const string Provider = "BITCOIN";
    private const int FeeRate = 5;
}
