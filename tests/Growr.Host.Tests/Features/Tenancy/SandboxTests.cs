using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>
/// An organization that tries things out: its admin moves the business date, and nobody outside hears of it.
/// </summary>
public sealed class SandboxTests(LendingHouse house)
{
    [Fact]
    public async Task A_loan_goes_late_and_is_charged_for_it_when_the_admin_moves_the_date()
    {
        var before = await Sandbox.TodayAsync(house.Admin);
        var sandbox = await Sandbox.OpenAsync(house, "Late", "+254746100001");
        var loan = await sandbox.LentAsync(await sandbox.BorrowerAsync("+254746100002"));
        var first = await sandbox.TodayAsync();
        var asked = $$"""{ loan(key: "{{loan}}") { daysPastDue schedule { penalty { amount } } } }""";
        Assert.Equal("0.00", Penalty((await sandbox.Admin.DataAsync(asked)).GetProperty("loan")));

        var later = await sandbox.MoveAsync(first.AddDays(40));
        Assert.Equal(first.AddDays(40), later);
        var late = (await sandbox.Admin.DataAsync(asked)).GetProperty("loan");
        Assert.Equal(later.DayNumber - first.AddMonths(1).DayNumber, late.GetProperty("daysPastDue").GetInt32());
        Assert.Equal("100.00", Penalty(late));

        // What comes now is dated by the sandbox's day, and not by one that is still to come there.
        var ahead = Repayment(loan, "LATE 1", $", valueDate: \"{later.AddDays(1):yyyy-MM-dd}\"");
        Assert.Equal("VALIDATION", await sandbox.Admin.CodeAsync(sandbox.Command("addRepayment", ahead)));
        var paid = await sandbox.DoAsync("addRepayment", Repayment(loan, "LATE 2"), "{ facts { on } }");
        Assert.Equal($"{later:yyyy-MM-dd}", LendingHouse.TextOf(paid, "facts", "on"));
        Assert.Equal(before, await Sandbox.TodayAsync(house.Admin));
    }

    [Fact]
    public async Task What_happens_is_dated_by_the_day_that_the_admin_had_moved_to()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Dated", "+254746100051");
        var second = await sandbox.ColleagueAsync("second@dated.example");
        var loan = await sandbox.LentAsync(await sandbox.BorrowerAsync("+254746100052"));
        var first = await sandbox.MoveAsync((await sandbox.TodayAsync()).AddDays(10));
        var investor = $"projectKey: \"{sandbox.Project}\", email: \"new@dated.example\"";
        await sandbox.DoAsync("inviteInvestor", investor, "{ intent { id } }");

        // An invitation holds for thirty days, which are over in a moment here.
        await sandbox.MoveAsync(first.AddDays(30));
        Assert.Contains("INVITED", await IntentsAsync(sandbox), StringComparison.Ordinal);
        var paid = LendingHouse.TextOf(await sandbox.DoAsync("addRepayment", Repayment(loan, "DATED 1")), "key");
        await sandbox.MoveAsync(first.AddDays(31));
        Assert.Contains("EXPIRED", await IntentsAsync(sandbox), StringComparison.Ordinal);

