namespace Growr.Actors.Common;

/// <summary>The replies every entity knows, by their names on the wire.</summary>
public static class CommonWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("entity.wake", typeof(WakeEntity)),
        new("entity.find-command", typeof(FindCommand)),
        new("home.find", typeof(HomeQueries.Find)),
        new("home.place", typeof(HomeReplies.Place)),
        new("reply.done", typeof(Replies.Done)),
        new("reply.refused", typeof(Replies.Refused)),
        new("reply.absent", typeof(Replies.Absent)),
        new("reply.not-understood", typeof(Replies.NotUnderstood)),
    ];
}
