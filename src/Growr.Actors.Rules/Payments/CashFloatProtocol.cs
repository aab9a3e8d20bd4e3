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
        /// <summary>The day of the deposit; null for <see cref="On"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

        /// <summary>True if it is only proposed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool NeedsApproval { get; init; }

        /// <inheritdoc cref="ProposeEntry.SharesReference"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool SharesReference { get; init; }

        /// <inheritdoc cref="CashDeposit.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        /// <inheritdoc cref="CashDeposit.Branch"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public int Branch { get; init; }

        IEntityCommand IEntityCommand.AsMeant =>
            this with { On = default, Collected = Money.Zero(Collected.Currency), NeedsApproval = false, Branch = 0 };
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
        /// <summary>True if it is only proposed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool NeedsApproval { get; init; }

        /// <inheritdoc cref="ProposeEntry.SharesReference"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool SharesReference { get; init; }

        /// <inheritdoc cref="CashDeposit.BankAccount"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? BankAccount { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default, NeedsApproval = false };
    }

    /// <summary>The office has counted cash of a person, who holds it no longer. VALIDATION for more than they hold.
    /// </summary>
    public sealed record HandOverCash(
        EntityId EntityId, CommandId CommandId, ActorId By, string Key, Money Amount, DateOnly On, Money Collected)
        : ICashFloatCommand
    {
        /// <summary>True if it is only proposed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool NeedsApproval { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { On = default, Collected = Amount, NeedsApproval = false };
    }

    /// <summary>An admin has seen a deposit at the bank. NOT_FOUND unless one with this reference counts.</summary>
    public sealed record ConfirmDeposit(EntityId EntityId, CommandId CommandId, ActorId By, string Reference)
        : ICashFloatCommand
    {
        /// <summary>Which of several with this reference; by default the oldest that nobody has seen.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Key { get; init; }
    }

    /// <summary>Proposes a manual entry. Its key is also the ID of the proposal.</summary>
    public sealed record ProposeEntry(
        EntityId EntityId, CommandId CommandId, ActorId By, string Key, CashFacts Facts, DateOnly Today)
        : ICashFloatCommand
    {
        /// <summary>As in <see cref="DepositCash"/>; null for the float of the office.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? Collected { get; init; }

        /// <summary>True if it may have the reference of another entry.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool SharesReference { get; init; }

        /// <summary>True posts it at once. The sender has checked the approval.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsApproved { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with
        {
            Today = default, Collected = null, SharesReference = false,
            Facts = Facts with { IsOfTransfer = false, Branch = 0 },
        };
    }

    /// <summary>An approved repayment takes held money. VALIDATION for more than is left. Its key counts once.
    /// </summary>
    public sealed record UseHeld(EntityId EntityId, CommandId CommandId, ActorId By, string Key, CashFacts Facts)
        : ICashFloatCommand;

    /// <summary>Undoes <see cref="UseHeld"/>, if that counts.</summary>
    public sealed record RestoreHeld(EntityId EntityId, CommandId CommandId, ActorId By, string Key)
        : ICashFloatCommand;

    /// <summary>Proposes to reverse an entry that counts.</summary>
    public sealed record ProposeReversal(
        EntityId EntityId, CommandId CommandId, ActorId By, string Key, string ProposalId, string Reason)
        : ICashFloatCommand
    {
        /// <summary>True if the entry is to be entered again.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool EnteredWrongly { get; init; }
    }

    /// <summary>Confirms or rejects a proposal that waits. The sender has checked the approval.</summary>
    public sealed record DecideProposal(
        EntityId EntityId, CommandId CommandId, ActorId By, string ProposalId, bool IsConfirmed) : ICashFloatCommand;
}

public interface ICashFloatEvent : IDomainEvent;

public static class CashFloatEvents
{
    public sealed record CashDeposited(EventMeta Meta, CashDeposit Deposit) : ICashFloatEvent;

    public sealed record CashWithdrawn(EventMeta Meta, CashDeposit Withdrawal) : ICashFloatEvent;

    public sealed record EntryProposed(EventMeta Meta, string Key, CashFacts Facts) : ICashFloatEvent;

    public sealed record ReversalProposed(EventMeta Meta, string Key, string ProposalId, string Reason)
        : ICashFloatEvent
    {
        /// <inheritdoc cref="CashFloatCommands.ProposeReversal.EnteredWrongly"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool EnteredWrongly { get; init; }
    }

    public sealed record ProposalDecided(EventMeta Meta, string Key, bool IsConfirmed) : ICashFloatEvent;

    public sealed record CashHandedOver(EventMeta Meta, string Key, Money Amount, DateOnly On) : ICashFloatEvent;

    public sealed record DepositConfirmed(EventMeta Meta, string Key) : ICashFloatEvent;

    /// <summary>The key of the entry that an event posts or reverses; null if it does neither.</summary>
    public static string? PostedBy(object @event) => @event switch
    {
        CashDeposited e => e.Deposit.Key,
        CashWithdrawn e => e.Withdrawal.Key,
        CashHandedOver e => e.Key,
        ProposalDecided { IsConfirmed: true } e => e.Key,
        _ => null,
    };
}

/// <summary>Cash that was brought to the bank.</summary>
/// <param name="Key">Key of the deposit.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="Reference">The bank's reference for the deposit.</param>
/// <param name="On">The day of the deposit.</param>
public sealed record CashDeposit(string Key, Money Amount, string Reference, DateOnly On)
{
    /// <summary>The number of the bank account. Null for the first one, 1020.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BankAccount { get; init; }

    /// <summary>Number of the branch whose cash it was; 0 for the head office.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Branch { get; init; }
}

public static class CashFloatQueries
{
    /// <summary>Answered with <see cref="CashFloatView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetCashFloat(EntityId EntityId) : IEntityQuery;

    /// <summary>Answered with <see cref="CashBookView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetCashBook(EntityId EntityId) : IEntityQuery;
}

/// <summary>All entries of one float, oldest first.</summary>
public sealed record CashBookView(ImmutableArray<CashEntry> Entries) : IWire;

/// <summary>Deposits that count, oldest first.</summary>
public sealed record CashFloatView(ImmutableArray<CashDeposit> Deposits, long Version) : IWire
{
    /// <summary>Cash that was drawn from the bank, oldest first; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CashDeposit>? Withdrawals { get; init; }

    /// <summary>Cash that was handed over to the office, oldest first; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CashDeposit>? Handovers { get; init; }

    /// <summary>Cash that a person has lost or spent, and below zero found; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<Money>? Differences { get; init; }
}
