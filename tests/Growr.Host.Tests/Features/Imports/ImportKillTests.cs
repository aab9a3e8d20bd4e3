using System.Text;
using System.Text.Json;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Imports;

[Slow]
public sealed class ImportKillTests
{
    private const int Count = 400;

    [Fact]
    public async Task A_node_that_was_killed_in_the_middle_finishes_with_the_same_files()
    {
        using var folder = new TestFolder();
        var (today, paidOut, due) =
            ($"{NoonZone.Today:O}", $"{NoonZone.Today.AddMonths(-4):O}", $"{NoonZone.Today.AddDays(4):O}");
        var members = Text([
            "name,phone,member no",
            .. Enumerable.Range(1, Count).Select(i => $"Member {i},07{14_000_000 + i},{i}"),
        ]);
        var loans = Text([
            "member no,loan no,loan amount,paid out on,instalments,principal owed,interest owed,next due date",
            .. Enumerable.Range(1, Count).Select(i => $"{i},L-{i},20000,{paidOut},12,{10_000 + i},150.25,{due}"),
        ]);
        string refresh,
            project;
        await using (var growr = Start(folder))
        {
            var ready = await growr.JsonAsync();
            var admin = await FoundAsync(
                new ApiClient(new Uri(ready.GetProperty("http").GetString()!)),
                ready.GetProperty("setupCode").GetString()!
            );
            project = await ProjectAsync(admin);
            refresh = admin.Refresh;
            await KilledAsync(growr, admin, "members?dryRun=false", members, "members(first: 1)", isMore: count =>
                count > 1
            );
        }
        await using (var growr = Start(folder))
        {
            var admin = await ApiOf(await growr.JsonAsync())
                .SignedInAsync("refreshToken", $"refreshToken: \"{refresh}\"");
            refresh = admin.Refresh;
            Assert.Equal(Count, Sum(await SendAsync(admin, "members?dryRun=false", members)));
            await KilledAsync(
                growr,
                admin,
                $"loans?dryRun=false&on={today}&projectKey={project}",
                loans,
                "loans(first: 1)",
                isMore: count => count > 0
            );
        }
        // The first 200 members repay their loans, and every tenth of them has sent more than that.
        var repayments = Text([
            "loan no,amount",
            .. Enumerable.Range(1, Count / 2).Select(i => $"L-{i},{(i % 10 == 0 ? 20_000 : 10_000 + i + 150.25m)}"),
        ]);
        var posting = $"repayments?dryRun=false&proof=FT1&valueDate={today}";
        await using (var growr = Start(folder))
        {
            var admin = await ApiOf(await growr.JsonAsync())
                .SignedInAsync("refreshToken", $"refreshToken: \"{refresh}\"");
            refresh = admin.Refresh;
            var importing = $"loans?dryRun=false&on={today}&projectKey={project}";
            Assert.Equal(Count, Sum(await SendAsync(admin, importing, loans)));
            await KilledAsync(growr, admin, posting, repayments, "payments(first: 1)", isMore: count => count > 0);
        }
        await using var last = Start(folder);
        var again = await ApiOf(await last.JsonAsync()).SignedInAsync("refreshToken", $"refreshToken: \"{refresh}\"");
        Assert.Equal(Count / 2, Sum(await SendAsync(again, posting, repayments)));
        var posted = await again.DataAsync("""
            { payments(first: 1) { totalCount } heldMoney(first: 100) { edges { cursor } }
              undividedTransfers { edges { cursor } } }
            """);
        Assert.Equal(Count / 2, posted.GetProperty("payments").GetProperty("totalCount").GetInt32());
        Assert.Equal([Count / 20, 0],
            posted.EnumerateObject().Skip(1).Select(list => list.Value.GetProperty("edges").GetArrayLength()));
        var told = await again.DataAsync(
            "{ members(first: 1) { totalCount } loans(first: 1) { totalCount totals { outstandingPrincipal { amount } } } }"
        );
        Assert.Equal(Count + 1, told.GetProperty("members").GetProperty("totalCount").GetInt32());
        Assert.Equal(Count, told.GetProperty("loans").GetProperty("totalCount").GetInt32());
        var owed = Enumerable.Range(Count / 2 + 1, Count / 2).Sum(i => 10_000 + i);
        Assert.Equal(
            $"{owed}.00",
            LendingHouse.TextOf(told.GetProperty("loans").GetProperty("totals")[0], "outstandingPrincipal", "amount")
        );
    }

