using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Projects;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Lists;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>On a house of its own, as others lend from the same project.</summary>
public sealed class PerformanceApiTests
{
    private const string Ask = """
        query($key: ID!) { getProjectPerformance(key: $key) { isPublished asOf loans disbursed { amount } repaid { amount } outstandingPrincipal { amount } utilization
          atRisk { daysLateMoreThan amount { amount } ratio } } }
        """;

    [Fact]
    public async Task An_admin_sees_how_a_project_does_and_others_only_what_was_published()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (borrower, person) = await house.BorrowerAsync("+254737000001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var now = await OfAsync(house.Admin, house.Project);
        Assert.Equal((false, 1, "20000.00", "20000.00", "2"), (now.GetProperty("isPublished").GetBoolean(), now.GetProperty("loans").GetInt32(),
            LendingHouse.TextOf(now, "disbursed", "amount"), LendingHouse.TextOf(now, "outstandingPrincipal", "amount"), LendingHouse.TextOf(now, "utilization")));
        Assert.Equal(["0/0.00/0", "30/0.00/0", "60/0.00/0", "90/0.00/0", "180/0.00/0"], AtRisk(now));
        // Nobody else hears of one person's loan.
        foreach (var client in (ApiClient[])[borrower, house.Agent, house.Investor, house.Stranger, house.Operator])
            Assert.Equal(JsonValueKind.Null, (await OfAsync(client, house.Project)).ValueKind);
        Assert.Equal(JsonValueKind.Null, (await OfAsync(house.Admin, "nothing")).ValueKind);
    }

    [Fact]
    public void Loans_count_by_what_became_of_them()
    {
        var kes = Currency.Parse("KES");
        var told = ProjectPerformance.Of(new ProjectKey("p1"), new DateOnly(2026, 5, 1), kes,
            Array.ConvertAll([Loan("DISBURSED", "500.00", 0), Loan("DISBURSED", "420.00", 1),
                Loan("DEFAULTED", "200.00", 100), Loan("DISBURSED", "80.00", 0, isRescheduled: true),
                Loan("WRITTEN_OFF", "120.00", 400) with { WrittenOffPrincipal = Money.Parse("300.00", kes) },
                Loan("APPROVED", "900.00", 0, isPaidOut: false)], LoanSum.Of),
            Money.Parse("2400.00", kes));
        Assert.Equal((5, "5000.00", "1200.00", "300.00", "50"), (told.Loans, told.Disbursed!.Value.ToDecimalString(), told.OutstandingPrincipal!.Value.ToDecimalString(), told.WrittenOff!.Value.ToDecimalString(), told.Utilization.ToString()));
        Assert.Equal([(0, "700.00"), (30, "280.00"), (60, "200.00"), (90, "200.00"), (180, "0.00")], told.AtRisk.Select(one => (one.DaysLateMoreThan, one.Amount!.Value.ToDecimalString())));
        Assert.Null(ProjectPerformance.Of(new ProjectKey("p1"), default, kes, [], null).AtRisk[0].Ratio);
    }

    private static LoanEntry Loan(
        string status, string principal, int daysPastDue, bool isRescheduled = false, bool isPaidOut = true)
    {
        return new(
            new("l1"), new("p1"), "did:key:z1", JsonValue.Create(status).Deserialize<LoanStatus>(), Kes("1000.00"),
            Kes("0.00"), Kes(principal), Kes(principal), Kes("0.00"), daysPastDue, new(2026, 1, 12), isPaidOut,
            isRescheduled, null)
        {
            Position = null!,
        };

        static Money Kes(string amount) => Money.Parse(amount, Currency.Parse("KES"));
    }

    [Fact]
    public void What_was_published_is_told_as_it_was()
    {
        var row = JsonSerializer.SerializeToNode(new { currency = "KES", month = "2026-02", loans = 7, disbursed = "140000.00", outstandingPrincipal = "90000.00", par30Percent = 12, onTimePercent = 91 })!.AsObject();
        var told = ProjectPerformance.OfPublished(new ProjectKey("p1"), row);
        Assert.Equal((true, new DateOnly(2026, 2, 28), 7, "140000.00", null, 91), (told.IsPublished, told.AsOf, told.Loans, told.Disbursed!.Value.ToDecimalString(), told.Repaid, told.OnTimePercent));
        Assert.Equal(new PrincipalAtRisk(30, null, RateE4.FromPercent(12)), Assert.Single(told.AtRisk));
    }

    private static async Task<JsonElement> OfAsync(ApiClient client, string key) => (await client.DataAsync(Ask, new { key })).GetProperty("getProjectPerformance");

    private static List<string> AtRisk(JsonElement performance) => [.. performance.GetProperty("atRisk").EnumerateArray()
        .Select(one => $"{one.GetProperty("daysLateMoreThan").GetInt32()}/{LendingHouse.TextOf(one, "amount", "amount")}/{LendingHouse.TextOf(one, "ratio")}")];
}
