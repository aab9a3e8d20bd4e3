using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Funding;

/// <summary>What the caller has invested, in all organizations.</summary>
internal static class Positions
{
    public static async Task<IEnumerable<Position>> OfAsync(Call call) =>
        from project in await EntriesAsync(call)
        from source in project.Entries.GroupBy(entry => entry.Row.FundingId)
        select Position.Of(project.Lender, project.Key, source.Key, [.. source]) with
        {
            OrganizationDid = call.Node.Verifiers.SignerOf(project.Lender.Id).Did(),
        };

    /// <summary>By project. Reversals are left out, because a reversed entry says so itself.</summary>
    public static async Task<(Organization Lender, ProjectKey Key, List<FundingRowView> Entries)[]> EntriesAsync(
        Call call)
    {
        var projects = await Task.WhenAll(Projects(call).Select(async one => (one.Lender, one.Key,
            Entries: await call.Node.Funding.Find(one.Lender.Id, one.Key) is { } account
                ? InvestorEntries.Of(account, call.User.Value).FindAll(entry => entry.Row.Reverts is null)
                : [])));
        // An old book can have a row that was refused.
        return Array.FindAll(projects, project => project.Entries is not []);
    }

    /// <summary>LIMIT: reads every movement of capital on the node; many of these need an index by investor.</summary>
    private static IEnumerable<(Organization Lender, ProjectKey Key)> Projects(Call call) =>
        from organization in call.Node.Organizations
        where call.Node.Keeps(organization.Id) && call.Caller.DealsWith(organization.Id)
        from project in call.Node.BooksOf(organization.Id).Read("funding").Rows("f/").Select(row => row.Value)
            .Where(row => (string?)row["investorRef"] == call.User.Value).Select(row => row.Text("projectKey"))
            .Distinct()
        select (organization, new ProjectKey(project));
}
