using System.Collections.Immutable;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Watching;

/// <summary>Where and how much to pay on a chain or by Lightning.</summary>
/// <param name="Address">The address; null for an invoice.</param>
/// <param name="Invoice">The invoice; null for an address.</param>
/// <param name="Uri">A link that opens a wallet, also for a QR code; null where links are not safe.</param>
/// <param name="Token">What to send, such as BTC.</param>
/// <param name="Units">How much, in the token's smallest unit: satoshis for BTC.</param>
/// <param name="Digits">A whole token has 10 to this power of units.</param>
/// <param name="Rate">Price of a whole token in the project's currency; null where none is needed.</param>
/// <param name="Until">The end of the rate and of the invoice. Later money to an address counts too, at the rate of
/// its confirmation.</param>
public sealed record PayToView(
    string? Address, string? Invoice, string? Uri, string Token, string Units, int Digits, string? Rate,
    DateTimeOffset Until)
{
    /// <summary>For a place that was given with an amount.</summary>
    internal static PayToView Of(IWatchedRail kind, GivenPlace given) => new(
        given.Invoice is null ? given.Place : null, given.Invoice,
        kind.UriOf(given.Invoice ?? given.Place, given.Units!), given.Token, given.Units!,
        kind.TokenOf(given.Token, "token").Digits,
        given.Quote?.Rate is { } rate && !rate.IsFixed() ? rate.Value : null, given.Until);
}

/// <summary>Capital that the node waits for.</summary>
/// <param name="Code">Tells this announcement from others.</param>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="Provider">Name of the rail, such as BITCOIN.</param>
/// <param name="Amount">The amount in the project's currency.</param>
/// <param name="PayTo">Where and how much to pay.</param>
internal sealed record AnnouncedFunding(string Code, IntentId IntentId, string Provider, Money Amount, PayToView PayTo);

/// <summary>How your organization's wallet on a rail stands.</summary>
/// <param name="IsConnected">True if it gives addresses or invoices.</param>
/// <param name="IsWatched">True if the node looks for money, also in former wallets or at typed addresses.</param>
/// <param name="Tokens">What can be paid; the first is the default.</param>
/// <param name="LastBlock">The last block that was read; null if there is none.</param>
/// <param name="ReadUntil">All payments before this time are known; null if nothing is watched.</param>
/// <param name="Gap">The most addresses in a row that were given and not paid.</param>
/// <param name="AsksUsedBefore">True after a restore: `connectRail` then needs `usedBefore`.</param>
/// <param name="Proposal">What waits for a second admin; null if nothing does.</param>
internal sealed record RailWallet(
    bool IsConnected, bool IsWatched, ImmutableArray<string> Tokens, long? LastBlock, DateTimeOffset? ReadUntil,
    int Gap, bool AsksUsedBefore, WalletProposal? Proposal)
{
    /// <summary>What the wallet can do; null on a chain, and without a wallet.</summary>
    public WalletAbilities? Abilities { get; init; }

    /// <summary>True from a gap of 15: raise the gap limit in your wallet, or it may not show new money.</summary>
    public bool IsGapLarge => Gap >= WalletAddresses.GapWarnedAt;
}

/// <summary>A wallet that waits for `confirmRail`.</summary>
/// <param name="Id">ID of exactly these settings.</param>
/// <param name="ProposedBy">ID of the first admin.</param>
/// <param name="ProposedAt">When it was proposed.</param>
/// <param name="Settings">What was entered, without secrets.</param>
/// <param name="Label">By what the wallet can be recognized; null if its addresses do that.</param>
/// <param name="IsSameWallet">True if it only changes settings of the wallet that is connected.</param>
/// <param name="IsUsedBefore">True if it is only to be watched.</param>
/// <param name="AddressesToType">How many first addresses `confirmRail` needs: 0, 1 or 2.</param>
internal sealed record WalletProposal(
    string Id, ActorId ProposedBy, DateTimeOffset ProposedAt, ImmutableArray<RailSettingView> Settings, string? Label,
    bool IsSameWallet, bool IsUsedBefore, int AddressesToType)
{
    /// <summary>What the wallet will be able to do; null on a chain.</summary>
    public WalletAbilities? Abilities { get; init; }
}

/// <summary>What a Lightning wallet can do besides taking repayments and capital.</summary>
/// <param name="Pays">True if the node can send payouts from it.</param>
/// <param name="TakesGifts">True if it makes the invoices that a Lightning address and zaps need.</param>
/// <param name="TellsBalance">True if the node can read its balance, and so notices money that leaves unlisted.</param>
internal sealed record WalletAbilities(bool Pays, bool TakesGifts, bool TellsBalance);
