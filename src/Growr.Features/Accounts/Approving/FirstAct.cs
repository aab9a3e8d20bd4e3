using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>The proposal, order or entry that a second person is to confirm.</summary>
/// <param name="By">The account in which it was made.</param>
/// <param name="TimeOn">Finds when. It is asked only where the answer can change the decision.</param>
internal sealed record FirstAct(ActorId By, Func<GrowrNode, ActTime> TimeOn)
{
    /// <summary>Without its time, an act counts as that of everybody who could ever sign in to the account.</summary>
    public static implicit operator FirstAct(ActorId by) => At(by, null);

    public static FirstAct At(ActorId by, DateTimeOffset? at) => new(by, _ => ActTime.At(at));

    /// <summary>For an entity whose state lacks the time: the newest event of a kind is the act.</summary>
    public static FirstAct Last<TEvent>(ActorId by, EntityId entity, Func<TEvent, bool>? isMeant = null)
        where TEvent : IDomainEvent =>
        Among<TEvent>(by, entity, events => events.Where(isMeant ?? (_ => true)).TakeLast(1));

    /// <summary>For an act of several events. Those of other accounts are left out after the choice.</summary>
    public static FirstAct Among<TEvent>(
        ActorId by, EntityId entity, Func<IEnumerable<TEvent>, IEnumerable<TEvent>> choose)
        where TEvent : IDomainEvent => new(by, node =>
    {
        var types = node.Features.Messages.All.Where(wire => wire.Type.IsAssignableTo(typeof(TEvent)));
        var events = choose(node.Journal.ReadSome(entity, types).Select(stored => (TEvent)stored.Event));
        var times = events.Where(one => one.Meta.By == by).Select(one => one.Meta.At).ToList();
        return times is [] ? ActTime.Unknown : new(times.Min(), times.Max());
    });
}
