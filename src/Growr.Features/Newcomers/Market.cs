using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Impact;
using Growr.Features.Registers;

namespace Growr.Features.Newcomers;

/// <summary>The lenders that guests see: those of this node, and those of the nodes that it watches.</summary>
internal sealed class Market(
    GrowrNode node, PublishedProjects published, ProjectDueDates dueDates, INetworkMarket network)
{
    private readonly ConcurrentDictionary<(TenantId, string), (object Head, object Value)> _read = [];

    /// <param name="only">Leaves out all but this project of this node.</param>
    /// <param name="withScores">Whether to compute each reputation, which reads all cosignatures.</param>
    public async Task<List<MarketLender>> AllAsync(ProjectKey? only = null, bool withScores = false) => only is null
        ? [.. await network.AddToAsync([.. Own()], withScores)]
        : [.. Own().Select(lender => lender with { Projects = lender.Projects.Where(one => one.Key == only) })];

    /// <exception cref="RefusedError">NOT_FOUND: this node has no such project.</exception>
    public Organization LenderOf(ProjectKey key, Func<MarketLender, IEnumerable<ListedProject>> among) =>
        Own().FirstOrDefault(lender => among(lender).Any(project => project.Key == key))?.Own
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

    private IEnumerable<MarketLender> Own()
    {
        var figures = published.All().ToLookup(
            one => one.OrganizationId, one => new ProjectFigures(one.Key, one.Currency, one.Months));
        return
            from lender in node.Organizations
            where !node.IsSuspended(lender.Id)
            let projects = Read(lender, "projects", OffersIn)
            where projects is [_, ..]
            let today = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(node.Now, lender.TimeZone).Date
            select new MarketLender(
                lender.Name, lender.Country, DateOnly.FromDateTime(today), projects, figures[lender.Id])
            {
                Own = lender,
                Profile = lender.PublicProfile,
                DueDatesOf = project => dueDates.Of(lender.Id, project),
                Site = node.Settings.PublicUrl == NodeSettings.PublicUrlDefault ? null : node.Settings.PublicUrl,
            };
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
        if (!node.Has(lender.Id) || node.BooksOf(lender.Id).Handles
            .FirstOrDefault(one => one.Kind.IsPublic && one.Kind.Name == name) is not { } book)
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
}

/// <summary>What a network adds to the market.</summary>
internal interface INetworkMarket
{
    /// <summary>Gives our listed lenders their DIDs, and adds the watched ones that have no conflict.</summary>
    Task<IEnumerable<MarketLender>> AddToAsync(List<MarketLender> own, bool withScores);
}
