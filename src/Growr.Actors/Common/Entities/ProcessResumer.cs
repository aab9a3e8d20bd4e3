using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>
/// After a start, wakes every entity that has a process step open, so that it goes on with it. Without this a step cut short by a crash would wait until somebody
/// happens to speak to its entity. Few at a time: people are answered meanwhile.
/// </summary>
public static class ProcessResumer
{
    /// <summary>Notes who has a step open, so that the next start need not read what is old by then.</summary>
    public static void NoteOpen(Database journal, CancellationToken stop) => new OpenSteps(journal).Find(stop);

    /// <param name="system">Runs the entities.</param>
    /// <param name="journal">What they stored.</param>
    /// <param name="isHere">Which organizations to look after; null for all.</param>
    /// <param name="stop">Ends it.</param>
    /// <returns>How many entities were woken.</returns>
    public static async Task<int> ResumeAsync(ActorSystem system, Database journal, Func<TenantId, bool>? isHere = null, CancellationToken stop = default)
    {
        var (router, woken) = (new EntityRouter(system), 0);
        var open = await Task.Run(() => new OpenSteps(journal).Find(stop), stop);
        await Parallel.ForEachAsync(open.Select(EntityId.Parse).Where(id => isHere?.Invoke(id.Tenant) != false), new ParallelOptions { MaxDegreeOfParallelism = AtATimeMax, CancellationToken = stop }, async (id, _) =>
        {
            // Any answer says that it is in memory, and has taken up its step.
            try { await router.Ask(new FindCommand(id, new CommandId("wake")), AnswerTime); }
            catch (AskTimeoutException) { /* It is slow to read, and gets the message below afterwards. */ }
            catch (UnknownKindException) { return; }
            // One that was in memory already may be pausing between two tries.
            router.Tell(new WakeEntity(id));
            Interlocked.Increment(ref woken);
        });
        return woken;
    }

    private const int AtATimeMax = 4;
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(15);
}
