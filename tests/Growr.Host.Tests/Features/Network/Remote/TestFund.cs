using Growr.Actors.Common;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A fund with one admin, whose colleagues the operator invites, so that each is a separate person.</summary>
internal sealed record TestFund(string Id, string Name, ApiClient Operator, Func<ApiClient> Node, TimeProvider Clock)
{
    public Account Admin { get; private set; } = null!;

    public string HandingOver => $"organizationId: \"{Id}\", password: \"{ApiClient.Password}\"";

    public static async Task<TestFund> OpenAsync(
        ApiClient @operator, Func<ApiClient> node, TimeProvider clock, string policy = "STRICT")
    {
        var name = $"Heron {Ids.NewRandom()[..6]}";
        var made = await @operator.DataAsync(Account.Mutation("createOrganization", $$"""
            organization: { name: "{{name}}", legalName: "Heron Capital B.V.", registrationNumber: "KvK 3344",
              kind: INVESTOR, country: "NL", timeZone: "UTC", currency: "EUR", approvalPolicy: {{policy}} }
            """, "{ id }"));
        var fund = new TestFund(made.GetProperty("createOrganization").Text("id")!, name, @operator, node, clock);
        fund.Admin = await fund.ColleagueAsync();
        return fund;
    }

    public async Task<Account> ColleagueAsync(ApiClient? by = null)
    {
        var admin = new Account(Node, $"{Ids.NewRandom()}@heron.example", Clock);
        var invited = await (by ?? Operator).DataAsync(Account.Mutation("addMember", $$"""
            member: { type: ORIGINATOR_ADMIN, organizationId: "{{Id}}", name: "Ines Weber", email: "{{admin.Email}}" }
            """, "{ otp }"));
        return await admin.RegisterAsync("registerOriginator", invited.GetProperty("addMember").Text("otp")!);
    }

    public async Task<ApiClient> AgentAsync(string phone)
    {
        var invited = await Admin.DoAsync(
            "addMember", $$"""member: { type: ORIGINATOR_AGENT, name: "Tom", phone: "{{phone}}" }""", "{ otp }");
        return await Node().SignedInAsync("registerInvited", $"""
            commandId: "join", contact: "{phone}", otp: "{invited.Text("otp")}", secret: "{ApiClient.Pin}"
            """);
    }
}
