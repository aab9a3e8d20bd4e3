using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Features.Investing;

/// <summary>Bitcoin that only two of investor, organization and arbiter can move. It is not capital.</summary>
/// <param name="Descriptor">For the wallets of all three. Keep a copy: it leads to the money without the node.</param>
/// <param name="Address">Where the investor pays: the first address of the descriptor.</param>
/// <param name="ClaimAddress">Where a claim goes: the project's address in the contract.</param>
/// <param name="RefundAddress">Where a refund goes: the investor's address for repayments.</param>
/// <param name="Owed">What the contract leaves to pay, at the present rate and without the fee; null if nothing, or
/// without a rate.</param>
/// <param name="Deposits">Payments of at least 2,000 sat to the address, oldest first.</param>
/// <param name="Transfers">Claims and refunds that are prepared and not yet in a block.</param>
/// <param name="Trouble">Why the chain cannot be read now; null if it can.</param>
public sealed record EscrowView(
    string Descriptor, string Address, string ClaimAddress, string RefundAddress, TokenAmount? Owed,
    ImmutableArray<EscrowDeposit> Deposits, ImmutableArray<EscrowTransfer> Transfers, string? Trouble)
{
    public override string ToString() => "escrow";
}

/// <summary>One payment into an escrow.</summary>
/// <param name="Proof">Its transaction and the number of its output.</param>
/// <param name="Amount">How much was paid in.</param>
/// <param name="Confirmations">The number of blocks that confirm it.</param>
/// <param name="Fate">Where the money is now.</param>
/// <param name="SpentBy">The transaction that takes it out; null without one.</param>
/// <param name="BlocksToRefund">Blocks until the investor can take it back alone.</param>
/// <param name="RefundAt">When that will be, at ten minutes a block.</param>
public sealed record EscrowDeposit(string Proof, TokenAmount Amount, int Confirmations, EscrowFate Fate,
    string? SpentBy, int BlocksToRefund, DateTimeOffset RefundAt);

/// <summary>A prepared transaction out of an escrow.</summary>
/// <param name="Kind">Whether it is a claim or a refund.</param>
/// <param name="Psbt">The transaction to sign, in Base64. Hand it in with `signEscrow`.</param>
/// <param name="ToProject">What the project gets.</param>
/// <param name="ToInvestor">What goes back to the investor.</param>
/// <param name="Fee">What the network gets.</param>
/// <param name="SignedBy">Whose signatures the node has.</param>
/// <param name="IsSent">Whether it was seen waiting for a block.</param>
public sealed record EscrowTransfer(EscrowExit Kind, string Psbt, TokenAmount ToProject, TokenAmount ToInvestor,
    TokenAmount Fee, ImmutableArray<EscrowParty> SignedBy, bool IsSent);

/// <summary>A way out of an escrow.</summary>
[JsonConverter(typeof(CodeEnumConverter<EscrowExit>))]
public enum EscrowExit
{
    /// <summary>To the project, by two signatures.</summary>
    Claim,

    /// <summary>To the investor, by two signatures, at any time.</summary>
    EarlyRefund,

    /// <summary>To the investor, who signs alone, after 4,320 blocks.</summary>
    Refund,
}

/// <summary>Somebody who has a key of an escrow.</summary>
[JsonConverter(typeof(CodeEnumConverter<EscrowParty>))]
public enum EscrowParty
{
    /// <summary>The investor who opened it.</summary>
    Investor,

    /// <summary>The organization, with its account for capital.</summary>
    Organization,

    /// <summary>The third party that the source names.</summary>
    Arbiter,
}

/// <summary>What has become of a payment into an escrow.</summary>
[JsonConverter(typeof(CodeEnumConverter<EscrowFate>))]
public enum EscrowFate
{
    /// <summary>It is in the escrow.</summary>
    Held,

    /// <summary>A transaction that takes it out waits for a block.</summary>
    Leaving,

    /// <summary>It went to the project, and any surplus to the investor.</summary>
    Claimed,

    /// <summary>It went back to the investor.</summary>
    Refunded,

    /// <summary>Some or all of it went to an address that the contract does not have.</summary>
    SpentElsewhere,

    /// <summary>It left in a block that the Bitcoin node had deleted, so its receiver is not known.</summary>
    SpentUnseen,
}
