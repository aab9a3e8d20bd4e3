using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Lightning through the organization's own wallet, which is reached by Nostr Wallet Connect.</summary>
/// <remarks>That one protocol reaches several wallets.</remarks>
internal sealed class LightningRail(GrowrNode node, LightningSettings options) : IWatchedRail, IHasTargets, IDisposable
{
    public const string Connection = "connection", PayoutsUpTo = "payoutsUpTo", PayoutsPerDay = "payoutsPerDay";

    // Each wallet keeps a connection, and many use the same relay.
    private readonly Lazy<OutsideWeb> _web = new(() => new(node.Settings, atOnceMax: int.MaxValue));

    public string Name => "LIGHTNING";

    public string Title => "Lightning";

    public PaymentRail Rail => PaymentRail.Lightning;

    public bool IsOffered => options.Network is not null;

    public bool HasInvoices => true;

    public IReadOnlyList<ProviderSetting> Settings { get; } =
    [
        new(Connection, IsSecret: true),
        new(PayoutsUpTo, IsRequired: false),
        new(PayoutsPerDay, IsRequired: false),
    ];

    public IReadOnlyList<RailToken> Tokens { get; } = [new(TokenAmount.Bitcoin, TokenAmount.BitcoinDigits)];

    /// <summary>Only its own wallet sees what comes to a typed Lightning address.</summary>
    public string? AddressOf(string typed) => null;

    public string? TargetOf(string typed) => LightningWallet.TargetOf(typed, options.Network!, _web.Value);

    public string? UriOf(string place, string units) => LightningTarget.Scheme + place;

    public int ConfirmationsFor(string token, string units) => 1;

    public Task<WalletCheck> CheckAsync(IReadOnlyDictionary<string, string> settings, CancellationToken stop)
    {
        var link = LinkIn(settings);
        if (link.Relays.Count == 0)
            throw RefusedError.Invalid("settings", "The connection needs a public relay that begins with wss://.");
        // A custodian may have one key for all its customers.
        var account = $"{link.WalletKey}:{link.Secret.Public}";
        var label = $"{link.Relays[0].IdnHost} {link.WalletKey} {link.Secret.Public}";
        return Task.FromResult(new WalletCheck(account, new Dictionary<Branch, string>()) { Label = label });
    }

    public async Task<Dictionary<string, string>> TryAsync(
        TenantId tenant, IReadOnlyDictionary<string, string> settings, CancellationToken stop)
    {
        using var client = ClientOf(settings);
        var traits = await new WalletTrial(client, options.Network!, InvoiceChecks.MarkOf(tenant), node.Settings.Clock)
            .RunAsync(Pays(settings), stop);
        return traits.AsSettings();
    }

    public WalletAbilities? AbilitiesOf(IReadOnlyDictionary<string, string> settings) =>
        new(Pays(settings), WalletTraits.In(settings).Gifts != GiftForm.None, WalletTraits.In(settings).TellsBalance);

    public string? AdviceFor(string why) => NwcAdvice.ForPayout(why);

    public IWatched Open(Wallet wallet)
    {
        if (!wallet.Settings.ContainsKey(Connection)) return new WalletLeftBehind();
        var (settings, mark) = (wallet.Settings, InvoiceChecks.MarkOf(wallet.Tenant));
        return new LightningWallet(ClientOf(settings), options.Network!, mark, _web.Value, node.Settings.Clock)
        {
            PayoutsUpTo = LimitIn(settings, PayoutsUpTo),
            PayoutsPerDay = LimitIn(settings, PayoutsPerDay),
            Traits = WalletTraits.In(settings),
        };
    }

    public void Dispose()
    {
        if (_web.IsValueCreated) _web.Value.Dispose();
    }

    private NwcClient ClientOf(IReadOnlyDictionary<string, string> settings) =>
        new(LinkIn(settings), _web.Value, node.Settings.Clock, options.AnswerWithin)
        {
            Traits = WalletTraits.In(settings),
        };

    private static bool Pays(IReadOnlyDictionary<string, string> settings) =>
        Math.Min(LimitIn(settings, PayoutsUpTo), LimitIn(settings, PayoutsPerDay)) > 0;

    private static long LimitIn(IReadOnlyDictionary<string, string> settings, string name) =>
        LightningJson.NumberIn(settings.GetValueOrDefault(name, "0"))
        ?? throw RefusedError.Invalid("settings", "Write the limits of payouts in whole satoshis, such as 50000.");

    private NwcLink LinkIn(IReadOnlyDictionary<string, string> settings) =>
        NwcLink.Read(settings[Connection], _web.Value) ?? throw RefusedError.Invalid(
            "settings", "Copy the whole connection from the wallet. It begins with nostr+walletconnect://.");
}
