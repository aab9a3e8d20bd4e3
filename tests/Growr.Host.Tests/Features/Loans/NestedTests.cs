using System.Diagnostics.Metrics;
using System.Text.Json;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>On a house of its own, as it counts what the node is asked.</summary>
public sealed class NestedTests
{
    [Fact]
    public async Task A_list_with_records_within_records_asks_for_each_record_once()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (borrower, person) = await house.BorrowerAsync("+254736000001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        foreach (var amount in (string[])["400", "300", "200"])
            await house.Agent.DataAsync($$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "{{amount}}", currency: "KES" }) { key } }""");
        var (other, another) = await house.BorrowerAsync("+254736000002");
        await house.AppliedAsync(other, another);

        var (payments, reads) = await ReadAsync(house, house.Admin, "{ payments { edges { node { key loan { key userDid project { key offer { name } } } } } } }", "payments");
        Assert.Equal(4, payments.Count);
        Assert.All(payments, payment => Assert.Equal((loan, "Dairy goats"), (LendingHouse.TextOf(payment, "loan", "key"), LendingHouse.TextOf(payment, "loan", "project", "offer", "name"))));
        Assert.Equal([("loans", 1), ("projects", 1)], reads);

        var (loans, loanReads) = await ReadAsync(house, house.Admin, "{ loans { edges { node { key project { key } } } } }", "loans");
        Assert.Equal([house.Project, house.Project], loans.Select(one => LendingHouse.TextOf(one, "project", "key")));
        Assert.Equal([("projects", 1)], loanReads);

        // Whose borrowers they are an agent learns without opening anybody's record.
        var (visited, visits) = await ReadAsync(house, house.Agent, "{ loans(status: DRAFT) { edges { node { key } } } }", "loans");
        Assert.Single(visited);
        Assert.Empty(visits);
        await house.Agent.DataAsync($$"""{ loan(key: "{{loan}}") { status borrower { name } } }""");
        Assert.Equal([("loans", 1)], (await ReadAsync(house, house.Agent, $$"""{ findByLoan(loanKey: "{{loan}}") { edges { node { key } } } }""", "findByLoan")).Reads);

        // The borrower sees of the project what its query shows.
        var own = Assert.Single((await ReadAsync(house, borrower, "{ loans { edges { node { project { key funding { status } } } } } }", "loans")).Nodes);
        Assert.Equal("[]", own.GetProperty("project").GetProperty("funding").GetRawText());
        await house.Admin.DataAsync($$"""mutation { deactivateProject(commandId: "{{house.NewCommand()}}", key: "{{house.Project}}", reason: "Enough") { status } }""");
        Assert.Equal(JsonValueKind.Null, (await ReadAsync(house, borrower, "{ loans { edges { node { project { key } } } } }", "loans")).Nodes.Single().GetProperty("project").ValueKind);
    }

    private static async Task<(List<JsonElement> Nodes, List<(string Kind, int Count)> Reads)> ReadAsync(LendingHouse house, ApiClient client, string query, string field)
    {
        var kinds = new List<string>();
        using var heard = new MeterListener();
        heard.SetMeasurementEventCallback<long>((_, _, tags, _) => { lock (kinds) kinds.Add((string)tags[0].Value!); });
        heard.InstrumentPublished = (instrument, listener) => { if (instrument.Meter == house.Metrics.Meter && instrument.Name == "growr.api.reads") listener.EnableMeasurementEvents(instrument); };
        heard.Start();
        var answer = (await client.DataAsync(query)).GetProperty(field).GetProperty("edges");
        lock (kinds) return ([.. answer.EnumerateArray().Select(edge => edge.GetProperty("node"))], [.. kinds.GroupBy(kind => kind).Select(group => (group.Key, group.Count())).Order()]);
    }
}
