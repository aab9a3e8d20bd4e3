using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Rails;

/// <summary>Where the prompt on a borrower's phone stands.</summary>
[JsonConverter(typeof(CodeEnumConverter<PromptStatus>))]
public enum PromptStatus
{
    /// <summary>None is wanted.</summary>
    None,

    /// <summary>It is about to be sent.</summary>
    Due,

    /// <summary>It may be on the phone.</summary>
    Sent,

    /// <summary>The provider says that it was paid, but has given no receipt yet.</summary>
    PaidWithoutReceipt,

    /// <summary>Money with its code has arrived, or it was declined, or it has run out.</summary>
    Over,
}

/// <summary>A repayment that was announced.</summary>
/// <param name="Provider">By which it is to come.</param>
/// <param name="LoanKey">For which loan.</param>
/// <param name="Amount">Any other amount counts, too.</param>
/// <param name="WantsPrompt">Whether the borrower is asked on their phone.</param>
public sealed record ExpectedFacts(string Provider, LoanKey LoanKey, Money Amount, bool WantsPrompt)
{
    /// <summary>Number of the guarantee whose guarantor pays; null for the borrower.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Guarantee { get; init; }
}

public interface IExpectedCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/expected/code</c>, with a <see cref="PaybillCode"/>.</summary>
public static class ExpectedCommands
{
    /// <summary>DUPLICATE if the code is taken.</summary>
    public sealed record Announce(EntityId EntityId, CommandId CommandId, ActorId By, ExpectedFacts Facts)
        : IExpectedCommand;

    /// <summary>Granted once: a second prompt might be paid, too.</summary>
    public sealed record BeginPrompt(EntityId EntityId, CommandId CommandId, ActorId By) : IExpectedCommand;

    /// <summary>What the provider has said of the prompt, short of a receipt.</summary>
    public sealed record HearOfPrompt(
        EntityId EntityId, CommandId CommandId, ActorId By, RailOutcome Outcome, string? Ticket) : IExpectedCommand;

    /// <summary>Money with this code is stored, or nobody waits for it any more. The code stays good.</summary>
    public sealed record EndPrompt(EntityId EntityId, CommandId CommandId, ActorId By) : IExpectedCommand;
}

public interface IExpectedEvent : IDomainEvent;

public static class ExpectedEvents
{
    public sealed record Announced(EventMeta Meta, ExpectedFacts Facts, DateTimeOffset Until) : IExpectedEvent;

    public sealed record PromptMoved(EventMeta Meta, PromptStatus Status, string? Ticket) : IExpectedEvent;
}

/// <summary>Answered with <see cref="ExpectedView"/> or <see cref="Replies.Absent"/>.</summary>
public sealed record GetExpected(EntityId EntityId) : IEntityQuery;

public sealed record ExpectedView(
    string Code, ExpectedFacts Facts, DateTimeOffset At, DateTimeOffset Until, PromptStatus Prompt, string? Ticket)
    : IWire;
