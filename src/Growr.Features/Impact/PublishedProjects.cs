using System.Collections.Concurrent;
using Growr.Actors.Books;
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
        from book in BooksOf(lender, name)
        select (lender, book);

    public IEnumerable<PublishedProject> All() => node.Organizations.SelectMany(Of);

    /// <summary>Empty for an organization whose books cannot be read.</summary>
    public IReadOnlyList<PublishedProject> Of(Organization lender) => node.Guard.Read(lender.Id, () =>
        from loans in BooksOf(lender, "loans")
        from projects in BooksOf(lender, "projects")
        from project in Read(lender, loans, projects)
        select project);

    private IEnumerable<BookHandle> BooksOf(Organization lender, string? name) => node.Has(lender.Id)
        ? node.BooksOf(lender.Id).Handles.Where(book => book.Kind.IsPublic && (name is null || book.Kind.Name == name))
        : [];

    private PublishedProject[] Read(Organization lender, BookHandle loans, BookHandle projects)
    {
        object now = (lender.Version, loans.Core.Head.TreeHash, projects.Core.Head.TreeHash);
        if (!_read.TryGetValue(lender.Id, out var known) || !known.Seen.Equals(now))
            _read[lender.Id] = known = (now, [.. PublishedProject.In(lender, loans, projects.Read())]);
        return known.Projects;
    }
}
