using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Books;

/// <summary>
/// Follows the state of every entity of a tenant by the entities' own rules, so that a book shows exactly the record
/// the entity decided on. One thread gives it events; any thread may read.
/// </summary>
public sealed class JournalFold(IReadOnlyDictionary<string, JournalFold.Kind> kinds)
{
    private readonly Lock _turn = new();
    private readonly Dictionary<EntityId, Known> _heads = [];

    // Short entities. When the newer ones are too many, they become the older ones, and those are forgotten.
    private Dictionary<EntityId, Known> _newer = [], _older = [];
    private History _history = (_, _) => [];
    private Func<EntityId, bool> _isHoleAccepted = _ => false;
    private int _newerMax = int.MaxValue;
    private long _offset;

    /// <inheritdoc cref="JournalReader.ReadOf"/>
    public delegate IReadOnlyList<StoredEvent> History(IEnumerable<EntityId> entities, long upTo);

    /// <summary>From now on it keeps only so many short entities, and reads the events of others again.</summary>
    public JournalFold Forgetting(History history, int keptMax = 2_000)
    {
        (_history, _newerMax) = (history, keptMax / 2);
        return this;
    }

    /// <summary>Forgets, and passes holes, as the journal of a running node allows.</summary>
    internal JournalFold Following(JournalReader journal) =>
        Forgetting(journal.ReadOf).PassingHoles(journal.IsHoleAccepted);

    /// <summary>From now on it goes on behind missing events of the entities that are accepted, as they do.</summary>
    public JournalFold PassingHoles(Func<EntityId, bool> isAccepted)
    {
        _isHoleAccepted = isAccepted;
        return this;
    }

    /// <summary>Takes the next event of an entity.</summary>
    /// <returns>Null for kinds no book cares about.</returns>
    /// <exception cref="InvalidDataException">An event is missing or repeated: the journal was tampered
    /// with.</exception>
    public JournalEntry? Next(EntityId id, long seq, IDomainEvent @event, long offset) =>
        Next([new StoredEvent(offset, id, seq, @event)]).SingleOrDefault();

    /// <summary>The same for several. The entities that it has forgotten take one read together.</summary>
    public List<JournalEntry> Next(IEnumerable<StoredEvent> events)
    {
        var wanted = events.Where(one => kinds.ContainsKey(one.Entity.Kind)).ToList();
        var states = Find(isKept: false, wanted.DistinctBy(one => one.Entity)
            .Where(first => first is { Seq: > 1, State: null }).Select(first => first.Entity));
        var entries = wanted.ConvertAll(one =>
            new JournalEntry(one.Entity, one.Seq, one.Event, Apply(states, one), one.Offset));
        lock (_turn)
        {
            foreach (var (id, known) in states) Keep(id, known);
            if (wanted is [.., var last]) _offset = last.Offset;
        }
        return entries;
    }

    /// <summary>Number of the last event seen of an entity; 0 before the first.</summary>
    public long SeqOf(EntityId id) => Find(isKept: true, [id]).GetValueOrDefault(id)?.Seq ?? 0;

    /// <summary>The same without reading; 0 also for an entity that is forgotten.</summary>
    internal long KnownSeqOf(EntityId id)
    {
        lock (_turn) return Kept(id)?.Seq ?? 0;
    }

    /// <summary>The state of an entity; null before its first event.</summary>
    public object? StateOf(EntityId id) => StatesOf([id]).GetValueOrDefault(id);

    /// <summary>The states of those that have events. A page of a list is kept, a part of an export is not.</summary>
    public IReadOnlyDictionary<EntityId, object> StatesOf(IReadOnlyCollection<EntityId> ids) =>
        Find(isKept: ids.Count <= _newerMax / 8, ids).ToDictionary(one => one.Key, one => one.Value.State);

    /// <summary>Adds what cannot be read again quickly to the values of a checkpoint.</summary>
    internal void Save(Dictionary<string, object> values)
    {
        values[SeqsName] = _heads.ToDictionary(head => head.Key, head => head.Value.Seq);
        foreach (var (id, head) in _heads) values[$"{id}"] = head.State;
    }

