using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What a borrower has pledged.</summary>
[JsonConverter(typeof(CodeEnumConverter<CollateralKind>))]
public enum CollateralKind
{
    /// <summary>Land, or a building.</summary>
    Land,

    /// <summary>A vehicle or a boat.</summary>
    Vehicle,

    /// <summary>Machines, tools, stock or household goods.</summary>
    Goods,

    /// <summary>Animals.</summary>
    Livestock,

    /// <summary>Savings or shares, which another system holds.</summary>
    Savings,

    /// <summary>Anything else.</summary>
    Other,
}

/// <summary>Where an item of collateral stands.</summary>
[JsonConverter(typeof(CodeEnumConverter<CollateralStatus>))]
public enum CollateralStatus
{
    /// <summary>It secures the loan.</summary>
    Pledged,

    /// <summary>The loan is paid or cancelled, or admins have released the item.</summary>
    ToHandBack,

    /// <summary>It has left this loan.</summary>
    HandedBack,

    /// <summary>Its proceeds are a repayment. If that is reversed, the item is pledged again.</summary>
    Sold,
}

/// <summary>An item that secures a loan.</summary>
/// <param name="Number">Number of the item in its loan, from 1.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Value">What it is worth.</param>
/// <param name="ValuedOn">Day of that valuation.</param>
/// <param name="Cover">The percentage of its value that counts as cover.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="Proceeds">The repayment that its sale has brought; null unless it is SOLD.</param>
public sealed record CollateralItem(
    int Number, CollateralKind Kind, Money Value, DateOnly ValuedOn, RateE4 Cover, CollateralStatus Status,
    Money? Proceeds);

/// <summary>An item that is to secure a loan which is paid out.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Identifier">Its number or description.</param>
/// <param name="Value">What it is worth.</param>
/// <param name="ValuedOn">Day of that valuation.</param>
/// <param name="Cover">The percentage of its value that counts as cover.</param>
public sealed record NewCollateral(
    CollateralKind Kind, string Identifier, Money Value, DateOnly ValuedOn, RateE4 Cover);

/// <summary>How much of the running principal of a project is secured. A loan can count in both shares.</summary>
/// <param name="GuaranteedPercent">The share that guarantors stand for, without those who are over 30 days late
/// themselves. It is rounded down.</param>
/// <param name="PledgedPercent">The share that collateral covers, rounded down.</param>
public sealed record SecuredShares(int GuaranteedPercent, int PledgedPercent)
{
    /// <summary>Null if nothing is secured.</summary>
    public static SecuredShares? Of(Money guaranteed, Money pledged, Money principal) =>
        (guaranteed + pledged).IsPositive && principal.IsPositive
            ? new(PercentOf(guaranteed, principal), PercentOf(pledged, principal))
            : null;

    public static int PercentOf(Money part, Money principal) =>
        (int)Math.Min(100, 100m * part.MinorUnits / principal.MinorUnits);

    public bool IsPossible() => GuaranteedPercent is >= 0 and <= 100 && PledgedPercent is >= 0 and <= 100;
}

public interface ICollateralCommand : ILoanCommand;

public static class CollateralCommands
{
    /// <summary>Only for a draft, so that those who approve and the borrower see it. The identifier is sealed.
    /// </summary>
    public sealed record AddCollateral(
        EntityId EntityId, CommandId CommandId, ActorId By, CollateralKind Kind, string Identifier, Money Value,
        DateOnly ValuedOn, RateE4 Cover) : ICollateralCommand;

    /// <summary>Those of a list that is approved as a whole. CONFLICT unless the loan has had so many items.</summary>
    public sealed record ImportCollateral(
        EntityId EntityId, CommandId CommandId, ActorId By, int Known, ImmutableArray<NewCollateral> Items)
        : ICollateralCommand;

    /// <summary>For an item that is to be handed back, or for any item of a draft.</summary>
    public sealed record HandBackCollateral(EntityId EntityId, CommandId CommandId, ActorId By, int Number)
        : ICollateralCommand;
}

public interface ICollateralEvent : ILoanEvent
{
    int Number { get; }
}

public static class CollateralEvents
{
    public sealed record CollateralAdded(
        EventMeta Meta, LoanKey LoanKey, int Number, CollateralKind Kind, string Identifier, Money Value,
        DateOnly ValuedOn, RateE4 Cover) : ICollateralEvent;

    /// <summary>Two admins have freed it, or with a payment have noted its sale.</summary>
    public sealed record CollateralReleased(
        EventMeta Meta, LoanKey LoanKey, int Number, ActorId ProposedBy, string Reason, PaymentKey? Proceeds)
        : ICollateralEvent;

    public sealed record CollateralHandedBack(EventMeta Meta, LoanKey LoanKey, int Number) : ICollateralEvent;
}
