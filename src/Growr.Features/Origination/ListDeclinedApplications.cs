using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Origination;

/// <summary>Applications that were declined, with the reasons.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Search">Words that must all fit: beginnings of the borrower's name, digits of the phone number, the
/// amount, or the key.</param>
[Named("declinedApplications"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record ListDeclinedApplications(ProjectKey? ProjectKey = null, string? Search = null)
    : ListQuery<CountedPage<DeclinedApplication>>
{
    protected override async Task<CountedPage<DeclinedApplication>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var (page, count) = await FindAsync(call, await call.Node.ListsAsync(call.OwnTenant));
        var rows = page.Edges.Select(edge => edge.Node).ToList();
        var records = await ListedRecords.OfAsync(call, rows.Select(row => call.IdOf(row.Key)));
        var names = await BorrowerName.OfSubjectsAsync(
            call, call.Caller.KnowsPeople ? rows.Select(row => row.UserDid) : []);
        var projects = new ConcurrentDictionary<ProjectKey, Task<ProjectView?>>();
        return new(await this.ShownAsync(page, ShownAsync), count);

        async Task<DeclinedApplication?> ShownAsync(DeclinedEntry row)
        {
            var application = (await records.ApplicationAsync(row.Key))!;
            var project = await projects.GetOrAdd(row.ProjectKey, key => call.Node.Projects.Find(call.Tenant, key));
            var failed = application.Declined is { } why && project is not null
                ? Declines.Explained(why, Presenting.CriteriaOf(project.Offer.EligibilityCriteria))
                : [];
            var shown = DeclinedApplication.Of(row, application, names.GetValueOrDefault(row.UserDid));
            return shown with { FailedChecks = [.. failed.Select(check => check.In(call.Caller.Language))] };
        }
    }

    private async Task<(Page<DeclinedEntry> Page, int Count)> FindAsync(Call call, ListReader lists)
    {
        var query = ProjectKey is { } project ? new RowQuery().Below(BookKeys.DeclinedOf(project)) : new();
        var listed = new Listed<DeclinedEntry>(this, "DECLINED", Tables.Declined, query with { Order = "id" });
        if (SearchText.Of(Search) is not { } search)
        {
            var count = lists.Sums(Tables.Declined, new(SumKind.All, Part: ProjectKey?.Value)).Sum(sum => sum.Count);
            return (listed.Read(lists, count, null), count);
        }
        call.NeedsPeople();
        var people = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        var found = people.WithOwners(people.Candidates(Tables.Declined, query, search.Clues)(query))
            .Where(one => search.Fits(one.Borrower, [one.Row.Amount], one.Row.Key.Value)).ToList();
        return (listed.Of(found), found.Count);
    }
}
