using System.Collections.Concurrent;
using Akka.Actor;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Common;

/// <summary>What the entities in this process show of themselves, so that reading them takes no message.</summary>
public sealed class AwakeEntities : IExtension
{
    private readonly ConcurrentDictionary<EntityId, Window> _windows = [];
    private readonly Stored?[] _recent = new Stored?[4096];
    private int _count;
    private long _messages;
    private readonly Lock _working = new();
    private int _busy;
    private long _turns;
    private TaskCompletionSource? _idle;

    /// <summary>How many messages the entities have handled.</summary>
    public long Messages => Interlocked.Read(ref _messages);

    /// <summary>How often an entity has become busy or idle.</summary>
    public long Turns => Interlocked.Read(ref _turns);

    public int Count => _count;

    public static AwakeEntities In(ActorSystem system) => system.WithExtension<AwakeEntities, Provider>();

    /// <summary>Another member has taken a slot: its entities here may lack what that one has stored.</summary>
    public void Withdraw(int slot)
    {
        foreach (var (id, window) in _windows)
            if (EntityExtractor.ShardOf(id.Tenant) == slot) _windows.TryRemove(KeyValuePair.Create(id, window));
    }

    /// <summary>An organization's events were replaced, so the same numbers now name other events.</summary>
    public void ForgetEvents(TenantId tenant)
    {
        foreach (ref var stored in _recent.AsSpan())
            if (stored?.Entity.Tenant == tenant) stored = null;
    }

    /// <summary>Ends when no entity is loading, storing, or waiting for the answer to a step.</summary>
    public Task IdleAsync()
    {
        lock (_working)
            return _busy == 0
                ? Task.CompletedTask
                : (_idle ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    internal void SetBusy(Window window, bool isBusy)
    {
        if (window.IsBusy == isBusy) return;
        window.IsBusy = isBusy;
        lock (_working)
        {
            _turns++;
            _busy += isBusy ? 1 : -1;
            if (_busy > 0) return;
            _idle?.SetResult();
            _idle = null;
        }
    }

    internal void CountMessage() => Interlocked.Increment(ref _messages);

    internal void Open(EntityId id, Window window)
    {
        _windows[id] = window;
        Interlocked.Increment(ref _count);
    }

    internal void Close(EntityId id, Window window)
    {
        _windows.TryRemove(KeyValuePair.Create(id, window));
        Interlocked.Decrement(ref _count);
        SetBusy(window, false);
    }

    /// <returns>Null if the entity itself must be asked.</returns>
    internal IWire? Answer(IEntityQuery query)
    {
        if (!_windows.TryGetValue(query.EntityId, out var window) || window.Shown is not { } state) return null;
        window.WasRead = true;
        try { return state.Answer(query, window.Clock.GetUtcNow()); }
        catch (CheckpointException) { return null; }     // the entity knows a newer checkpoint, or mends this one
    }

    /// <returns>Null if the entity is not in this process, or is storing events.</returns>
    internal IEntityState? StateOf(EntityId id) => _windows.GetValueOrDefault(id)?.Shown;

    /// <summary>Keeps an event that is durable, until another one takes its place.</summary>
    internal void Remember(Stored stored)
    {
        if (_windows.GetValueOrDefault(stored.Entity) is { IsAsStored: true })
            Place(stored.Entity, stored.Seq) = stored;
    }

    /// <summary>
    /// Sees an event on its way to the journal, which replaces half a character. The entity keeps the half, and a book
    /// that was written from that would differ from one that is written again.
    /// </summary>
    internal void Compare(string entity, ReadOnlySpan<byte> json)
    {
        if (json.IndexOf(@"\uFFFD"u8) >= 0 && _windows.TryGetValue(EntityId.Parse(entity), out var window))
            window.IsAsStored = false;
    }

    /// <summary>An event that was stored a moment ago: its readers need neither parse nor apply it again.</summary>
    internal Stored? Recall(EntityId id, long seq) =>
        Place(id, seq) is { } known && known.Entity == id && known.Seq == seq ? known : null;

    private ref Stored? Place(EntityId id, long seq) => ref _recent[HashCode.Combine(id, seq) & (_recent.Length - 1)];

    internal sealed record Stored(EntityId Entity, long Seq, IDomainEvent Event, object? State);

    internal sealed class Window(TimeProvider clock)
    {
        private volatile IEntityState? _shown;

        public TimeProvider Clock => clock;

        /// <summary>
        /// Null while events are being stored. Readers of the journal can see those sooner than the entity does, and
        /// must not be answered from before them.
        /// </summary>
        public IEntityState? Shown { get => _shown; set => _shown = value; }

        public bool IsBusy { get; set; }
        public bool WasRead { get; set; }
        public bool IsAsStored { get; set; } = true;
    }

    internal sealed class Provider : ExtensionIdProvider<AwakeEntities>
    {
        public override AwakeEntities CreateExtension(ExtendedActorSystem system) => new();
    }
}
