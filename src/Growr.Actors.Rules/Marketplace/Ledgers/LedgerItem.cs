using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>How the lender's word and the investor's fit together for one transfer.</summary>
[JsonConverter(typeof(CodeEnumConverter<ItemState>))]
public enum ItemState
{
    /// <summary>The investor has noted a payment, and the lender has no entry for it.</summary>
    OnItsWay,

    /// <summary>The lender counts the payment.</summary>
    Booked,

    /// <summary>The lender has the payment, but it fits no contract.</summary>
    OwedBack,

    /// <summary>Only the lender says that the refund was sent.</summary>
    Stated,

    /// <summary>Both say that the money has reached the investor: a refund, or a payment that was sent back.</summary>
    Confirmed,

    /// <summary>Money has reached the investor, and the lender has no entry for it.</summary>
    NotStated,

    /// <summary>The investor disputes the entry, or has noted another amount or day.</summary>
    Disputed,

    /// <summary>The entry is missing, altered or reverted, and the investor has not accepted that.</summary>
    Changed,

    /// <summary>The entry no longer counts, and the investor agrees that no money moved.</summary>
    Void,
}

/// <summary>One transfer between an investor and a project, with what each side says of it.</summary>
public sealed record LedgerItem
{
    /// <summary>Whether the two sides agree.</summary>
    public required ItemState State { get; init; }

    /// <summary>INCOMING for the investor's payment, OUTGOING for a refund.</summary>
    public required FundingDirection PaymentType { get; init; }

    /// <summary>What the money is; PRINCIPAL while the lender has no entry.</summary>
    public FundingKind Kind { get; init; }

    /// <summary>Key of the lender's entry; null without one.</summary>
    public FundingKey? FundingKey { get; init; }

    /// <summary>The amount of the entry, or else of the investor's line.</summary>
    public required Money Amount { get; init; }

    /// <summary>The part of that amount that the lender says it has withheld as tax; null for none.</summary>
    public Money? WithheldTax { get; init; }

    /// <summary>The day of the entry, or else of the investor's line.</summary>
    public required DateOnly On { get; init; }

    /// <summary>The reference of the transfer.</summary>
    public string? Reference { get; init; }

    /// <summary>Whether the lender's newest statement counts it.</summary>
    public bool Counts { get; init; }

    /// <summary>Whether the lender has reverted the entry.</summary>
    public bool IsReverted { get; init; }

    /// <summary>The investor's note of this payment.</summary>
    public LedgerLine? Payment { get; init; }

    /// <summary>The investor's newest confirmation of what has arrived for it.</summary>
    public LedgerLine? Arrival { get; init; }

    /// <summary>The investor's dispute, while it is open.</summary>
    public LedgerLine? Dispute { get; init; }

    /// <summary>Whether the investor's day and the lender's are further apart than a bank's delay explains.</summary>
    public bool HasOtherDay { get; init; }

    /// <summary>A digest of the entry, which changes with it; null without an entry.</summary>
    public string? Digest { get; init; }

    /// <summary>What has left the investor.</summary>
    public Money Paid() => PaymentType == FundingDirection.Outgoing || State == ItemState.Void ? None
        : Payment?.Amount ?? Amount;

    /// <summary>What the lender says that it has sent, after tax.</summary>
    public Money Transferred() => Amount - (WithheldTax ?? None);

    /// <summary>What the investor has confirmed, with tax and charges.</summary>
    public Money Confirmed() => Arrival?.Gross() ?? None;

    /// <summary>A refund that counts, and that the investor has neither confirmed nor disputed.</summary>
    public Money Stated() =>
        PaymentType == FundingDirection.Outgoing && Counts && (Arrival ?? Dispute) is null ? Amount : None;

    private Money None => Money.Zero(Amount.Currency);
}
