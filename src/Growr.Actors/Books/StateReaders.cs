using Akka.Actor;

namespace Growr.Actors.Books;

/// <summary>
/// Those who wait for the states of a tenant's entities. Each is answered after a read of the journal that began after
/// the question, so the states show whatever the asker was told before.
/// </summary>
internal sealed class StateReaders
{
    private readonly List<(IActorRef Asker, bool WaitsForBacklog, long ReadsBefore)> _waiting = [];
    private long _reads;

    public bool AreWaiting => _waiting.Count > 0;

    public void Add(IActorRef asker, BooksQueries.GetStates query) =>
        _waiting.Add((asker, query.WaitsForBacklog, _reads));

    public void BeginRead() => _reads++;

    /// <param name="fold">Null if the tables could not be written.</param>
    /// <param name="hasMore">Whether the journal may have more.</param>
    public void EndRead(JournalFold? fold, bool hasMore)
    {
        if (!hasMore)
            Answer(fold is null ? new BooksReplies.Failing() : new BooksReplies.States(fold),
                (_, readsBefore) => readsBefore < _reads);
        else
            Answer(new BooksReplies.States(null), (waitsForBacklog, _) => !waitsForBacklog);
    }

    public void Fail() => Answer(new BooksReplies.Failing(), (_, _) => true);

    private void Answer(object reply, Func<bool, long, bool> isMeant)
    {
        foreach (var (asker, _, _) in _waiting.Where(one => isMeant(one.WaitsForBacklog, one.ReadsBefore)))
            asker.Tell(reply);
        _waiting.RemoveAll(one => isMeant(one.WaitsForBacklog, one.ReadsBefore));
    }
}
