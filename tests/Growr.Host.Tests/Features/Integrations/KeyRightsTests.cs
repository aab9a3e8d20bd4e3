using System.Net;
using System.Text.RegularExpressions;
using GraphQL.Types;
using Growr.Features.Exports;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Api;
using Growr.Web.Http;
using static Growr.Host.Tests.Features.Integrations.IntegrationCalls;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>The table of rights for API keys, over HTTP. The schema says which cells are allowed.</summary>
[Slow]
public sealed class KeyRightsTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    private const string Unknown = "00000000-0000-4000-8000-000000000000";
    private const string Personal = "Halima|Some One|Some Admin|254796";
    private static readonly TimeSpan Month = TimeSpan.FromDays(30);
    private static readonly List<ApiField> Fields = ReadFields();
    private static readonly string[] Tables = [.. ExportTables.Names.Select(name => $"/export/{name}.csv")];

    private static IEnumerable<ApiField> OpenFields => Fields.Where(row => row.Right is not null);

    [Fact]
    public async Task Each_right_opens_its_fields_and_every_other_field_says_what_is_lacking()
    {
        foreach (var right in AllRights)
        {
            var (_, key) = await house.KeyAsync(right);
            foreach (var field in Fields)
                AssertCell(field.Type.Name, right, field.Right, await AskAsync(key, field, Unknown));
        }
        Report($"{Fields.Count} fields", Fields.Count * AllRights.Length, OpenFields.Count());
    }

    [Fact]
    public async Task Only_the_right_to_accounts_opens_files_and_other_routes_give_a_key_no_more_than_the_public()
    {
        string[] open = [.. Tables, .. Tables.Select(path => Path.ChangeExtension(path, "xlsx")), "/statements"];
        var scans = $"/files/{house.Organization}";
        var scan = $"{scans}/{house.Organization}";
        string[] files =
        [
            .. open, "/export/organization.zip", "/imports/members", "/imports/loans", "/imports/repayments",
            "/imports/guarantors", "/imports/collateral", scans, scan,
        ];
        var others = house.Gate.Get<IEnumerable<IEndpoint>>().SelectMany(endpoint => endpoint.Routes)
            .Select(route => Regex.Replace(route.Pattern, "{[^}]*}", house.Organization))
            .Concat(["/office", "/office/settings/keys"]).Except(files).ToList();
        foreach (var right in AllRights)
        {
            var (_, key) = await house.KeyAsync(right);
            foreach (var path in files)
            {
                var (status, body) = await SendAsync(key, path, path == scan ? HttpMethod.Get : null);
                var needed = open.Contains(path) ? "READ_ACCOUNTS" : null;
                AssertCell(path, right, needed, body);
                Assert.Equal(right == needed ? HttpStatusCode.OK : HttpStatusCode.Forbidden, status);
            }
            foreach (var path in others)
                foreach (var method in (HttpMethod[])[HttpMethod.Get, HttpMethod.Post, HttpMethod.Put])
                    Assert.Equal(
                        (path, method, (await SendAsync(house.Public, path, method)).Status),
                        (path, method, (await SendAsync(key, path, method)).Status));
        }
        Report($"{files.Length} files, beside {others.Count} routes", files.Length * AllRights.Length, open.Length);
        Assert.Contains("admins and auditors", (await SendAsync(house.Agent, Tables[0])).Body);
    }

    [Fact]
    public async Task No_right_reaches_another_organization()
    {
        var ids = await RecordsAsync("+25479610000");
        var cells = 0;
        foreach (var fields in OpenFields.GroupBy(field => field.Right!))
        {
            var (_, key) = await house.KeyAsync(house.Stranger, Month, fields.Key);
            foreach (var field in fields)
            {
                var nothing = await AskAsync(key, field, Unknown);
                Assert.All(ids, id => Assert.DoesNotContain(id, nothing));
                foreach (var id in SchemaCall.TakesIds(field.Type) ? ids : [])
                {
                    Assert.Equal(nothing, (await AskAsync(key, field, id)).Replace(id, Unknown));
                    cells++;
                }
            }
        }
        var (_, accountant) = await house.KeyAsync(house.Stranger, Month, AllRights);
        foreach (var path in Tables)
            Assert.Single((await SendAsync(accountant, path)).Body.Trim().Split('\n'));
        Report("records of another organization", cells, allowed: 0);
    }

    [Fact]
    public async Task Without_the_right_to_people_no_answer_or_export_has_a_name()
    {
        Assert.Empty(await WithNamesAsync("+25479620000", [.. AllRights.Except(["READ_PEOPLE"])]));
        Assert.Superset(
            new HashSet<string>
            {
                "loan", "getStatement", "payment", "approveLoan", "blockUser", "resendInvitation",
                "/export/loans.csv", "/export/payments.csv", "/export/funding.csv", "/export/journal.csv",
            },
            await WithNamesAsync("+25479630000", AllRights));
    }

    [Fact]
    public async Task A_key_that_only_reads_loans_and_payments_sees_no_typed_reason() =>
        Assert.Empty(await WithNamesAsync("+25479640000", ["READ_LOANS", "READ_PAYMENTS"]));

    /// <summary>The fields and exports whose answers to a key name a person.</summary>
    private async Task<HashSet<string>> WithNamesAsync(string phones, string[] rights)
    {
        var ids = await RecordsAsync(phones);
        var (_, key) = await house.KeyAsync(rights);
        var found = new HashSet<string>();
        foreach (var field in OpenFields)
            foreach (var id in ids)
                if (Regex.IsMatch(await AskAsync(key, field, id), Personal))
                    found.Add(field.Type.Name);
        foreach (var path in Tables)
            if (Regex.IsMatch((await SendAsync(key, path)).Body, Personal))
                found.Add(path);
        return found;
    }

    /// <summary>The IDs of one record of each kind, with names in accounts, reasons and capital.</summary>
    private async Task<string[]> RecordsAsync(string phones)
    {
        var project = await house.ProjectAsync($"Goats {house.NewCommand()}");
        await DoAsync(house.Admin, "updateProject", $$"""key: "{{project}}", changes: { isPublic: false }""");
        await house.FundAsync(house.Project, "1000", investor: "Halima");
        var loans = new List<string>();
        ApiClient borrower = null!;
        for (var number = 0; number < 3; number++)
        {
            (borrower, var person) = await house.BorrowerAsync($"{phones}{number}", name: "Halima Njeri");
            loans.Add(await house.AppliedAsync(borrower, person));
        }
        await DoAsync(house.Admin, "declineLoan", $"key: \"{loans[1]}\", reason: \"Halima has moved.\"");
        var payout = await house.PaidOutAsync(borrower, loans[2]);
        await DoAsync(house.Admin, "writeOffLoan", $"key: \"{loans[2]}\", isEarly: true, reason: \"Halima is ill.\"");
        var member = TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        var credential = await house.IssueAsync("community-membership", member, new
        {
            organization_did = "did:web:coop.example.org",
            role = "MEMBER",
            member_since = "2021-05-20",
            standing = "GOOD",
        });
        var invited = await (await house.KeyAsync("MANAGE_MEMBERS")).Program.DataAsync($$"""
            mutation { addMember(commandId: "{{house.NewCommand()}}",
              member: { type: BORROWER, name: "Halima Oloo", phone: "{{phones}}9" }) { user { id } } }
            """);
        var invitee = TextOf(invited, "addMember", "user", "id");
        return [project, .. loans, payout, member, credential, invitee, house.Organization];
    }

    private async Task DoAsync(ApiClient client, string field, string arguments) => await client.DataAsync(
        $$"""mutation { {{field}}(commandId: "{{house.NewCommand()}}", {{arguments}}) { __typename } }""");

    private static void AssertCell(string name, string right, string? needed, string answer)
    {
        var refusal = needed is null ? "An API key cannot do this." : $"This API key lacks the right {needed}.";
        Assert.True(answer.Contains(refusal) == (right != needed), $"{name} with {right}: {answer}");
        if (right == needed)
            Assert.DoesNotMatch("An API key cannot|\"INTERNAL\"", answer);
    }

    private async Task<string> AskAsync(ApiClient key, ApiField field, string id)
    {
        var call = SchemaCall.Of(field.Kind, field.Type, id, house.NewCommand());
        return Regex.Replace($"{await key.AskAsync(call.Query, call.Variables)}", "\"traceId\":\"[^\"]*\"", "");
    }

    private static async Task<(HttpStatusCode Status, string Body)> SendAsync(
        ApiClient client, string path, HttpMethod? method = null)
    {
        using var statement = new StringContent("Date,Amount,Reference\n2026-01-12,900.00,REAL-1");
        using var answer = await client.SendAsync(statement, method: method, to: new Uri(client.Endpoint, path));
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    private static void Report(string what, int cells, int allowed) => TestContext.Current.TestOutputHelper!
        .WriteLine($"interop: rights of keys: {what}: {allowed} cells allowed, {cells - allowed} refused");

    private static List<ApiField> ReadFields()
    {
        var schema = new GrowrSchema(Composition.Features);
        schema.Initialize();
        return
        [
            .. from root in (IObjectGraphType[])[schema.Query, schema.Mutation!, schema.Subscription!]
               from field in root.Fields.OrderBy(field => field.Name, StringComparer.Ordinal)
               let right = DescribedRights.Of(field.Name)
               select new ApiField(root.Name.ToLowerInvariant(), field, right),
        ];
    }

    private sealed record ApiField(string Kind, FieldType Type, string? Right);
}
