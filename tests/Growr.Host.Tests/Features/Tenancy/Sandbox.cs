using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>
/// A sandbox beside the organizations of a house: an admin, an agent, and a project that lends and charges who is late.
/// </summary>
internal sealed class Sandbox
{
    private readonly LendingHouse _house;

    private Sandbox(LendingHouse house, string id, ApiClient admin) => (_house, Id, Admin) = (house, id, admin);

    public string Id { get; }
    public ApiClient Admin { get; }
    public ApiClient Agent { get; private set; } = null!;
    public string Project { get; private set; } = null!;

    /// <summary>A confirmed second admin, who confirms the agent.</summary>
    public async Task<ApiClient> ColleagueAsync(string email, string name = "Some One")
    {
        var colleague = await _house.ColleagueAsync(Admin, email, name);
        await _house.ConfirmAsync(colleague, Agent);
        return colleague;
    }

    public async Task ChooseStrictAsync()
    {
        var version = (await Admin.DataAsync("{ myOrganizations { version } }")).GetProperty("myOrganizations")[0]
            .GetProperty("version");
        await DoAsync(
            "updateOrganization", $"changes: {{ approvalPolicy: STRICT }}, expectedVersion: {version}", "{ id }");
    }

    public static async Task<Sandbox> OpenAsync(LendingHouse house, string name, string agentsPhone)
    {
        var (id, admin) = await house.OrganizationAsync(name, isSandbox: true);
        var sandbox = new Sandbox(house, id, admin)
        {
            Agent = await house.MemberAsync("ORIGINATOR_AGENT", agentsPhone, by: admin),
        };
        var project = await sandbox.MakeAsync("createProject", "$value: ProjectOfferInput!", "offer: $value", Offer());
        await sandbox.MakeAsync(
            "addProjectFunding",
            "$value: FundingSourceInput!",
            $"key: \"{project}\", source: $value",
            Source("BANK", "BANK")
        );
        await sandbox.DoAsync("activateProject", $"key: \"{project}\"", "{ status }");
        await house.FundAsync(project, "200000", by: admin);
        sandbox.Project = project;
        return sandbox;
    }

    /// <summary>A borrower with credentials of the sandbox itself.</summary>
    public async Task<ApiClient> BorrowerAsync(string phone)
    {
        var borrower = await _house.MemberAsync("BORROWER", phone, by: Agent);
        var borrowerId = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        foreach (var (category, claims) in ClaimsOf(phone))
            await MakeAsync(
                "issueVC",
                "$value: NewCredentialInput!",
                "credential: $value",
                new
                {
                    category,
                    borrowerId,
                    claims,
                },
                "id"
            );
        return borrower;
    }

    /// <summary>A loan that was paid out in cash.</summary>
    public async Task<string> LentAsync(ApiClient borrower, string? project = null)
    {
        var application = await _house.KeptApplicationAsync(borrower, project ?? Project);
        var loan = LendingHouse.TextOf(
            await borrower.DataAsync(LendingHouse.Apply, new { id = _house.NewCommand(), application }),
            "applyForLoan",
            "key"
        );
        await DoAsync("approveLoan", $"key: \"{loan}\"", "{ status }");
        await _house.AgreedAsync(borrower, loan);
        var payment = LendingHouse.TextOf(await DoAsync("addDisbursement", $"loanKey: \"{loan}\""), "key");
        var code = await LendingHouse.CodeAsync(borrower, payment);
        await DoAsync("confirmDisbursement", $"key: \"{payment}\", code: \"{code}\"", by: Agent);
        return loan;
    }

    /// <summary>The business date.</summary>
    public Task<DateOnly> TodayAsync() => TodayAsync(Admin);

    /// <inheritdoc cref="TodayAsync()"/>
    public static async Task<DateOnly> TodayAsync(ApiClient admin) =>
        Day((await admin.DataAsync("{ myOrganizations { businessDate } }")).GetProperty("myOrganizations")[0]);

    /// <summary>
    /// Moves the date, and gives what it is then. What happens before and after has other times than the days that end.
    /// </summary>
    public async Task<DateOnly> MoveAsync(DateOnly to)
    {
        _house.Clock.Advance(TimeSpan.FromMilliseconds(1));
        var moved = Day(await DoAsync("moveBusinessDate", $"to: \"{to:yyyy-MM-dd}\"", "{ businessDate }"));
        _house.Clock.Advance(TimeSpan.FromMilliseconds(1));
        return moved;
    }

    /// <summary>Carries out a command that must succeed, as an admin unless told.</summary>
    public async Task<JsonElement> DoAsync(
        string name,
        string values,
        string wanted = "{ key }",
        ApiClient? by = null
    ) => (await (by ?? Admin).DataAsync(Command(name, values, wanted))).GetProperty(name);

    /// <summary>A command as a document, with an id of its own.</summary>
    public string Command(string name, string values, string wanted = "{ key }") =>
        $$"""mutation { {{name}}(commandId: "{{_house.NewCommand()}}", {{values}}) {{wanted}} }""";

    /// <summary>A way in which capital comes.</summary>
    public static object Source(string type, string network, string? address = null) =>
        new
        {
            id = "own",
            type,
            networkName = network,
            tokenName = "KES",
            tranche = "JUNIOR",
            fundingMinAmount = LendingHouse.Kes("100"),
            fundingMaxAmount = LendingHouse.Kes("2000000"),
            fundingAddress = address,
        };

    /// <summary>Carries out a command with a record, as <c>$value</c>.</summary>
    private async Task<string> MakeAsync(string name, string type, string values, object value, string wanted = "key")
    {
        var document = Command(name, values, $$"""{ {{wanted}} }""")
            .Replace("mutation", $"mutation({type})", StringComparison.Ordinal);
        return LendingHouse.TextOf(await Admin.DataAsync(document, new { value }), name, wanted);
    }

    private static JsonNode Offer()
    {
        var offer = LendingHouse.Offer("Trial goats", "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]);
        var changed = JsonSerializer.SerializeToNode(offer)!;
        var fee = new JsonObject { ["amount"] = "100", ["currency"] = "KES" };
        changed["loanTerms"]!["penalty"] = new JsonObject { ["lateFee"] = fee, ["afterDays"] = 3 };
        return changed;
    }

    private static DateOnly Day(JsonElement organization) =>
        DateOnly.ParseExact(
            LendingHouse.TextOf(organization, "businessDate"),
            "yyyy-MM-dd",
            CultureInfo.InvariantCulture
        );

    private static (string Category, object Claims)[] ClaimsOf(string phone) =>
    [
        (
            "kyc",
            new
            {
                given_name = "Some",
                family_name = $"One {phone}",
                birthdate = "1990-04-02",
                kyc_level = "STANDARD",
                aml_clear = true,
                checked_at = "2025-09-01",
            }
        ),
        (
            "community-membership",
            new
            {
                organization_did = "did:web:coop.example.org",
                role = "MEMBER",
                member_since = "2021-05-20",
                standing = "GOOD",
            }
        ),
        (
            "financial-data",
            new
            {
                provider_type = "MOBILE_MONEY",
                period_start = "2025-09-01",
                period_end = "2025-11-30",
                currency = "KES",
                avg_monthly_inflow = "40000.00",
                avg_monthly_outflow = "8000.00",
                transactions_count = 214,
            }
        ),
    ];
}
