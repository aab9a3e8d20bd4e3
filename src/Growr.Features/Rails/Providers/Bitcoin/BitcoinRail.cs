using Growr.Features.Core.Store;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>What the rail is called, what it asks for, and its adapters.</summary>
// Below 50,000 sat, the QR code of a payment link has only the Lightning invoice.
internal sealed class BitcoinRail(
    BitcoinSettings options, GrowrNode node, AccountsStore store, Lazy<Wallets> wallets, ILogger<BitcoinRail> log)
    : IWatchedRail, IHasTargets, IDisposable
{
    private readonly Lazy<BitcoinChain> _chain =
        new(() => new BitcoinChain(new BitcoinRpc(options), options.Network, node.Settings.Clock, log));

    private readonly AwaitedScans _scans = new(options.ScanWithin);

    /// <summary>Only where the rail <see cref="IsOffered"/>.</summary>
    public BitcoinChain Chain => _chain.Value;

    public string Name => "BITCOIN";
    public string Title => "Bitcoin";
    public PaymentRail Rail => PaymentRail.Bitcoin;
    public bool IsOffered => options.Rpc is not null;
    public bool HasInvoices => false;
    public int FirstNumber => 1;

    public IReadOnlyList<ProviderSetting> Settings { get; } =
    [
        .. from name in (string[])[WalletAccounts.CapitalSetting, WalletAccounts.LoansSetting]
           select new ProviderSetting(name, IsSecret: true)
           {
               Extract = pasted => WalletExport.DescriptorIn(pasted, options.Network, name),
           },
    ];

    public IReadOnlyList<RailToken> Tokens { get; } =
        [new(TokenAmount.Bitcoin, TokenAmount.BitcoinDigits) { UnitsMin = 50_000 }];

    // The wallets take this rail in their constructor, so they are made after it.
    private Wallets Wallets => wallets.Value;

    public string? AddressOf(string typed) => options.Network.Canonical(typed);

    public string? TargetOf(string typed) => options.Network.TargetIn(typed);

    public string UriOf(string place, string units) =>
        $"bitcoin:{place}?amount={TokenAmount.Satoshis(long.Parse(units, provider: null)).ToDecimalString()}";

    public string? AdviceFor(string why) => why switch
    {
        "NOT_RELAYED" => "The Bitcoin node refuses the payout, most likely because its fee is too low. Raise the fee.",
        "INPUTS_SPENT" => "The coins of this payout are spent. Wait until that transaction is confirmed.",
        _ => "The Bitcoin node has not taken the payout, so it is sent again. Tell the operator if this lasts.",
    };

    public int ConfirmationsFor(string token, string units) => long.Parse(units, provider: null) switch
    {
        < 50_000 => 1,
        < 10_000_000 => 3,
        _ => ChainRecords.ConfirmationsMax,
    };

    public async Task<WalletCheck> CheckAsync(IReadOnlyDictionary<string, string> settings, CancellationToken stop)
    {
        var accounts = WalletAccounts.Read(settings, options.Network);
        try
        {
            await Chain.TipAsync(stop);
            if (await Chain.RefusedMethodAsync(stop) is { } method)
                throw new RefusedError(
                    Codes.RailUnavailable, $"The chain node refuses {method}. Ask the operator to allow it.");
        }
        catch (ChainException failed)
        {
            throw new RefusedError(failed.ToRefusal());
        }
        return new($"{accounts.Capital.Id} {accounts.Loans.Id}",
            Enum.GetValues<Branch>().ToDictionary(branch => branch, branch => accounts.KeyAt(branch, 0).Address));
    }

    public async Task<bool> ShowsUseAsync(
        IReadOnlyDictionary<string, string> settings, IReadOnlyList<Branch> branches, CancellationToken stop)
    {
        var accounts = WalletAccounts.Read(settings, options.Network);
        var coins = await _scans.FindAsync($"{accounts.Capital.Id} {accounts.Loans.Id}",
                () => Chain.Scan.RunAsync([accounts.Capital, accounts.Loans]), stop)
            ?? throw new RefusedError(Codes.RailUnavailable, "The Bitcoin node is still checking that this wallet is "
                + "new. Enter it again in a few minutes. If this lasts, tell the operator.");
        return coins.Exists(coin => accounts.BranchOf(coin.Key) is var branch && branches.Contains(branch)
            && (branch > Branch.Loans || coin.Key.Number >= FirstNumber));
    }

    public IWatched Open(Wallet wallet) => wallet.Number == 0
        ? new BitcoinWatcher(Chain, store, wallet.Tenant, () => Wallets.OfAsync(wallet.Tenant, this))
        : new BitcoinWallet(Chain, store, wallet, address => Wallets.FindPlaceAsync(wallet.Tenant, this, address));

    public void Dispose()
    {
        if (_chain.IsValueCreated) Chain.Dispose();
    }
}
