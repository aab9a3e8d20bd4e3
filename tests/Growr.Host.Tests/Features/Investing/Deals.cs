using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>The steps between an investor and a project, as both sides take them over the API.</summary>
internal static class Deals
{
    public const string Accept = "mutation($id: ID!, $intent: ID!, $commitment: CommitmentFormInput!) { acceptInvitation(commandId: $id, intentId: $intent, commitment: $commitment) { hash content signatures } }";

    public static object Commitment(string amount = "5000", string address = "KE00 1234 at Lake Bank", string? did = null, string source = "own") =>
        new { amount = LendingHouse.Kes(amount), sourceId = source, investorAddress = address, investorDid = did };

    /// <summary>Invited to a project; the intent's id.</summary>
    public static async Task<string> InvitedAsync(this LendingHouse house, ApiClient investor, string project) => LendingHouse.TextOf(
        await house.Admin.DataAsync($$"""mutation { inviteInvestor(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", investorId: "{{await IdAsync(investor)}}") { intent { id } } }"""), "inviteInvestor", "intent", "id");

    /// <summary>The contract that an investor gets for accepting.</summary>
    public static async Task<JsonElement> AcceptedAsync(this LendingHouse house, ApiClient investor, string intent, object? commitment = null) =>
        (await investor.DataAsync(Accept, new { id = house.NewCommand(), intent, commitment = commitment ?? Commitment() })).GetProperty("acceptInvitation");

    /// <summary>Signed by the investor with the key that the node keeps.</summary>
    public static async Task<string> ContractedAsync(this LendingHouse house, ApiClient investor, string project)
    {
        var intent = await house.InvitedAsync(investor, project);
        var hash = LendingHouse.TextOf(await house.AcceptedAsync(investor, intent), "hash");
        await investor.DataAsync(Sign(house, intent, hash, $"password: \"{ApiClient.Password}\""));
        return intent;
    }

    public static string Sign(LendingHouse house, string intent, string hash, string how) =>
        $$"""mutation { signContract(commandId: "{{house.NewCommand()}}", intentId: "{{intent}}", contractHash: "{{hash}}", {{how}}) { status } }""";

    /// <summary>Money that came for an intent.</summary>
    public static Task<JsonElement> PayInAsync(this LendingHouse house, string project, string intent, string amount = "5000") => house.Admin.DataAsync(
        "mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { status receipt row { key investorRef } } }",
        new { id = house.NewCommand(), key = project, funding = new { sourceId = "own", amount = LendingHouse.Kes(amount), proof = house.NewCommand(), intentId = intent, valueDate = "2026-01-12" } });

    /// <summary>Money that went back.</summary>
    public static Task<JsonElement> PayBackAsync(this LendingHouse house, string project, string intent, string amount) => house.Admin.DataAsync(
        "mutation($id: ID!, $key: ID!, $funding: OutgoingFundingInput!) { refund(commandId: $id, projectKey: $key, funding: $funding) { status row { key } } }",
        new { id = house.NewCommand(), key = project, funding = new { sourceId = "own", amount = LendingHouse.Kes(amount), intentId = intent,
            kind = "PRINCIPAL", proof = house.NewCommand(), valueDate = "2026-01-12" } });

    /// <summary>Both admins reverse an entry of capital.</summary>
    public static async Task RevertAsync(this LendingHouse house, string project, string key, bool enteredWrongly)
    {
        var proposed = await house.Admin.DataAsync($$"""
            mutation { revertFunding(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}",
              fundingKey: "{{key}}", reason: "Not ours", enteredWrongly: {{(enteredWrongly ? "true" : "false")}})
              { row { key } } }
            """);
        await house.ConfirmFundingAsync(project, proposed);
    }

    /// <summary>The second admin confirms the entry that an answer names.</summary>
    public static Task ConfirmFundingAsync(this LendingHouse house, string project, JsonElement proposed) =>
        house.SecondAdmin.DataAsync($$"""
            mutation { confirmFunding(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}",
              fundingKey: "{{LendingHouse.TextOf(proposed.EnumerateObject().Single().Value, "row", "key")}}")
              { status } }
            """);

    /// <summary>How an intent stands, as the investor sees it.</summary>
    public static async Task<JsonElement> SeenAsync(ApiClient investor, string intent) =>
        (await investor.DataAsync("""
            { findByInvestor(first: 100) { edges { node { id status investor investorAddress amount { amount } funded { amount } repaidPrincipal { amount } payTo { bank { account } networkName }
              messages { text } history { status } contracts { hash investorSignedAt originatorSignedAt } project { key offer { name } } } } } }
            """)).GetProperty("findByInvestor").Nodes().Single(one => one.GetProperty("id").GetString() == intent);

    public static async Task<string> StatusAsync(ApiClient investor, string intent) => LendingHouse.TextOf(await SeenAsync(investor, intent), "status");

    public static async Task<string> IdAsync(ApiClient client) => LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
}
