using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Payments;

public interface ICashFloatCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/floats/userId</c>, what one person who takes cash has brought to the bank of it.</summary>
public static class CashFloatCommands
{
    /// <summary>
    /// Cash was brought to the bank. VALIDATION for more than the person has, and for nothing; DUPLICATE for a reference that person used before.
    /// A deposit's key is granted once.
    /// </summary>
    /// <param name="EntityId">The person's float.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="DepositKey">Of the deposit.</param>
    /// <param name="Amount">More than zero.</param>
    /// <param name="Reference">The bank's.</param>
    /// <param name="On">The tenant's business date.</param>
    /// <param name="Collected">All cash the person has taken in this currency so far, as the payments say.</param>
    public sealed record DepositCash(EntityId EntityId, CommandId CommandId, ActorId By, string DepositKey, Money Amount, string Reference, DateOnly On, Money Collected) : ICashFloatCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { On = default, Collected = Money.Zero(Collected.Currency) };
    }

    /// <summary>Cash was drawn from the bank. DUPLICATE for a reference that this float has.</summary>
    /// <param name="EntityId">The float of <see cref="CashFloat.Office"/>.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Key">Of the withdrawal.</param>
    /// <param name="Amount">More than zero.</param>
    /// <param name="Reference">The bank's.</param>
    /// <param name="On">The tenant's business date.</param>
    /// <param name="ValueDate">The day it was drawn; null for <paramref name="On"/>.</param>
    public sealed record WithdrawCash(
        EntityId EntityId, CommandId CommandId, ActorId By, string Key, Money Amount, string Reference, DateOnly On,
        DateOnly? ValueDate) : ICashFloatCommand
    {
        IEntityCommand IEntityCommand.AsMeant => this with { On = default };
    }
}

public interface ICashFloatEvent : IDomainEvent;

public static class CashFloatEvents
{
    public sealed record CashDeposited(EventMeta Meta, CashDeposit Deposit) : ICashFloatEvent;

    [Since(Releases.Third)]
    public sealed record CashWithdrawn(EventMeta Meta, CashDeposit Withdrawal) : ICashFloatEvent;
}

/// <summary>Cash that was brought to the bank.</summary>
/// <param name="Key">Key of the deposit.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="Reference">The bank's reference for the deposit.</param>
/// <param name="On">Business date on which the deposit was entered.</param>
public sealed record CashDeposit(string Key, Money Amount, string Reference, DateOnly On);

public static class CashFloatQueries
{
    /// <summary>Answered with <see cref="CashFloatView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetCashFloat(EntityId EntityId) : IEntityQuery;
}

/// <summary>Deposits, oldest first.</summary>
public sealed record CashFloatView(ImmutableArray<CashDeposit> Deposits, long Version) : IWire
{
    /// <summary>Cash that was drawn from the bank, oldest first; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CashDeposit>? Withdrawals { get; init; }

    /// <summary>Deposits and withdrawals.</summary>
    [JsonIgnore]
    public IEnumerable<CashDeposit> Slips => Deposits.Concat(Withdrawals ?? []);
}
