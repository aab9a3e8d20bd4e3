using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tests.Common;

namespace Growr.Host.Tests.Node.Entities;

/// <summary>A <see cref="Tally"/> that has checkpoints.</summary>
internal sealed record LongTally(Tally Tally) : IAggregate<LongTally, ITallyCommand, ITallyEvent>
{
    /// <summary>Adding this amount makes an event that cannot be serialized.</summary>
    public const int Unwritable = 16;

    public static WireTypes Types { get; } =
        WireTypes.Of(CommonWire.Types, TallyWire.Types, [new("tallies.noted", typeof(Noted))]);

    public static bool IsLong => true;

    public ProcessStep? PendingStep => Tally.PendingStep;

    /// <summary>Lets a test look at the entity just as it decides on a command.</summary>
    public static ConcurrentDictionary<CommandId, Action> OnDeciding { get; } = [];

    public static LongTally Empty(EntityId id) => new(Tally.Empty(id));

    public Decision<ITallyEvent> Decide(ITallyCommand command, EventMeta meta)
    {
        if (OnDeciding.TryRemove(command.CommandId, out var look))
            look();
        return command is TallyCommands.Add { Amount: Unwritable }
            ? Decision.Accept<ITallyEvent>(new Noted(meta, null!))
            : Tally.Decide(command, meta);
    }

    public LongTally Apply(ITallyEvent @event) => @event is Noted ? this : new(Tally.Apply(@event));

    public IWire Answer(IEntityQuery query) => Tally.Answer(query);

    public Decision<ITallyEvent> Settle(object reply, EventMeta meta) => Tally.Settle(reply, meta);

    internal sealed record Noted(EventMeta Meta, string Text) : ITallyEvent;
}