    /// <returns>False, and nothing has changed, if the checkpoint has another form.</returns>
    internal bool TryResume(Checkpoint checkpoint)
    {
        if (checkpoint.Read(SeqsName, typeof(Dictionary<EntityId, long>)) is not Dictionary<EntityId, long> seqs)
            return false;
        var states = seqs.Keys.ToDictionary(id => id, id =>
            kinds.TryGetValue(id.Kind, out var kind) ? checkpoint.Read($"{id}", kind.Empty(id).GetType()) : null);
        if (states.ContainsValue(null)) return false;
        foreach (var (id, state) in states) _heads[id] = new Known(seqs[id], state!);
        _offset = checkpoint.Mark.Offset;
        return true;
    }

    private Dictionary<EntityId, Known> Find(bool isKept, IEnumerable<EntityId> ids)
    {
        var (found, forgotten, offset) = (new Dictionary<EntityId, Known>(), new HashSet<EntityId>(), 0L);
        lock (_turn)
        {
            offset = _offset;
            foreach (var id in ids)
                if (Kept(id) is { } known) found[id] = known;
                else if (kinds.GetValueOrDefault(id.Kind) is { IsHead: false }) forgotten.Add(id);
        }
        if (forgotten.Count == 0) return found;
        foreach (var stored in _history(forgotten, offset)) Apply(found, stored);
        lock (_turn)
            // Otherwise there may be newer states by now.
            if (isKept && offset == _offset)
                foreach (var id in forgotten.Where(found.ContainsKey)) Keep(id, found[id]);
        return found;
    }

    private object Apply(Dictionary<EntityId, Known> states, StoredEvent stored)
    {
        var (id, kind, before) = (stored.Entity, kinds[stored.Entity.Kind], states.GetValueOrDefault(stored.Entity));
        var next = (before?.Seq ?? 0) + 1;
        if (stored.State is null && stored.Seq != next && !(stored.Seq > next && _isHoleAccepted(id)))
            throw new InvalidDataException($"The journal of {id} jumps from event {before?.Seq ?? 0} to {stored.Seq}.");
        var state = stored.State ?? kind.Apply(before?.State ?? kind.Empty(id), stored.Event);
        states[id] = new Known(stored.Seq, state);
        return state;
    }

    private Known? Kept(EntityId id) =>
        _newer.GetValueOrDefault(id) ?? _older.GetValueOrDefault(id) ?? _heads.GetValueOrDefault(id);

    private void Keep(EntityId id, Known known)
    {
        (kinds[id.Kind].IsHead ? _heads : _newer)[id] = known;
        if (_newer.Count > _newerMax) (_older, _newer) = (_newer, []);
    }

    private const string SeqsName = "heads";

    private sealed record Known(long Seq, object State);

    /// <summary>How one kind of entity folds.</summary>
    public sealed record Kind(Func<EntityId, object> Empty, Func<object, IDomainEvent, object> Apply, bool IsHead)
    {
        /// <summary>For the many entities with few events.</summary>
        public static Kind Of<TState, TCommand, TEvent>()
            where TState : class, IAggregate<TState, TCommand, TEvent>
            where TCommand : class, IEntityCommand
            where TEvent : class, IDomainEvent =>
            Head<TState, TCommand, TEvent>(_ => true) with { IsHead = false };

        /// <summary>For the few with many events. They are never forgotten, and take only what books need.</summary>
        public static Kind Head<TState, TCommand, TEvent>(Func<TEvent, bool> isNeeded)
            where TState : class, IAggregate<TState, TCommand, TEvent>
            where TCommand : class, IEntityCommand
            where TEvent : class, IDomainEvent => new(TState.Empty,
            (state, @event) => isNeeded((TEvent)@event) ? ((TState)state).Apply((TEvent)@event) : state, IsHead: true);
    }
}
