using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Common;

/// <summary>
/// What an entity answered to each command of the last thirty days. Rebuilt from events, so that it survives restarts;
/// refusals that changed nothing are not remembered, they are decided anew.
/// </summary>
public sealed record CommandMemory
{
    /// <summary>How long a command id is remembered, from its event's instant on.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(30);

    // Two periods, so that the older one can be forgotten as a whole. All of it is from before the newer one began.
    private Items<CommandId, Remembered> Newer { get; init; } = new();
    private Items<CommandId, Remembered> Older { get; init; } = new();
    private DateTimeOffset NewerSince { get; init; }

    /// <summary>The answer given before to a command id, if it is still known at an instant.</summary>
    public Remembered? Find(CommandId id, DateTimeOffset now) =>
        (Newer.GetValueOrDefault(id) ?? Older.GetValueOrDefault(id)) is { } known && now - known.At <= Kept
            ? known
            : null;

    /// <summary>Takes in an event; <paramref name="version"/> is its place among the entity's events.</summary>
    public CommandMemory Learn(IDomainEvent @event, long version)
    {
        var (id, at) = (@event.Meta.CommandId, @event.Meta.At);
        var memory = (at - NewerSince > Kept ? new CommandMemory { Older = Newer, NewerSince = at } : this)
            .With(id, new Remembered(@event.Meta.CommandDigest, version, at, Find(id, at)?.Refusal));
        return @event.Verdict is { } verdict && memory.Find(verdict.CommandId, at) is { } judged
            ? memory.With(verdict.CommandId, judged with { Refusal = verdict.Refusal })
            : memory;
    }

    private CommandMemory With(CommandId id, Remembered answer) => this with { Newer = Newer.SetItem(id, answer) };

    /// <param name="Digest">Of the command's content.</param>
    /// <param name="Version">The entity's version right after it.</param>
    /// <param name="At">When it was decided.</param>
    /// <param name="Refusal">The no that was stored over it, if any.</param>
    public sealed record Remembered(string Digest, long Version, DateTimeOffset At, Refusal? Refusal);
}
