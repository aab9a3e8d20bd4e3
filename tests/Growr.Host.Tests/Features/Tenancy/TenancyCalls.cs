using System.Text.Json;
using Growr.Actors.Common;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>What operators and admins send.</summary>
internal static class TenancyCalls
{
    public static string Change(string field, string arguments, string answer = "__typename") =>
        $$"""mutation { {{field}}(commandId: "{{Ids.NewRandom()}}", {{arguments}}) { {{answer}} } }""";

    public static string Create(string name) => $$"""
        mutation { createOrganization(commandId: "make-{{name}}", organization: { name: "{{name}}",
          legalName: "{{name}} Cooperative", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi",
          currency: "KES", approvalPolicy: STRICT }) { id } }
        """;

    public static string Delete(string id, string name) =>
        Change("deleteOrganization", $"id: \"{id}\", name: \"{name}\"", "deletedAt");

    public static string SetQuota(string id, string limits) =>
        Change("setOrganizationQuota", $"id: \"{id}\", quota: {{ {limits} }}");

    public static Task<ApiClient> OperatorAsync(Uri endpoint, string? setupCode) =>
        RegisteredAsync(endpoint, "registerOperator",
            $"""setupCode: "{setupCode}", name: "Op", email: "op@node.example", password: "{ApiClient.Password}" """);

    public static Task<ApiClient> RefreshedAsync(this ApiClient client, Uri endpoint) =>
        new ApiClient(endpoint).SignedInAsync("refreshToken", $"refreshToken: \"{client.Refresh}\"");

    /// <summary>An organization with an admin and a project.</summary>
    public static async Task<(string Id, ApiClient Admin)> OrganizationAsync(this ApiClient by, string name)
    {
        var id = LendingHouse.TextOf(await by.DataAsync(Create(name)), "createOrganization", "id");
        var email = $"admin@{name.ToLowerInvariant()}.example";
        var (_, otp) = await ApiNode.InviteAsync(by, "ORIGINATOR_ADMIN", email, id);
        var admin = await RegisteredAsync(by.Endpoint, "registerOriginator",
            $"""email: "{email}", otp: "{otp}", password: "{ApiClient.Password}" """);
        await admin.ProjectAsync($"{name} goats");
        return (id, admin);
    }

    public static Task ProjectAsync(this ApiClient admin, string name) => admin.DataAsync(
        "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }",
        new { id = Ids.NewRandom(), offer = LendingHouse.Offer(name, "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]) });

    public static Task SuspendAsync(this ApiClient by, string id) =>
        by.DataAsync(Change("suspendOrganization", $"id: \"{id}\", reason: \"leaves\""));

    public static async Task DeleteAsync(this ApiClient by, string id, string name)
    {
        await by.SuspendAsync(id);
        await by.DataAsync(Delete(id, name));
        await Wait.UntilAsync(() => by.IsPurgedAsync(id));
    }

    public static async Task<bool> IsPurgedAsync(this ApiClient by, string id) => LendingHouse.TextOf(
        await by.DataAsync($$"""{ it: organizationDeletion(id: "{{id}}") { finishedAt } }"""), "it", "finishedAt")
        is not null;

    public static async Task<JsonElement> UsageAsync(this ApiClient by, string id) => (await by.DataAsync($$"""
        { organizationUsage(id: "{{id}}") { quota { storedBytes } storedBytes
          traffic { commandsLastSecond requestsRunning requestsWaiting refused } } }
        """)).GetProperty("organizationUsage");

    public static async Task<int> TrafficAsync(this ApiClient by, string id, string field) =>
        (await by.UsageAsync(id)).GetProperty("traffic").GetProperty(field).GetInt32();

    public static Task<HttpResponseMessage> ExportAsync(this ApiClient by, string query = "") =>
        by.SendAsync(null, method: HttpMethod.Get, to: new Uri(by.Endpoint, $"/export/organization.zip{query}"));

    public static async Task<string> IdAsync(this ApiClient client) =>
        LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");

    /// <summary>With a second factor, without which a session cannot be refreshed.</summary>
    private static async Task<ApiClient> RegisteredAsync(Uri endpoint, string way, string arguments) =>
        (await (await new ApiClient(endpoint).SignedInAsync(way, arguments)).WithSecondFactorAsync(TimeProvider.System))
            .Client;
}
