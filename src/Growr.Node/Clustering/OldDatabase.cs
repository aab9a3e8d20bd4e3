using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>Tells an operator what a database lacks that was restored from an old backup.</summary>
internal static class OldDatabase
{
    /// <summary>A line for each stopped organization, and one for those that are gone. Empty if none is.</summary>
    /// <param name="node">Has opened the books of all organizations.</param>
    /// <param name="cores">On its disk.</param>
    public static List<string> Losses(GrowrNode node, MemberCoreStorage cores)
    {
        var losses = (
            from organization in node.Organizations
            let why = node.Homes?.Fence.WhyNotStored(organization.Id)
            where why is not null
            select $"{organization.Label} is stopped. {why} {Missing(node.BooksOf(organization.Id).WrittenTo)} If "
                + $"there is none, stop all members and run growr book accept-loss {organization.Id}."
        ).ToList();
        if (cores.Forgotten() is [])
            return losses;
        // Those of organizations that were deleted while this member was away, and those that were given up.
        var known = node.Tenancy.Deletions.All.SelectMany(node.Tenancy.Deletions.BooksOf)
            .Concat(node.Organizations.SelectMany(one => BookCores.NamesOf(one.Id, one.BookEditions ?? [])))
            .Concat(cores.Forgotten().Select(BookWriter.CoreNameOf).OfType<string>());
        foreach (var name in known)
            node.Keys.Writer(name);
        if (cores.Forgotten() is { Count: > 0 } books)
            losses.Add($"The database is an old copy: it lacks the organizations of {books.Count} books on this disk, "
                + $"which were made later. Restore the newest backup. {Missing(books.Max(BookWriter.OffsetOf))}");
        return losses;
    }

    private static string Missing(long events) =>
        $"The missing backup has at least {events} events, as growr backup verify counts them.";
}
