using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Impact;
using Growr.Features.Registers;

namespace Growr.Features.Newcomers;

/// <summary>The lenders that guests see: those of this node, and those of the nodes that it watches.</summary>
/// <remarks>
/// A lender is listed again only when its organization, its public book or its day has changed. Each request compares
/// these in memory instead of waiting for news, so it sees every change that this process knows.
/// </remarks>
internal sealed class Market(
    GrowrNode node, PublishedProjects published, ProjectDueDates dueDates, INetworkMarket network)
{
    private readonly ConcurrentDictionary<(TenantId, string), (object Head, object Value)> _read = [];
    private readonly ConcurrentDictionary<TenantId, Listing> _listings = [];

    /// <param name="only">Leaves out all but this project of this node.</param>
    /// <param name="withScores">Whether to compute each reputation, which reads all cosignatures.</param>
    public async Task<List<MarketLender>> AllAsync(ProjectKey? only = null, bool withScores = false) => only is null
        ? [.. await network.AddToAsync(Own(only: null), withScores)]
        : [.. Own(only).Select(lender => lender with { Projects = lender.Projects.Where(one => one.Key == only) })];

    /// <exception cref="RefusedError">NOT_FOUND: this node has no such project.</exception>
    public Organization LenderOf(ProjectKey key, Func<MarketLender, IEnumerable<ListedProject>> among) =>
        Own(key).FirstOrDefault(lender => among(lender).Any(project => project.Key == key))?.Own
        ?? throw RefusedError.NotFound("No such project.");

    /// <summary>The lender whose front page this node shows; null if the node has none, or several.</summary>
    /// <remarks>It is named even without a public profile, because members must know where they sign in.</remarks>
    public Organization? OnlyLender() =>
        node.Organizations
            .Where(lender => lender is { IsSandbox: false, IsFund: false, Status: not OrganizationStatus.Moved })
            .Take(2).ToList() is [{ Status: OrganizationStatus.Active } only] ? only : null;

    /// <summary>The due dates of a lender's public projects that take capital; null without any.</summary>
    public List<ListedDueDates>? DueDatesOf(Organization lender) =>
        Read(lender, "projects", OffersIn)?.Where(project => project.TakesCapital)
            .Select(project => dueDates.Of(lender.Id, project.Key)).OfType<ListedDueDates>().ToList()
            is [_, ..] dates ? dates : null;

    /// <summary>The capital that a project has taken in and not paid back, from the rounded public rows.</summary>
    public Money? Raised(Organization lender, ListedProject project) =>
        Read(lender, "funding", book => book.Rows(BookKeys.AllFunding).Select(row => row.Value)
            .Where(row => row.Text("kind") != "YIELD")
            .AggregateBy(row => row.Text("projectKey"), 0L, (sum, row) => sum + MinorUnitsIn(row)).ToDictionary())
            is { } sums
            ? new Money(Math.Max(0, sums.GetValueOrDefault(project.Key.Value)), project.Currency)
            : null;

    // A reversed row stays in the book, beside a row in the other direction.
    private static long MinorUnitsIn(JsonObject row) => (row.Text("paymentType") == "INCOMING" ? 1 : -1)
        * Money.Parse(row.Text("amount"), Currency.Parse(row.Text("currency"))).MinorUnits;

    /// <param name="only">Leaves out the lenders without this project.</param>
    private List<MarketLender> Own(ProjectKey? only)
    {
        var days = new Dictionary<string, DateOnly>();
        List<Listing> listings =
        [
            .. from lender in node.Organizations
               where lender.Status != OrganizationStatus.Suspended && node.Has(lender.Id)
               where !node.Guard.HasStopped(lender.Id)
               from listing in node.Guard.Read(lender.Id, () => ListingOf(lender, TodayOf(lender)))
               where listing.Lender.Projects.Any(project => only is null || project.Key == only)
               select listing,
        ];
        var unread = dueDates.Follow([.. listings.SelectMany(listing => listing.Accounts)]);
        return [.. listings.Select(listing => listing.Lender).Where(lender => !unread.Contains(lender.Own!.Id))];

        DateOnly TodayOf(Organization organization) => days.TryGetValue(organization.TimeZone, out var today)
            ? today
            : days[organization.TimeZone] = DateOnly.FromDateTime(
                TimeZoneInfo.ConvertTimeBySystemTimeZoneId(node.Now, organization.TimeZone).Date);
    }

    /// <returns>Nothing for a lender whose public book of projects is missing or out of service.</returns>
    private Listing[] ListingOf(Organization lender, DateOnly today)
    {
        var books = node.BooksOf(lender.Id);
        if (_listings.TryGetValue(lender.Id, out var known) && known.IsCurrent(lender, books, today))
            return [known];
        if (PublicBook(lender, "projects") is not { } book)
            return [];
        // The head is taken first, so that a commit during the reading shows as a change.
        var head = book.Core.Head;
        if (Read(lender, "projects", OffersIn) is not { } projects)
            return [];
        var listed = new MarketLender(lender.Name, lender.Country, today, projects, FiguresOf(lender))
        {
            Own = lender,
            Profile = lender.PublicProfile,
            DueDatesOf = project => dueDates.Known(lender.Id, project),
            Site = node.Settings.PublicUrl == NodeSettings.PublicUrlDefault ? null : node.Settings.PublicUrl,
        };
        var accounts = projects.FindAll(project => project.TakesCapital)
            .ConvertAll(project => FundingGateway.IdOf(lender.Id, project.Key));
        return [_listings[lender.Id] = new Listing(listed, books, book, head, accounts)];
    }

    // They are read whenever somebody goes through them, so they follow the book of loans, and cost others nothing.
    private IEnumerable<ProjectFigures> FiguresOf(Organization lender)
    {
        foreach (var project in published.Of(lender))
            yield return new ProjectFigures(project.Key, project.Currency, project.Months);
    }

    private static List<ListedProject> OffersIn(BookReader book) =>
    [
        .. from row in book.Rows(BookKeys.AllProjects)
           where row.Value.Text("status") == "ACTIVATED"
           select ListedProject.Of(row.Value).WithLoans(row.Value),
    ];

    /// <summary>Anybody may ask, so a public book is read only when it has grown. A sandbox has none.</summary>
    private T? Read<T>(Organization lender, string name, Func<BookReader, T> read) where T : class
    {
        if (PublicBook(lender, name) is not { } book)
            return null;
        try
        {
            object head = book.Core.Head.TreeHash;
            if (!_read.TryGetValue((lender.Id, name), out var known) || !known.Head.Equals(head))
                _read[(lender.Id, name)] = known = (head, read(book.Read()));
            return (T)known.Value;
        }
        catch (CoreOutOfServiceException)
        {
            // One organization's book must not hide those of the others. Its operator has an alarm.
            return null;
        }
    }

    private BookHandle? PublicBook(Organization lender, string name) => node.Has(lender.Id)
        ? node.BooksOf(lender.Id).Handles.FirstOrDefault(book => book.Kind.IsPublic && book.Kind.Name == name)
        : null;

    /// <summary>A lender, what it was made from, and the funding accounts of its projects that take capital.</summary>
    private sealed record Listing(
        MarketLender Lender, TenantBooks Books, BookHandle Book, object Head, List<EntityId> Accounts)
    {
        public bool IsCurrent(Organization lender, TenantBooks books, DateOnly today) =>
            ReferenceEquals(Lender.Own, lender) && Books == books && Lender.Today == today
            && ReferenceEquals(Book.Core.Head, Head);
    }
}

/// <summary>What a network adds to the market.</summary>
internal interface INetworkMarket
{
    /// <summary>Gives our listed lenders their DIDs, and adds the watched ones that have no conflict.</summary>
    Task<IEnumerable<MarketLender>> AddToAsync(List<MarketLender> own, bool withScores);
}
