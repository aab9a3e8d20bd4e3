using System.Text.Json.Nodes;
using Growr.Host.UseCases.Registers;

namespace Growr.Host.UseCases.Funding;

/// <summary>What the caller has invested, in all organizations.</summary>
internal static class Positions
{
    /// <summary>LIMIT: reads every movement of capital on the node; many of these need an index by investor.</summary>
    public static IEnumerable<Position> Of(Call call) =>
        from organization in call.Node.Organizations
        where call.Node.Has(organization.Id)
        // What was reverted says so itself.
        let rows = call.Node.BooksOf(organization.Id).Read("funding").Rows("f/").Select(row => row.Value)
            .Where(row => row["reverts"] is null).ToList()
        let own = rows.Where(row => (string?)row["investorRef"] == call.User.Value).ToList()
        let intents = own.Select(IntentOf).OfType<(string, string)>().ToHashSet()
        from position in rows
            .Where(row => own.Contains(row)
                || (row["investorRef"] is null && IntentOf(row) is { } intent && intents.Contains(intent)))
            .GroupBy(row => (Project: row.Text("projectKey"), Source: (string?)row["fundingId"]))
        select Position.Of(organization, position.Key.Project, position.Key.Source, [.. position]);

    /// <summary>With its project: each counts its own.</summary>
    private static (string Project, string Intent)? IntentOf(JsonObject row) =>
        (string?)row["intentId"] is { } intent ? (row.Text("projectKey"), intent) : null;
}
