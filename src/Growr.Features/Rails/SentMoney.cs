using Growr.Actors.Rails;

namespace Growr.Features.Rails;

/// <summary>A payment that the node sends to a borrower, or a refund that it sends to an investor.</summary>
/// <param name="Key">Key of the payment or refund.</param>
/// <param name="LoanKey">Key of the loan; "-" for a refund to an investor.</param>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Amount">The amount.</param>
/// <param name="OrderedAt">When an admin let the node send it.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="Doubt">Why it needs an admin; null if it needs none.</param>
/// <param name="Proof">The provider's ID of the transfer; null until it is known.</param>
/// <param name="Why">The provider's code for a failure, or its last one while the payout is open;
/// null if it gave none.</param>
public sealed record SentMoney(
    PaymentKey Key, LoanKey LoanKey, string Provider, Money Amount, DateTimeOffset OrderedAt, PayoutStatus Status,
    PayoutDoubt? Doubt, string? Proof, string? Why)
{
    internal static readonly LoanKey NoLoan = new("-");

    /// <summary>
    /// What `why` means and what to do, or what holds a payout from a wallet up, in English. Null without such a
    /// reason, and once a failure was seen.
    /// </summary>
    public string? Advice { get; init; }

    /// <summary>What the office has to sign, in Base64; null unless it may be signed now.</summary>
    public string? Psbt { get; init; }

    /// <summary>What miners or routing get, in SAT; null until it is known, and for mobile money.</summary>
    public Money? Fee { get; init; }

    /// <summary>The whole address that a wallet pays to; null for mobile money, and after an erasure.</summary>
    public string? Target { get; init; }

    /// <summary>What the target gets from a wallet; null for mobile money, and until a refund is sent.</summary>
    public TokenAmount? Tokens { get; init; }

    /// <summary>By which `tokens` follows from the amount; null without them.</summary>
    public ExchangeRate? Rate { get; init; }

    /// <summary>More about a payout from a wallet; null for mobile money.</summary>
    public WalletPayoutDetails? FromWallet { get; init; }

    public override string ToString() => $"payout {Key}: {Status} {Doubt}";
}

/// <summary>What only a payout from a wallet has.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="IntentId">ID of the intent that is repaid; null for money to a borrower.</param>
/// <param name="OrderedBy">ID of the admin who has sent the payment, or ordered the refund.</param>
/// <param name="Manner">How the money leaves; null until a refund is sent.</param>
/// <param name="IsOut">True once it was signed, sent or seen.</param>
/// <param name="HasOldRate">True if it must not be paid before `renewPayout`.</param>
/// <param name="IsListed">True while `walletPayouts` has it.</param>
/// <param name="Proposal">What one admin has said by `settlePayout`; null if none waits for a second.</param>
public sealed record WalletPayoutDetails(
    ProjectKey ProjectKey, IntentId? IntentId, ActorId OrderedBy, PayoutManner? Manner, bool IsOut, bool HasOldRate,
    bool IsListed, PayoutProposal? Proposal)
{
    /// <summary>Keys of all payouts in its newest `psbt`, which share the fee equally; empty if it is alone.</summary>
    public IReadOnlyList<PaymentKey> Batch { get; init; } = [];

    /// <summary>True while it must not be signed or sent; `advice` says why.</summary>
    public bool IsHeld { get; init; }

    /// <summary>True if the wallet has not tried to pay it, so that `settlePayout` can stop it at once.</summary>
    public bool IsRefused { get; init; }
}