    /// <summary>Sends a list, and ends the process as soon as some of it is there.</summary>
    private static async Task KilledAsync(
        GrowrProcess growr,
        ApiClient admin,
        string to,
        byte[] list,
        string counted,
        Func<int, bool> isMore
    )
    {
        // The first answer to a query takes longer than a whole import, because its code is compiled then.
        var query = $"{{ {counted} {{ totalCount }} }}";
        await admin.DataAsync(query);
        var sending = SendAsync(admin, to, list);
        await Wait.UntilAsync(async () =>
        {
            Assert.False(sending.IsCompleted, "It was over before it could be interrupted.");
            var page = (await admin.DataAsync(query)).EnumerateObject().Single().Value;
            return isMore(page.GetProperty("totalCount").GetInt32());
        }, growr.Log);
        await growr.SignalAsync("KILL");
        await growr.EndAsync();
        await Assert.ThrowsAnyAsync<HttpRequestException>(() => sending);
    }

    private static GrowrProcess Start(TestFolder folder) =>
        GrowrProcess.Start("run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json");

    private static ApiClient ApiOf(JsonElement ready) => new(new Uri(ready.GetProperty("http").GetString()!));

    private static async Task<ApiClient> FoundAsync(ApiClient client, string setupCode)
    {
        var owner = await client.SignedInAsync(
            "registerOperator",
            $"""setupCode: "{setupCode}", name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """
        );
        var id = LendingHouse.TextOf(
            await owner.DataAsync(
                $$"""
                mutation { createOrganization(commandId: "make", organization: { name: "Ahero", legalName: "Ahero Cooperative", kind: COOPERATIVE, country: "KE", timeZone: "{{NoonZone.Name}}", currency: "KES",
                  approvalPolicy: SOLE }) { id } }
                """
            ),
            "createOrganization",
            "id"
        );
        var (_, otp) = await ApiNode.InviteAsync(owner, "ORIGINATOR_ADMIN", "admin@ahero.example", id);
        var admin = await client.SignedInAsync(
            "registerOriginator",
            $"""email: "admin@ahero.example", otp: "{otp}", password: "{ApiClient.Password}" """
        );
        return (await admin.WithSecondFactorAsync(TimeProvider.System)).Client; // such a session survives a restart
    }

    private static async Task<string> ProjectAsync(ApiClient admin)
    {
        var key = LendingHouse.TextOf(
            await admin.DataAsync(
                "mutation($offer: ProjectOfferInput!) { createProject(commandId: \"project\", offer: $offer) { key } }",
                new { offer = LendingHouse.Offer("Old loans", "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]) }
            ),
            "createProject",
            "key"
        );
        await admin.DataAsync(
            "mutation($key: ID!, $source: FundingSourceInput!) { addProjectFunding(commandId: \"source\", key: $key, source: $source) { key } }",
            new
            {
                key,
                source = new
                {
                    id = "own",
                    type = "BANK",
                    networkName = "BANK",
                    tokenName = "KES",
                    tranche = "JUNIOR",
                    fundingMinAmount = LendingHouse.Kes("100"),
                    fundingMaxAmount = LendingHouse.Kes("2000000"),
                },
            }
        );
        await admin.DataAsync($$"""mutation { activateProject(commandId: "active", key: "{{key}}") { status } }""");
        return key;
    }

    private static byte[] Text(IEnumerable<string> lines) => Encoding.UTF8.GetBytes(string.Join('\n', lines));

    private static int Sum(JsonElement told) =>
        told.GetProperty("counts").GetProperty("NEW").GetInt32()
        + told.GetProperty("counts").GetProperty("KNOWN").GetInt32();

    private static async Task<JsonElement> SendAsync(ApiClient by, string to, byte[] list)
    {
        using var answer = await by.SendAsync(new ByteArrayContent(list), to: new Uri(by.Endpoint, $"/imports/{to}"));
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return JsonDocument.Parse(text).RootElement;
    }
}
