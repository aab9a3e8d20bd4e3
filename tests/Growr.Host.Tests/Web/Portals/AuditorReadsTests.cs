using System.Net;
using GraphQL.Types;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Growr.Web.Api;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The gate refuses an auditor's commands. This looks at all that it lets through.</summary>
[Slow]
public sealed class AuditorReadsTests
{
    [Fact]
    public async Task No_query_page_export_or_statement_of_an_auditor_changes_anything()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var meeting = await Meeting.GatherAsync(await FoundAsync(node.Api.Gate), members: 1);
        var (lender, scene) = (meeting.Lender, new Scene(new(), node, meeting.Lender));
        await node.PassAsync(days: 8);
        var sheet = await meeting.SendAsync(await meeting.OpenAsync(), 550);
        var deposit = await lender.DoAsync(new DepositCash(Kes("500"), "SLIP-1"), meeting.Agent);
        var account = (await scene.JoinAsync(UserType.Auditor)).User;
        var session = (await lender.Gate.Get<Logins>().BeginAsync(account, Proof.Registration, Attempt.New())).Shown();
        var (auditor, _, _) = await new ApiClient(node.Api.Endpoint, session.AccessToken, session.RefreshToken)
            .WithSecondFactorAsync(node.Clock);
        var project = (await lender.LoanAsync(meeting.Loans[0])).ProjectKey;
        string[] ids =
        [
            $"{project}", $"{meeting.Loans[0]}", $"{meeting.Members[0].Id}", $"{deposit.AgentId}", sheet.Id,
            sheet.GroupId, $"{sheet.Lines[0].PaymentKey}",
        ];
        var statement = $"Date,Amount,Reference\n{node.Clock.Today:O},500.00,SLIP-1";
        // The first search brings the index of people up to date, and marks their rows.
        await lender.AskAsync(new ListMembers(Search: "Kofi"));
        var before = await RowsAsync(node);

        using var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        var answered = new HashSet<string>();
        foreach (FieldType field in schema.Query.Fields)
            foreach (var id in SchemaCall.TakesIds(field) ? ids : ids[..1])
                if (SchemaCall.Of("query", field, id, "") is var call
                    && !(await auditor.AskAsync(call.Query, call.Variables)).TryGetProperty("errors", out _))
                    answered.Add(field.Name);
        var pages = await PageAccessTests.AllAsync(auditor, ids);
        foreach (var name in ExportTables.Names)
            await SendAsync($"/export/{name}.csv", null);
        Assert.Contains("MATCHED", await SendAsync("/statements", statement));
        Assert.Contains("\"MATCHED", $"{await auditor.DataAsync(
            "query($s: String!) { reconcile(statement: $s) { entries { outcome } } }", new { s = statement })}");

        var after = await RowsAsync(node);
        Assert.True(before.SequenceEqual(after), string.Join('\n', before.Except(after).Concat(after.Except(before))));
        Assert.True(answered.Count > 60 && pages.Count(one => one.Page.Status == 200) > 40, $"{answered.Count}");
        Assert.Single((await meeting.CashAsync()).Unconfirmed);

        async Task<string> SendAsync(string path, string? body)
        {
            using var answer = await auditor.SendAsync(body is null ? null : new StringContent(body),
                method: body is null ? HttpMethod.Get : HttpMethod.Post, to: new(auditor.Endpoint, path));
            Assert.Equal((path, HttpStatusCode.OK), (path, answer.StatusCode));
            return await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        }
    }

    /// <summary>All events, and the rows of all tables but those that note downloads and count requests.</summary>
    private static async Task<List<string>> RowsAsync(PortalNode node)
    {
        await node.Node.IdleAsync();
        using var accounts = new Remains(node.Node.Settings.DataFolder, null).Open("accounts.db");
        var tables = accounts.Rows("SELECT name FROM sqlite_master WHERE type = 'table'", row => row.GetString(0));
        return
        [
            $"journal {node.Node.Journal.NewestOffset()}",
            .. from table in tables
               where table is not ("audit" or "usage_counts")
               from row in accounts.Rows($"SELECT * FROM \"{table}\"", Remains.TextOf)
               select $"{table} {row}",
        ];
    }
}