        foreach (var admin in (ApiClient[])[sandbox.Admin, second])
            await sandbox.DoAsync(
                "reversePayment",
                $"key: \"{paid}\", reason: \"Mistyped\", enteredWrongly: false",
                "{ waitsForSecondPerson }",
                admin
            );
        await sandbox.MoveAsync(first.AddDays(60));
        var (_, lines) = await ExportAsync(sandbox, "journal.csv");
        var takenBack = lines.Where(line => line.Contains("Taken back", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(takenBack);
        var day = $",{first.AddDays(31):yyyy-MM-dd},";
        Assert.All(takenBack, line => Assert.Contains(day, line, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_date_that_cannot_be_moved_to_is_refused_with_one_that_can()
    {
        var (_, admin) = await house.OrganizationAsync("Wrong", isSandbox: true);
        var first = await Sandbox.TodayAsync(admin);
        string On(int days) => $"{first.AddDays(days):yyyy-MM-dd}";
        foreach (
            var (to, words) in new[]
            {
                (
                    On(-1),
                    $"{On(-1)} is over: the business date is {On(0)} and only moves forward. "
                        + $"Name a later day, such as {On(1)}."
                ),
                (
                    On(367),
                    $"{On(367)} is too far from the business date, {On(0)}: at most 366 days at once. "
                        + $"Move to {On(366)} first, and go on from there."
                ),
                ("next month", "next month"),
            }
        )
        {
            var error = await ErrorAsync(admin, Move(to));
            Assert.Equal("VALIDATION", LendingHouse.TextOf(error, "extensions", "code"));
            Assert.Equal("to", LendingHouse.TextOf(error, "extensions", "field"));
            Assert.Contains(words, LendingHouse.TextOf(error, "message"), StringComparison.Ordinal);
        }
        var real = await ErrorAsync(house.Stranger, Move(On(1)));
        Assert.Equal("ILLEGAL_STATE", LendingHouse.TextOf(real, "extensions", "code"));
        Assert.Contains("Nakuru is not a sandbox", LendingHouse.TextOf(real, "message"), StringComparison.Ordinal);
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync(Move(On(1))));
        Assert.Equal("FORBIDDEN", await house.Operator.CodeAsync(Move(On(1))));
        Assert.Equal("UNAUTHENTICATED", await house.Public.CodeAsync(Move(On(1))));
        Assert.Equal(first, await Sandbox.TodayAsync(admin));
    }

    [Fact]
    public async Task Nobody_outside_sees_anything_of_a_sandbox()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Hidden", "+254746100011");
        await sandbox.LentAsync(await sandbox.BorrowerAsync("+254746100012"));
        await sandbox.MoveAsync(house.Clock.Today.AddMonths(2));
        foreach (var client in (ApiClient[])[house.Public, house.Stranger, house.Investor, house.Admin, sandbox.Admin])
        {
            var found = await client.ColumnAsync("findPublic", "key");
            Assert.Contains(house.Project, found);
            Assert.DoesNotContain(sandbox.Project, found);
        }
        var project = $$"""{ project(key: "{{sandbox.Project}}") { isSandbox } }""";
        foreach (var client in (ApiClient[])[house.Public, house.Stranger, house.Investor])
            Assert.Equal("""{"project":null}""", $"{await client.DataAsync(project)}");
        Assert.Equal("""{"project":{"isSandbox":true}}""", $"{await sandbox.Admin.DataAsync(project)}");
        foreach (var client in (ApiClient[])[house.Stranger, house.Investor])
            Assert.DoesNotContain(sandbox.Id, await client.ColumnAsync("books", "organizationId"));
        var figures = $$"""{ getProjectPerformance(key: "{{sandbox.Project}}") { isPublished } }""";
        Assert.Equal("""{"getProjectPerformance":null}""", $"{await house.Stranger.DataAsync(figures)}");
    }

    [Fact]
    public async Task No_credential_of_a_sandbox_is_believed_outside_and_none_is_exchanged_there()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Issuing", "+254746100031");
        var borrower = await sandbox.BorrowerAsync("+254746100032");
        var application = JsonSerializer.SerializeToNode(await house.KeptApplicationAsync(borrower, sandbox.Project))!;
        var shown = application["presentations"]![0]!["text"]!.GetValue<string>().Split('~')[0];
        Assert.False(Jws.TryParse(shown, 100_000, out _));
        Assert.True(Jws.TryParse(shown, 100_000, out var credential, takesSandbox: true));

        var list = credential.Payload.GetProperty("status").GetProperty("status_list").GetProperty("uri").GetString()!;
        Assert.NotNull(house.Node.StatusLists.Find(list));
        var asked = await house.Public.DataAsync($$"""{ getStatusList(uri: "{{list}}") }""");
        Assert.Equal("""{"getStatusList":null}""", $"{asked}");
        var issuer = $"/.well-known/openid-credential-issuer/openid4vci/{sandbox.Id}";
        foreach (var path in (string[])[new Uri(list).AbsolutePath, issuer, $"/orgs/{sandbox.Id}/did.json"])
        {
            using var answer = await ReadAsync(house.Public, path);
            Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        }
        var offer = sandbox.Command("getVC", "offer: \"openid-credential-offer://x\"", "{ id }");
        foreach (var ask in (string[])["""{ readVCRequest(request: "openid4vp://x") { verifier } }""", offer])
            Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync(ask));
    }

