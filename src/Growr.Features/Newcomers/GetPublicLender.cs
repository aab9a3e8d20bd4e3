using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Impact;
using Growr.Features.Registers;

namespace Growr.Features.Newcomers;

/// <summary>A lender of this node as everybody sees it. Null unless it is active and has a public project.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
[Named("publicLender"), Anyone, Costly]
internal sealed record GetPublicLender(TenantId OrganizationId) : Query<PublicLender?>
{
    protected override async Task<PublicLender?> RunAsync(Call call)
    {
        var node = call.Node;
        if (node.FindOrganization(OrganizationId) is not { Status: OrganizationStatus.Active, IsSandbox: false } lender
            || !node.Has(lender.Id) || node.Guard.HasStopped(lender.Id))
            return null;
        List<JsonObject> rows =
        [
            .. node.BooksOf(lender.Id).ReadIfSound("projects", book => book.Rows(BookKeys.AllProjects), isPublic: true)
                .Select(row => row.Value),
        ];
        var keys = rows.ConvertAll(row => new ProjectKey(row.Text("key")));
        var dueDates = call.Get<ProjectDueDates>();
        if (keys is [] || dueDates.Follow(keys.ConvertAll(key => FundingGateway.IdOf(lender.Id, key))).Count > 0)
            return null;

        // Projects that have ended still count, or a lender could hide a late payment by closing one.
        var today = await node.Dates.OfAsync(lender.Id) ?? DateOnly.FromDateTime(call.Now.UtcDateTime);
        var record = DueRecord.None;
        foreach (var key in keys.Where(key => dueDates.Known(lender.Id, key) is not null))
            if (await node.Funding.Find(lender.Id, key) is { } account)
                record = record.Plus(DueRecord.Of(account, dueDates.History(lender.Id, key), today));
        return new(lender.Id, lender.Name, lender.Country, lender.PublicProfile, record)
        {
            Projects = rows.Where(row => row.Text("status") == "ACTIVATED")
                .Select(row => ListedProject.Of(row).WithLoans(row))
                .Select(project => project.WithDueDates(dueDates.Known(lender.Id, project.Key), today)),
            Figures = [.. call.Get<PublishedProjects>().Of(lender)],
        };
    }
}

/// <summary>What a lender of this node shows to everybody.</summary>
/// <param name="Id">ID of the organization.</param>
/// <param name="Name">The name that it has chosen.</param>
/// <param name="Country">Country in which it lends: two letters of ISO 3166-1, such as KE.</param>
/// <param name="PublicProfile">What it publishes about itself, which nobody has checked; null for nothing.</param>
/// <param name="PaidInvestors">By its own entries, in all projects that are or were public, under all their terms. No
/// investor or witness has confirmed it.</param>
internal sealed record PublicLender(
    TenantId Id, string Name, string Country, PublicProfile? PublicProfile, DueRecord PaidInvestors)
{
    /// <summary>Those that give loans. They are read when somebody goes through them.</summary>
    internal IEnumerable<ListedProject> Projects { get; init; } = [];

    internal List<PublishedProject> Figures { get; init; } = [];
}
