using Akka.Actor;

namespace Growr.Actors.Books;

/// <summary>
/// Those who wait for the states of a tenant's entities. Each is answered after a read of the journal that began after
/// the question, so the states show whatever the asker was told before.
/// </summary>
internal sealed class StateReaders
{
    private readonly List<(IActorRef Asker, bool WaitsForReplay, long ReadsBefore)> _waiting = [];
    private long _reads;
    private bool _isReplaying;

    public bool AreWaiting => _waiting.Count > 0;

    public void Add(IActorRef asker, BooksQueries.GetStates query) =>
        _waiting.Add((asker, query.WaitsForReplay, _reads));

    /// <summary>The journal is read from its start.</summary>
    public void BeginReplay() => _isReplaying = true;

    public void BeginRead() => _reads++;

    public void EndRead(JournalFold fold, bool hasMore)
    {
        _isReplaying &= hasMore;
        if (!hasMore)
            Answer(new BooksReplies.States(fold), (_, readsBefore) => readsBefore < _reads);
        else if (_isReplaying)
            Answer(new BooksReplies.States(null), (waitsForReplay, _) => !waitsForReplay);
    }

    public void Fail() => Answer(new BooksReplies.Failing(), (_, _) => true);

    private void Answer(object reply, Func<bool, long, bool> isMeant)
    {
        foreach (var (asker, _, _) in _waiting.Where(one => isMeant(one.WaitsForReplay, one.ReadsBefore)))
            asker.Tell(reply);
        _waiting.RemoveAll(one => isMeant(one.WaitsForReplay, one.ReadsBefore));
    }
}
