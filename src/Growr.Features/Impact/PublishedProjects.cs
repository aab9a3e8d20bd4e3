using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;

namespace Growr.Features.Impact;

/// <summary>The published figures of all organizations. Anybody may ask, so a book is read only when it has grown.
/// </summary>
internal sealed class PublishedProjects(GrowrNode node)
{
    private readonly ConcurrentDictionary<TenantId, (object Seen, PublishedProject[] Projects)> _read = [];

    /// <summary>The public books of a name. A sandbox has none, and those out of service are left out.</summary>
    public IEnumerable<(Organization Lender, BookHandle Book)> Books(string? name = null) =>
        from lender in node.Organizations
        where node.Has(lender.Id)
        from book in node.BooksOf(lender.Id).Handles
        where book.Kind.IsPublic && (name is null || book.Kind.Name == name)
        select (lender, book);

    public IEnumerable<PublishedProject> All() =>
        Books("loans").Join(Books("projects"), one => one.Lender.Id, one => one.Lender.Id,
            (loans, projects) => Of(loans.Lender, loans.Book, projects.Book)).SelectMany(some => some);

    private PublishedProject[] Of(Organization lender, BookHandle loans, BookHandle projects)
    {
        try
        {
            object now = (lender.Version, loans.Core.Head.TreeHash, projects.Core.Head.TreeHash);
            if (!_read.TryGetValue(lender.Id, out var known) || !known.Seen.Equals(now))
                _read[lender.Id] = known = (now, [.. PublishedProject.In(lender, loans, projects.Read())]);
            return known.Projects;
        }
        catch (CoreOutOfServiceException)
        {
            // One organization's book must not hide those of the others. Its operator has an alarm.
            return [];
        }
    }
}
