using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;

namespace Growr.Actors.Marketplace.Remote;

/// <summary>What an investor asks of a lender on another node.</summary>
[JsonConverter(typeof(CodeEnumConverter<RemoteAction>))]
public enum RemoteAction
{
    /// <summary>The request for an invitation.</summary>
    RequestInvitation,

    /// <summary>The amount, for which the lender makes a contract.</summary>
    AcceptInvitation,

    /// <summary>The signature of the contract.</summary>
    SignContract,

    /// <summary>Leaving before the contract is signed.</summary>
    RejectInvitation,

    /// <summary>Leaving after it is signed.</summary>
    WithdrawIntent,

    /// <summary>A new contact, or a new account for repayments.</summary>
    ChangeDetails,

    /// <summary>A waiver, which lets the project lend although it breaks its senior terms.</summary>
    WaiveBreach,
}

/// <summary>The amount of a contract, and the source that it comes through.</summary>
public sealed record RemoteTerms(Money Amount, string SourceId);

/// <summary>The due days and limits of a senior contract, and its yearly rate.</summary>
public sealed record SeniorPromise(SeniorTerms Terms, RateE4 Rate);

/// <summary>A step that waits for the lender's answer.</summary>
/// <param name="Id">The command ID of every try.</param>
/// <param name="Action">What is asked.</param>
/// <param name="At">When the investor took the step.</param>
/// <param name="Arguments">A JSON object, encrypted, because the investor typed it.</param>
/// <param name="Before">The lender's newest intent at that time; null if there was none.</param>
/// <param name="Terms">What the investor accepts with this step; null for other steps.</param>
public sealed record RemoteStep(
    CommandId Id, RemoteAction Action, DateTimeOffset At, string Arguments, IntentFacts? Before, RemoteTerms? Terms)
{
    /// <summary>A lender remembers a command ID for 30 days. After that, a repeat could be done twice.</summary>
    public const int RepeatedDays = 25;

    /// <summary>The last day of a waiver; null for other steps.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? Until { get; init; }

    /// <summary>Whether the step leads towards a payment.</summary>
    [JsonIgnore]
    public bool Commits =>
        Action is RemoteAction.RequestInvitation or RemoteAction.AcceptInvitation or RemoteAction.SignContract;

    public bool IsOverdue(DateTimeOffset now) => now >= At.AddDays(RepeatedDays);
}

/// <summary>What the rules need of a verified statement. Its text is kept elsewhere, encrypted.</summary>
/// <param name="Digest">The name of that text. It is the same for statements that differ only in their time.</param>
/// <param name="Version">The version of the lender's entity.</param>
/// <param name="Intent">The intent that is under way, or else the last one.</param>
/// <param name="Acknowledged">All payments that were ever confirmed. An honest lender's sum never falls.</param>
/// <param name="IsFunded">Whether any of its intents is FUNDED.</param>
public sealed record StatementFacts(string Digest, long Version, IntentFacts Intent, Money Acknowledged, bool IsFunded)
{
    /// <inheritdoc cref="Investing.Statement.ContactHash"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ContactHash { get; init; }
}

/// <summary>One intent in a statement. <paramref name="PayTo"/> is a hash of where the money is to go.</summary>
public sealed record IntentFacts(
    IntentId Id, IntentStatus Status, RemoteTerms? Terms, string? ContractHash, string? PayTo)
{
    /// <summary>Null unless a senior contract is offered or in force, in a project with senior terms.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SeniorPromise? Promise { get; init; }
}

public interface IRemoteIntentCommand : IEntityCommand;

/// <summary>The first six open a step, and are ILLEGAL_STATE while one is open. Visits send the others.</summary>
public static class RemoteIntentCommands
{
    /// <summary>Begins a round of investing. DUPLICATE while one is under way.</summary>
    public sealed record Request(EntityId EntityId, CommandId CommandId, ActorId By, string Arguments)
        : IRemoteIntentCommand;

    public sealed record Commit(EntityId EntityId, CommandId CommandId, ActorId By, string Arguments, RemoteTerms Terms)
        : IRemoteIntentCommand;

