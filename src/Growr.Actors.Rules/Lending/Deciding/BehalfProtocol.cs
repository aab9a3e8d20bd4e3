using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

public interface IBehalfCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/behalf/key</c>, one application that an agent or admin wants to make for a borrower, who agrees to it by a code.</summary>
public static class BehalfCommands
{
    /// <summary>Asks the borrower whether this loan may be applied for in her name.</summary>
    /// <param name="EntityId">The application to be.</param>
    /// <param name="CommandId">Same for a retry; the code follows from it.</param>
    /// <param name="By">Who wants to apply.</param>
    /// <param name="Borrower">For whom.</param>
    /// <param name="ProjectKey">Of which project.</param>
    /// <param name="Amount">How much.</param>
    /// <param name="Duration">Instalment periods.</param>
    /// <param name="CodeHash">Of the code that the borrower gets.</param>
    public sealed record AskBorrower(EntityId EntityId, CommandId CommandId, ActorId By, ActorId Borrower, ProjectKey ProjectKey, Money Amount, int Duration, string CodeHash) : IBehalfCommand
    {
        /// <summary>What was chosen about its due dates; null for nothing.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }
    }

    /// <summary>The borrower's code, used up by it. OTP_INVALID, OTP_EXPIRED or OTP_LOCKED; NOT_FOUND for anybody but who asked.</summary>
    public sealed record Agree(EntityId EntityId, CommandId CommandId, ActorId By, string CodeHash) : IBehalfCommand;
}

public interface IBehalfEvent : IDomainEvent;

public static class BehalfEvents
{
    public sealed record BorrowerAsked(EventMeta Meta, ActorId Borrower, ProjectKey ProjectKey, Money Amount, int Duration, string CodeHash, DateTimeOffset ExpiresAt) : IBehalfEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }
    }

    public sealed record AgreementCodeRejected(EventMeta Meta, Refusal Refusal) : IBehalfEvent
    {
        [JsonIgnore] public CommandVerdict? Verdict => new(Meta.CommandId, Refusal);
    }

    public sealed record BorrowerAgreed(EventMeta Meta) : IBehalfEvent;
}

public static class BehalfQueries
{
    public sealed record GetBehalf(EntityId EntityId) : IEntityQuery;
}

/// <summary>An application that waits for its borrower, or that she agreed to.</summary>
public sealed record BehalfView(ActorId By, ActorId Borrower, ProjectKey ProjectKey, Money Amount, int Duration, DateTimeOffset ExpiresAt, bool IsAgreed) : IWire
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }
}
