using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Node.Jobs;

internal static class Idling
{
    /// <summary>
    /// Ends when no step, book, list or job has anything due. Work that waits for a later time is not due.
    /// </summary>
    public static Task IdleAsync(this GrowrNode node) => node.IdleAsync(withBooks: true);

    /// <summary>Waiting for books and lists costs a read of the journal for each organization.</summary>
    public static async Task IdleAsync(this GrowrNode node, bool withBooks)
    {
        var entities = AwakeEntities.In(node.Actors);
        // Each part can give work to the others, but only through an entity.
        for (long seen = -1; seen != entities.Turns;)
        {
            seen = entities.Turns;
            await entities.IdleAsync();
            await node.Journal.AnnounceAsync();
            // The writer of an organization that is being deleted can end without an answer.
            await Task.WhenAll(node.Books.Where(one => node.FindOrganization(one.Key) is not null)
                .Select(one => one.Value)
                .Where(books => withBooks && books.IsWritten && !books.IsClosed).Select(books => books.ListedAsync()));
            await node.Get<Scheduler>().IdleAsync();
        }
    }
}