    /// <summary>CONFLICT if the lender's contract is another one, or is not for what the investor accepted.</summary>
    public sealed record Sign(EntityId EntityId, CommandId CommandId, ActorId By, string Arguments, string ContractHash)
        : IRemoteIntentCommand
    {
        // The node makes the signature, with the time in it.
        IEntityCommand IEntityCommand.AsMeant => this with { Arguments = "" };
    }

    /// <summary>Declines the invitation, or withdraws from a signed contract.</summary>
    public sealed record Leave(EntityId EntityId, CommandId CommandId, ActorId By, string Arguments)
        : IRemoteIntentCommand;

    /// <summary>Gives a new contact or account for a signed contract.</summary>
    public sealed record Change(EntityId EntityId, CommandId CommandId, ActorId By, string Arguments)
        : IRemoteIntentCommand;

    /// <summary>Lets the project lend until a day, although it breaks its senior terms.</summary>
    public sealed record Waive(EntityId EntityId, CommandId CommandId, ActorId By, string Arguments, DateOnly Until)
        : IRemoteIntentCommand;

    /// <summary>Adds a line to the investor's ledger. It counts at once, and needs no step.</summary>
    public sealed record WriteLine(EntityId EntityId, CommandId CommandId, ActorId By, SealedLine Line)
        : IRemoteIntentCommand;

    /// <summary>A statement has something that this node did not know.</summary>
    /// <param name="EntityId">The investment.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Entries">The new versions of entries as a JSON list, encrypted; null without any.</param>
    /// <param name="Lines">The investor's own lines that this node has lost by a restore.</param>
    public sealed record Learn(
        EntityId EntityId, CommandId CommandId, ActorId By, string? Entries, ImmutableArray<SealedLine> Lines)
        : IRemoteIntentCommand;

    /// <summary>The lender states this now. Null means that it does not know the investment.</summary>
    public sealed record Hear(EntityId EntityId, CommandId CommandId, ActorId By, StatementFacts? Facts)
        : IRemoteIntentCommand
    {
        /// <summary>The step that this statement answers, and that ends with it.</summary>
        public CommandId? Answers { get; init; }

        /// <summary>Payments that the kept statement has acknowledged although they were refused, and this one lacks.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Money? Refused { get; init; }

        /// <summary>True if the kept statement is a former host's, and the investor misses none of its entries.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool Supersedes { get; init; }
    }

    /// <summary>The lender has refused a step. The refusal is encrypted, because it may quote the step.</summary>
    public sealed record EndStep(EntityId EntityId, CommandId CommandId, ActorId By, CommandId Step, string Refusal)
        : IRemoteIntentCommand;

    /// <summary>A step is not sent again. It ends with this refusal, unless the statement shows it as done.</summary>
    public sealed record GiveUp(EntityId EntityId, CommandId CommandId, ActorId By, CommandId Step, string Refusal)
        : IRemoteIntentCommand;
}

public interface IRemoteIntentEvent : IDomainEvent;

public static class RemoteIntentEvents
{
    public sealed record StepOpened(EventMeta Meta, RemoteStep Step) : IRemoteIntentEvent;

    public sealed record StepEnded(EventMeta Meta, string? Refusal) : IRemoteIntentEvent;

    /// <summary>With <paramref name="IsBehind"/>, the lender knows less than it has signed before.</summary>
    public sealed record StatementHeard(EventMeta Meta, StatementFacts? Facts, bool IsBehind) : IRemoteIntentEvent;

    public sealed record LineWritten(EventMeta Meta, SealedLine Line) : IRemoteIntentEvent;

    /// <summary>The lender has stated entries for the first time, or differently. They are encrypted.</summary>
    public sealed record EntriesStated(EventMeta Meta, string Entries) : IRemoteIntentEvent;
}

/// <summary>Is answered with the <see cref="RemoteIntent"/> itself.</summary>
public sealed record GetRemoteIntent(EntityId EntityId) : IEntityQuery;
