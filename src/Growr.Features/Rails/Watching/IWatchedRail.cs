using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// A network on which the node finds payments by itself. One service for the whole node, which its feature adds with
/// <see cref="WatchingParts.WatchedRail"/>. It only translates. Unless it <see cref="IsOffered"/>, only its names
/// are read.
/// </summary>
internal interface IWatchedRail
{
    /// <summary>In upper case, as the API and stored events have it.</summary>
    string Name { get; }

    /// <summary>As people know it.</summary>
    string Title { get; }

    PaymentRail Rail { get; }

    /// <summary>Whether the operator's options allow it.</summary>
    bool IsOffered { get; }

    /// <summary>
    /// True where places are invoices, and each wallet is asked. False on a chain, which is read once for all wallets
    /// of an organization.
    /// </summary>
    bool HasInvoices { get; }

    /// <summary>What an organization enters to connect a wallet.</summary>
    IReadOnlyList<ProviderSetting> Settings { get; }

    /// <summary>The first is the default.</summary>
    IReadOnlyList<RailToken> Tokens { get; }

    /// <summary>The token of a sighting, which may be one that no payer is asked for; null if it is unknown.</summary>
    RailToken? SeenToken(string name) => Tokens.FirstOrDefault(token => token.Name == name);

    /// <summary>The one form of a typed address, as sightings have it; null if it is not one of this network.</summary>
    string? AddressOf(string typed);

    /// <summary>Addresses with a lower number are the office's own: watched, and never given to a payer.</summary>
    int FirstNumber => 0;

    /// <summary>The link that opens a wallet; null where links are not safe.</summary>
    /// <param name="place">An address or an invoice.</param>
    /// <param name="units">In the token's smallest unit.</param>
    string? UriOf(string place, string units);

    /// <summary>From how many confirmations money counts; at least 1.</summary>
    int ConfirmationsFor(string token, string units);

    /// <summary>Checks settings, and tries them. It may be repeated.</summary>
    /// <exception cref="RefusedError">VALIDATION or RAIL_UNAVAILABLE, in a sentence without secrets.</exception>
    Task<WalletCheck> CheckAsync(IReadOnlyDictionary<string, string> settings, CancellationToken stop);

    /// <summary>After <see cref="CheckAsync"/>: tries what depends on the organization, and refuses alike.</summary>
    /// <returns>What it has found out about the wallet. This is stored as further settings.</returns>
    Task<Dictionary<string, string>> TryAsync(
        TenantId tenant, IReadOnlyDictionary<string, string> settings, CancellationToken stop) =>
        Task.FromResult<Dictionary<string, string>>([]);

    /// <summary>What a wallet with these stored settings can do; null where all wallets can do the same.</summary>
    WalletAbilities? AbilitiesOf(IReadOnlyDictionary<string, string> settings) => null;

    /// <summary>What the code with which a payout was not taken means, and what to do; null if nothing.</summary>
    string? AdviceFor(string why) => null;

    /// <summary>Whether the chain shows that some branches were used beyond the office's own addresses.</summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE: it cannot tell yet.</exception>
    Task<bool> ShowsUseAsync(
        IReadOnlyDictionary<string, string> settings, IReadOnlyList<Branch> branches, CancellationToken stop) =>
        Task.FromResult(false);

    /// <summary>An adapter, without any IO. It is kept until the settings change, then disposed if it can be.</summary>
    IWatched Open(Wallet wallet);
}

/// <summary>Something that a rail moves.</summary>
/// <param name="Name">Such as BTC or USDT0.</param>
/// <param name="Digits">Decimal digits of its smallest unit.</param>
/// <param name="IsDollar">True if one counts as a US dollar, false if as a bitcoin.</param>
internal sealed record RailToken(string Name, int Digits, bool IsDollar = false)
{
    /// <summary>Less than this is not asked of a payer. Whatever comes counts.</summary>
    public long UnitsMin { get; init; } = 1;
}

/// <summary>What good settings stand for. Only keyed hashes of it are stored.</summary>
/// <param name="Account">The same for settings that reach the same money, such as with other limits.</param>
/// <param name="Keys">For each branch of addresses its first address, by which the next host knows the wallet
/// too. Branches with one address share their numbers. Empty for invoices.</param>
internal sealed record WalletCheck(string Account, IReadOnlyDictionary<Branch, string> Keys)
{
    /// <summary>By what a second admin recognizes a wallet without addresses; never a secret.</summary>
    public string? Label { get; init; }

    public override string ToString() => "check of a wallet";
}

/// <summary>A row of numbered addresses in a wallet. Its number is stored.</summary>
internal enum Branch
{
    Capital,
    Loans,

    /// <summary>Change addresses are never given to a payer. Only money from outside is an arrival there.</summary>
    CapitalChange,
    LoansChange,
}
