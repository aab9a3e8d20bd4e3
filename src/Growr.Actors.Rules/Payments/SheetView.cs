using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>All that is known of a collection sheet.</summary>
public sealed record SheetView(
    string Id, string GroupId, ActorId AgentId, DateOnly On, Currency Currency, DateTimeOffset OpenedAt,
    ImmutableArray<SheetLine> Lines) : IWire
{
    public SheetStatus Status { get; init; }

    /// <summary>Who has submitted it; null if nobody has.</summary>
    public ActorId? SentBy { get; init; }

    /// <summary>Why it waits.</summary>
    public ImmutableArray<SheetHold> Holds { get; init; } = [];

    /// <summary>The admins whose entries another admin must approve, if the sheet waits or has a problem.</summary>
    public ImmutableArray<ActorId> EnteredBy { get; init; } = [];

    public ImmutableArray<SheetConflict> Conflicts { get; init; } = [];

    /// <summary>The admin whose proposal to cancel it waits.</summary>
    public ActorId? CancelProposedBy { get; init; }

    /// <summary>Why it was cancelled or is proposed to be, sealed.</summary>
    public string? Reason { get; init; }

    public long Version { get; init; }

    /// <summary>The agent who had it on the day of its meeting, and so can still send it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActorId? FormerAgentId { get; init; }

    /// <summary>True once a person has said whose it is. It then no longer follows its group.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAgentNamed { get; init; }

    /// <summary>How often it was opened again after a cancellation.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Reopenings { get; init; }

    /// <summary>The day to which its meeting was moved.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? MovedTo { get; init; }

    /// <summary>True if no amounts were ever entered on it.</summary>
    [JsonIgnore]
    public bool IsBlank => SentBy is null && Lines.All(line => line.Number == 0);

    [JsonIgnore]
    public bool CanReopen => Status == SheetStatus.Cancelled && IsBlank;

    [JsonIgnore] public bool HasConflict => Conflicts.Any(one => !one.IsSettled);

    [JsonIgnore]
    public bool NeedsAdmin => Status == SheetStatus.Waiting
        || (Status == SheetStatus.Booked && (HasConflict || Lines.Any(line => line.Problem is not null)));

    public Money Sum(Func<SheetLine, Money> amount) =>
        Lines.Aggregate(Money.Zero(Currency), (sum, line) => sum + amount(line));

    /// <summary>Cash that the agent has taken, and that no loan has yet. Only an approved correction lowers it.
    /// </summary>
    public Money Unbooked() => Sum(line =>
        Money.Max(line.Booked, Money.Max(line.Paid, line.PaidBefore ?? line.Paid)) - line.Booked);
}

/// <summary>One loan of a sheet.</summary>
/// <param name="Loan">As it was when the sheet was opened.</param>
/// <param name="Sent">The amount that was submitted.</param>
/// <param name="Paid">The same after corrections.</param>
/// <param name="Booked">The amount of the payment that counts; zero without one.</param>
public sealed record SheetLine(SheetLoan Loan, Money Sent, Money Paid, Money Booked)
{
    /// <summary>What was paid before a correction that waits; null without one.</summary>
    public Money? PaidBefore { get; init; }

    /// <summary>The payment that counts.</summary>
    public PaymentKey? PaymentKey { get; init; }

    /// <summary>It grows with each correction and each new try, so that each has a payment of its own.</summary>
    public int Number { get; init; }

    /// <summary>Why it is not booked as it should be.</summary>
    public Refusal? Problem { get; init; }

    /// <summary>Why it was last corrected, sealed.</summary>
    public string? Reason { get; init; }

    [JsonIgnore] public LoanKey LoanKey => Loan.LoanKey;

    /// <inheritdoc cref="SheetAmount.KeyOf"/>
    [JsonIgnore] public LoanKey Key => SheetAmount.KeyOf(LoanKey, Loan.Guarantee);

    [JsonIgnore] public bool IsToBook => Paid != Booked && Problem is null;

    public SheetAmount With(Money amount) => new(LoanKey, amount) { Guarantee = Loan.Guarantee };
}
