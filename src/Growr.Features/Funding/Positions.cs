using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Funding;

/// <summary>What the caller has invested, in all organizations.</summary>
internal static class Positions
{
    public static IEnumerable<Position> Of(Call call) =>
        from one in Rows(call)
        group one by (one.Lender.Id, Project: one.Row.Text("projectKey"),
            Source: (string?)one.Row["fundingId"]) into some
        select Position.Of(
            some.First().Lender, some.Key.Project, some.Key.Source, [.. some.Select(one => one.Row)]) with
        {
            OrganizationDid = call.Node.Verifiers.SignerOf(some.Key.Id).Did(),
        };

    /// <summary>LIMIT: reads every movement of capital on the node; many of these need an index by investor.</summary>
    public static IEnumerable<(Organization Lender, JsonObject Row)> Rows(Call call) =>
        from organization in call.Node.Organizations
        where call.Node.Has(organization.Id) && call.Caller.DealsWith(organization.Id)
        // What was reverted says so itself.
        let rows = call.Node.BooksOf(organization.Id).Read("funding").Rows("f/").Select(row => row.Value)
            .Where(row => row["reverts"] is null).ToList()
        let own = rows.Where(row => (string?)row["investorRef"] == call.User.Value).ToList()
        let intents = own.Select(IntentOf).OfType<(string, string)>().ToHashSet()
        from row in rows
        where own.Contains(row)
            || (row["investorRef"] is null && IntentOf(row) is { } intent && intents.Contains(intent))
        select (organization, row);

    /// <summary>With its project: each counts its own.</summary>
    private static (string Project, string Intent)? IntentOf(JsonObject row) =>
        (string?)row["intentId"] is { } intent ? (row.Text("projectKey"), intent) : null;
}
