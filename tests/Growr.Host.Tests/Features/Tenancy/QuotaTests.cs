using System.IO.Pipelines;
using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Growr.Web.Api;
using Growr.Web.Endpoints;
using Growr.Web.Portals;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>On a node of their own, whose clock stands still.</summary>
public sealed class QuotaTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    private const string Read = "{ myOrganizations { id } }";

    private static string Command => Change("allowSupport", "");

    [Fact]
    public async Task Commands_beyond_the_quota_wait_for_the_next_second_and_others_go_on()
    {
        var (id, admin) = await house.OrganizationAsync("Rate");
        await house.Operator.DataAsync(SetQuota(id, "commandsPerSecond: 2"));
        await admin.DataAsync("""
            mutation { a: allowSupport(commandId: "a") { id } b: allowSupport(commandId: "b") { id } }
            """);
        var third = Command;
        AssertRetryable(Codes.RateLimited, await admin.AskAsync(third));
        await house.Stranger.DataAsync(Command);
        house.Clock.Advance(TimeSpan.FromSeconds(1));
        await admin.DataAsync(third);
        Assert.Equal(2, await house.Operator.TrafficAsync(id, "commandsLastSecond"));
        Assert.Equal(1, await admin.TrafficAsync(id, "refused"));
    }

    [Fact]
    public async Task Nothing_new_is_stored_beyond_the_quota_until_it_is_raised()
    {
        var (id, admin) = await house.OrganizationAsync("Room");
        var used = (await house.Operator.UsageAsync(id)).GetProperty("storedBytes").GetInt64();
        await house.Operator.DataAsync(SetQuota(id, $"storedBytes: {used + 1_000}"));
        await admin.ProjectAsync("Goats");
        house.Clock.Advance(Quotas.MeasuredEvery);
        var next = Command;
        AssertRetryable(Codes.LimitExceeded, await admin.AskAsync(next));
        using var list = await admin.SendAsync(new StringContent("x"), to: new Uri(admin.Endpoint, "/imports/members"));
        Assert.Equal(HttpStatusCode.TooManyRequests, list.StatusCode);
        await house.Operator.DataAsync(SetQuota(id, "storedBytes: null"));
        await admin.DataAsync(next);
    }

    [Fact]
    public async Task With_every_quota_full_people_still_sign_in_repay_export_and_are_erased()
    {
        var (borrower, person) = await house.BorrowerAsync("+254726000001");
        var (leaving, _) = await house.BorrowerAsync("+254726000002");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        await house.Operator.DataAsync(
            SetQuota(house.Organization, "commandsPerSecond: 1, concurrentRequests: 1, storedBytes: 1"));
        using var busy = await house.Node.Tenancy.Quotas.Requests
            .EnterAsync(new TenantId(house.Organization), 1, isEssential: false, CancellationToken.None);
        var waiting = house.Admin.AskAsync(Read);

        var agent = await house.Agent.SignedInAsync("loginByPhone",
            $"phone: \"+254730000001\", pin: \"{ApiClient.Pin}\"");
        var cash = $$"""loanKey: "{{loan}}", amount: { amount: "1000", currency: "KES" }""";
        var payment =
            LendingHouse.TextOf(await agent.DataAsync(Change("it: requestPaymentCode", cash, "key")), "it", "key");
        var code = await LendingHouse.CodeAsync(borrower, payment);
        await agent.DataAsync(Change("confirmRepayment", $"key: \"{payment}\", code: \"{code}\""));
        await leaving.DataAsync(Change("eraseUser", $"secret: \"{ApiClient.Pin}\""));
        using var export = await house.Admin.ExportAsync();
        Assert.Equal(HttpStatusCode.OK, export.StatusCode);
        await house.Stranger.DataAsync(Read);
        AssertRetryable(Codes.RateLimited, await waiting);
    }

    [Fact, Slow]
    public async Task A_list_that_is_made_while_it_is_sent_keeps_its_turn()
    {
        var (id, admin) = await house.OrganizationAsync("Sheet");
        var body = new Pipe(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));
        var http = new DefaultHttpContext
        {
            Request = { Method = "GET", Path = "/office/loans", QueryString = new("?as=csv") },
            Response = { Body = body.Writer.AsStream() },
        };
        http.Request.Headers.Cookie = $"__Host-growr={admin.Token}";
        var answer = house.Gate.Get<PortalFront>().Routes.Single(one => one.Pattern == "/office/loans").Answer(http);
        await Task.WhenAny(answer, body.Reader.ReadAsync().AsTask());
        var running = Running();
        await body.Reader.CompleteAsync();
        await answer;
        Assert.Equal((1, 0), (running, Running()));

        int Running() => house.Node.Tenancy.Quotas.Requests.CountOf(new(id)).Running;
    }

    [Fact, Slow]
    public async Task A_flood_of_exports_is_refused_and_a_neighbour_only_when_the_process_is_full()
    {
        var admins = new List<ApiClient>();
        foreach (var name in (string[])["Flood", "Wave", "Tide", "Surge"])
            admins.Add((await house.OrganizationAsync(name)).Admin);
        var unread = new List<(Pipe Body, Task Answer)>();
        try
        {
            foreach (var admin in admins[..3])
                unread.Add(await BeginUnreadAsync(admin, "organization.zip"));
            for (var count = 0; count < 4; count++)
                unread.Add(await BeginUnreadAsync(admins[0], "loans.csv"));
            string[] files = ["organization.zip", "loans.csv", "payments.csv", "journal.csv", "funding.xlsx"];
            var flood = Task.WhenAll(files.Concat(files).Select(file => StatusAsync(admins[0], file)));
            foreach (var file in files)
                Assert.Equal(HttpStatusCode.OK, await StatusAsync(house.Stranger, file));
            unread.Add(await BeginUnreadAsync(admins[3], "organization.zip"));
            Assert.Equal(HttpStatusCode.TooManyRequests, await StatusAsync(house.Stranger, "organization.zip"));
            Assert.All(await flood, status => Assert.Equal(HttpStatusCode.TooManyRequests, status));
        }
        finally
        {
            foreach (var download in unread)
                await download.Body.Reader.CompleteAsync();
        }
        await Task.WhenAll(unread.Select(download => download.Answer));

        static async Task<HttpStatusCode> StatusAsync(ApiClient by, string file)
        {
            using var answer = await by.SendAsync(null, to: new Uri(by.Endpoint, $"/export/{file}"));
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task A_limit_that_is_left_out_keeps_its_value_and_null_removes_it()
    {
        var (id, _) = await house.OrganizationAsync("Kept");
        await house.Operator.DataAsync(
            SetQuota(id, "commandsPerSecond: 20, concurrentRequests: 4, storedBytes: 9000000, textsPerMonth: 500"));

        await house.Operator.DataAsync(SetQuota(id, "commandsPerSecond: 30"));
        await house.Operator.DataAsync(SetQuota(id, "concurrentRequests: null"));

        Assert.Equal(new() { CommandsPerSecond = 30, StoredBytes = 9_000_000, TextsPerMonth = 500 },
            new OrganizationFile(house.DataFolder).Find(new TenantId(id))!.Quota);
    }

    [Fact]
    public async Task A_quota_is_stored_and_leaves_no_field_behind_when_it_is_removed()
    {
        var (id, _) = await house.OrganizationAsync("Stored");
        Assert.Equal(Codes.Validation, await house.Operator.CodeAsync(SetQuota(id, "concurrentRequests: 0")));
        await house.Operator.DataAsync(SetQuota(id, "storedBytes: 5000000000"));
        Assert.Equal(5_000_000_000, new OrganizationFile(house.DataFolder).Find(new TenantId(id))!.Quota!.StoredBytes);
        await house.Operator.DataAsync(SetQuota(id, "storedBytes: null"));
        var file = JsonElement.Parse(File.ReadAllText(Path.Combine(house.DataFolder, OrganizationFile.FileName)));
        Assert.False(file.EnumerateArray().Last().TryGetProperty("quota", out _));
    }

    [Fact]
    public void No_quota_stops_signing_in_repaying_erasing_or_blocking()
    {
        using var schema = new GrowrSchema(Composition.Features);
        Assert.Empty(((string[])["me", "refreshToken", "addRepayment", "eraseUser", "blockUser"])
            .Concat(["refundEscrow", "signEscrow"]).Except(schema.Essential));
        Assert.DoesNotContain("applyForLoan", schema.Essential);
    }

    /// <summary>A download whose client stops reading. A socket's buffer would take all of a small one.</summary>
    private async Task<(Pipe Body, Task Answer)> BeginUnreadAsync(ApiClient admin, string file)
    {
        var body = new Pipe(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));
        var http = new DefaultHttpContext { Response = { Body = body.Writer.AsStream() } };
        http.Request.Method = HttpMethods.Get;
        http.Request.Headers.Authorization = $"Bearer {admin.Token}";
        http.Request.RouteValues["file"] = file;
        http.Features.Set<IHttpBodyControlFeature>(new BodyControl());
        var answer = Task.Run(() => house.Gate.Get<ExportEndpoint>().Routes.Single().Answer(http));
        await await Task.WhenAny(answer, body.Reader.ReadAsync().AsTask());
        return (body, answer);
    }

    private sealed class BodyControl : IHttpBodyControlFeature
    {
        public bool AllowSynchronousIO { get; set; }
    }

    private static void AssertRetryable(string code, JsonElement answer)
    {
        Assert.Equal(code, ApiClient.CodeOf(answer));
        Assert.True(answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("retryable").GetBoolean());
    }
}
