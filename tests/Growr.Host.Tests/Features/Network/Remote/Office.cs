using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A lender's admin, who works as on any node.</summary>
internal sealed record Office(Account Admin, string Id)
{
    public const string BankAccount = "0110 4422 9001";

    public static async Task<Office> OpenAsync(ApiClient @operator, Func<ApiClient> node, TimeProvider clock)
    {
        var admin = new Account(node, "amina@lakeside.example", clock);
        var made = (await @operator.DataAsync(Account.Mutation("createOrganization", $$"""
            admin: { name: "Amina", email: "{{admin.Email}}" }, organization: { name: "Lakeside Growers",
              legalName: "Lakeside", kind: COOPERATIVE, country: "KE", timeZone: "{{NoonZone.Name}}", currency: "KES",
              approvalPolicy: SOLE }
            """, "{ id admin { otp } }"))).GetProperty("createOrganization");
        await admin.RegisterAsync("registerOriginator", made.GetProperty("admin").Text("otp")!);
        return new(admin, made.Text("id")!);
    }

    public static async Task<Account> InvestorAsync(ApiClient @operator, Func<ApiClient> node, TimeProvider clock)
    {
        var investor = new Account(node, $"{Ids.NewRandom()}@heron.example", clock);
        var invited = await @operator.DataAsync(Account.Mutation("addMember",
            $$"""member: { type: INVESTOR, name: "Heron Fund", email: "{{investor.Email}}" }""", "{ otp }"));
        return await investor.RegisterAsync("registerInvestor", invited.GetProperty("addMember").Text("otp")!);
    }

    public Task ConfirmDateAsync(DateTimeOffset now) =>
        Admin.DoAsync("confirmDate", $"today: \"{DateOnly.FromDateTime(now.UtcDateTime):O}\"", fields: "");

    public async Task<string> ProjectAsync(bool isPublic = true, string name = "Dairy goats")
    {
        var key = (await Admin.DoAsync("createProject", $$"""
            offer: { name: "{{name}}", isPublic: {{(isPublic ? "true" : "false")}}, startDate: "2020-01-01",
              endDate: "2099-12-31", amount: {{Kes(900_000)}}, loanMinDuration: 3, loanMaxDuration: 12,
              eligibilityCriteria: {{JsonSerializer.Serialize(Cast.Criteria)}}, loanMinAmount: {{Kes(5_000)}},
              loanMaxAmount: {{Kes(50_000)}}, approvalMode: AUTO, loanTerms: { type: DECLINING, interestRate: "18" } }
            """, "{ key }")).Text("key")!;
        await Admin.DoAsync("addProjectFunding", $$"""
            key: "{{key}}", source: { id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
              bank: { name: "Lakeside", account: "{{BankAccount}}" }, fundingMinAmount: {{Kes(1_000)}},
              fundingMaxAmount: {{Kes(900_000)}} }
            """);
        await Admin.DoAsync("activateProject", $"key: \"{key}\"");
        return key;
    }

    /// <summary>The same office, driven through the gate. Its admin gives the approvals.</summary>
    public Lender DeskAt(Gate gate) => new(gate, new(Id))
    {
        SecondAdmin = new(Role.OriginatorAdmin, new(Admin.Id), new(Id), "test"),
        Approval = new(ApiClient.Password, "I have checked it."),
    };

    /// <summary>Enters or reverses capital, and approves that if it waits.</summary>
    public async Task<JsonElement> PostAsync(string command, string project, string arguments)
    {
        const string Fields = "{ status row { key } }";
        var entry = await Admin.DoAsync(command, $"projectKey: \"{project}\", {arguments}", Fields);
        return entry.Text("status") != "PROPOSED" ? entry : await Admin.DoAsync("confirmFunding", $$"""
            projectKey: "{{project}}", fundingKey: "{{entry.GetProperty("row").Text("key")}}",
            approval: { password: "{{ApiClient.Password}}", reason: "It is on the statement." }
            """, Fields);
    }

    /// <summary>Opens a public project, and waits until the investor's node lists it.</summary>
    public async Task<Investment> OfferAsync(
        Account investor, Func<Task>? hurry = null, string name = "Dairy goats") =>
        await FindAsync(investor, await ProjectAsync(name: name), hurry);

    /// <summary>Waits until the investor's node lists a public project.</summary>
    public async Task<Investment> FindAsync(Account investor, string project, Func<Task>? hurry = null)
    {
        var found = new List<JsonElement>();
        await Wait.UntilAsync(async () =>
        {
            await (hurry?.Invoke() ?? Task.CompletedTask);
            found = await investor.ListAsync($"networkProjects(projectKey: \"{project}\")", "organizationDid");
            return found.Count == 1;
        });
        return new(this, investor, found[0].Text("organizationDid")!, project);
    }

    public static string Kes(int amount) => $$"""{ amount: "{{amount}}", currency: "KES" }""";
}
