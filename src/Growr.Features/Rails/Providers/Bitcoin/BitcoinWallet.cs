using System.Diagnostics;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>One connected wallet: its addresses, and payments from it for the office to sign.</summary>
internal sealed class BitcoinWallet(
    BitcoinChain chain, AccountsStore store, Wallet wallet, Func<string, Task<WatchedPlace?>> placeOf)
    : IWatched, IPayingBySignature
{
    private readonly WalletAccounts _accounts = WalletAccounts.Read(wallet.Settings, chain.Network);
    private readonly WalletCoins _coins = new(store, wallet.Tenant.Value);
    private readonly ChainRecords _records = new(store, wallet.Tenant.Value, BitcoinWatcher.Follower, chain.Network);

    public IReadOnlyList<string> Tokens => [TokenAmount.Bitcoin];

    public string? TargetOf(string typed) => chain.Network.TargetIn(typed);

    public Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop) =>
        Task.FromResult<PayPlace?>(new(_accounts.KeyAt(wish.Branch, wish.Number).Address));

    public Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop) =>
        throw new UnreachableException("The chain is read once for all wallets.");

    public async Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop)
    {
        try
        {
            return new Answer<Prepared>.Granted(await MakeAsync(wish, stop));
        }
        catch (ChainException failed)
        {
            return new Answer<Prepared>.Refused(failed.ToRefusal());
        }
        catch (RefusedError refused)
        {
            return new Answer<Prepared>.Refused(refused.Refusal);
        }
    }

    public Answer<string> Finish(string prepared, string signed) =>
        Psbts.Finish(prepared, signed, chain.Network, out var fault) is { } finished
            ? new Answer<string>.Granted(finished)
            : new Answer<string>.Refused(RefusedError.Invalid("psbt", fault!).Refusal);

    public async Task<string?> BroadcastAsync(string finished, CancellationToken stop)
    {
        try
        {
            return await chain.BroadcastAsync(finished, stop);
        }
        catch (ChainException)
        {
            return "NO_ANSWER";
        }
    }

    public Task<bool> HasCoinsFromAsync(long height, long tipHeight) =>
        _coins.HasAnyAsync(wallet.Number, height, tipHeight - ChainRecords.ConfirmationsMax + 1);

    private async Task<Prepared> MakeAsync(SpendWish wish, CancellationToken stop)
    {
        // Such as a borrower's address for repayments: nothing would be seen to leave.
        foreach (var (target, _) in wish.Outputs)
            if (await placeOf(target) is { Wallet: > 0 })
                throw new RefusedError(
                    Codes.Validation, "This address belongs to the organization's own wallet. Ask for the receiver's.");
        // A node that is behind would call spent coins unspent.
        var tip = await chain.TipAsync(stop);
        var (receiving, change) =
            wish.IsCapital ? (Branch.Capital, Branch.CapitalChange) : (Branch.Loans, Branch.LoansChange);
        var earlier = wish.Replaces is null ? null : Psbts.Read(wish.Replaces, chain.Network);
        var account = wish.IsCapital ? _accounts.Capital : _accounts.Loans;
        var choice = new CoinChoice(wish, wish.FeeRate ?? await chain.FeeRateAsync(stop), account, earlier);
        var free = (await _coins.UnspentAsync(wallet.Number, receiving, change))
            .ExceptBy(wish.Reserved.Concat(earlier?.Inputs ?? []), row => row.Coin)
            .Select(row => new WalletCoin(row.Coin, _accounts.KeyAt(row.Branch, row.Number), row.Sat, row.Height));
        var plan = await ChooseAsync(choice, [.. free], stop);
        var previous = new Dictionary<string, byte[]>();
        foreach (var coin in plan.Added)
            if (await PreviousAsync(coin, stop) is { IsPart: false } found)
                previous[coin.Coin] = found.Bytes;
        // Payouts that wait together get different addresses, and abandoned ones never widen the wallet's gap.
        var number = await _coins.NextChangeAsync(wallet.Number, change) + (wish.Reserved.Count % ChangeAheadMax);
        return Psbts.Make(wish, plan, _accounts.KeyAt(change, number), previous, tip.Height);
    }

    /// <summary>Chooses until the Bitcoin node agrees that each chosen coin can be spent.</summary>
    private async Task<SpendPlan> ChooseAsync(CoinChoice choice, List<WalletCoin> free, CancellationToken stop)
    {
        var asked = new HashSet<string>();
        while (true)
        {
            var (plan, before) = (choice.From(free), free.Count);
            foreach (var coin in plan.Added)
                if (asked.Add(coin.Coin) && !await chain.CanSpendAsync(coin.Coin, stop))
                    free.Remove(coin);
            if (free.Count == before) return plan;
        }
    }

    // LIMIT: a pruned node may lack that of a coin from before the watching. Some hardware wallets then do not sign.
    private async Task<ChainTransaction?> PreviousAsync(WalletCoin coin, CancellationToken stop)
    {
        var id = ChainTransaction.Split(coin.Coin).Id;
        return (await _records.FindAsync(id))?.Transaction
            ?? await chain.FindAsync(id, coin.Height is { } at ? await chain.HashAtAsync(at, stop) : null, stop);
    }

    // Wallets look at 20 unused addresses, and Electrum at 10 for change.
    private const int ChangeAheadMax = 5;
}