    [Fact]
    public async Task No_real_money_is_asked_for_or_sent()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Moneyless", "+254746100041");
        var borrower = await sandbox.BorrowerAsync("+254746100042");
        var application = JsonSerializer.SerializeToNode(await house.KeptApplicationAsync(borrower, sandbox.Project))!;
        foreach (var rail in (string[])["MOBILE_MONEY", "LIGHTNING", "BITCOIN", "ROOTSTOCK"])
        {
            application["payoutTo"] = new JsonObject { ["rail"] = rail, ["target"] = "+254746100042" };
            var no = await ErrorAsync(borrower, LendingHouse.Apply, new { id = house.NewCommand(), application });
            Assert.StartsWith(
                $"{rail} would send real money, and a sandbox has none. Name CASH",
                LendingHouse.TextOf(no, "message"),
                StringComparison.Ordinal
            );
        }
        application["payoutTo"] = new JsonObject { ["rail"] = "BANK", ["target"] = "KE-0011-2233" };
        await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application });

        var add = sandbox.Command("addProjectFunding", $"key: \"{sandbox.Project}\", source: $source");
        var source = Sandbox.Source("ONCHAIN", "BITCOIN", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4");
        var refused = await ErrorAsync(
            sandbox.Admin,
            add.Replace("mutation", "mutation($source: FundingSourceInput!)", StringComparison.Ordinal),
            new { source }
        );
        Assert.StartsWith(
            "BITCOIN would take real money, and a sandbox has none. Name BANK",
            LendingHouse.TextOf(refused, "message"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_receipt_of_a_sandbox_proves_no_payment()
    {
        var sandbox = await Sandbox.OpenAsync(house, "Receipts", "+254746100061");
        var entries = await sandbox.Admin.DataAsync(
            $$"""{ fundingEntries(projectKey: "{{sandbox.Project}}", first: 1) { edges { node { receipt } } } }"""
        );
        var entry = entries.GetProperty("fundingEntries").GetProperty("edges")[0];
        var receipt = LendingHouse.TextOf(entry, "node", "receipt");
        var check = await house.Public.DataAsync($$"""{ verifyReceipt(receipt: "{{receipt}}") { isValid reason } }""");
        Assert.False(check.GetProperty("verifyReceipt").GetProperty("isValid").GetBoolean());
        Assert.Contains("no money came in", $"{check}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_leaves_a_sandbox_is_marked()
    {
        await using var inbox = await TextInbox.OpenAsync();
        await using var own = new LendingHouse { Inbox = inbox };
        await own.InitializeAsync();
        var sandbox = await Sandbox.OpenAsync(own, "Marked", "+254746100021");
        var borrower = await sandbox.BorrowerAsync("+254746100022");
        var loan = await sandbox.LentAsync(borrower);
        Assert.StartsWith("TEST: Marked: code ", await inbox.NextAsync("+254746100022"), StringComparison.Ordinal);
        var seen = await borrower.DataAsync($$"""{ loan(key: "{{loan}}") { isSandbox } }""");
        Assert.Equal("""{"loan":{"isSandbox":true}}""", $"{seen}");
        var (file, lines) = await ExportAsync(sandbox, "loans.csv");
        Assert.Contains("TEST-loans.csv", file, StringComparison.Ordinal);
        Assert.EndsWith(",Sandbox", lines[0], StringComparison.Ordinal);
        Assert.EndsWith(",TEST", Assert.Single(lines[1..]), StringComparison.Ordinal);
    }

    private string Move(string to) =>
        $$"""mutation { moveBusinessDate(commandId: "{{house.NewCommand()}}", to: "{{to}}") { businessDate } }""";

    private static string Repayment(string loan, string proof, string more = "") =>
        $$"""loanKey: "{{loan}}", rail: BANK, amount: { amount: "500", currency: "KES" }, proof: "{{proof}}"{{more}}""";

    private static async Task<string> IntentsAsync(Sandbox sandbox) =>
        $"{await sandbox.Admin.DataAsync(
        $$"""{ intents(projectKey: "{{sandbox.Project}}", first: 9) { edges { node { status } } } }""")}";

    private static async Task<JsonElement> ErrorAsync(ApiClient client, string document, object? variables = null) =>
        Assert.Single((await client.AskAsync(document, variables)).GetProperty("errors").EnumerateArray());

    private static Task<HttpResponseMessage> ReadAsync(ApiClient client, string path) =>
        client.SendAsync(null, method: HttpMethod.Get, to: new Uri(client.Endpoint, path));

    private static async Task<(string File, string[] Lines)> ExportAsync(Sandbox sandbox, string name)
    {
        using var export = await ReadAsync(sandbox.Admin, $"/export/{name}");
        var lines = (await export.Content.ReadAsStringAsync()).Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        return ($"{export.Content.Headers.ContentDisposition}", lines);
    }

    private static string Penalty(JsonElement loan) =>
        LendingHouse.TextOf(loan.GetProperty("schedule")[0], "penalty", "amount");
}
