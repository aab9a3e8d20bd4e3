using System.Text.Json;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>What an admin sends to make keys and webhooks.</summary>
internal static class IntegrationCalls
{
    public static readonly string[] AllRights =
        [.. Enum.GetNames<ApiRight>().Select(JsonNamingPolicy.SnakeCaseUpper.ConvertName)];

    public const string CreateKey = """
        mutation($id: ID!, $name: String!, $rights: [ApiRight!]!, $end: Instant!) {
          createApiKey(commandId: $id, name: $name, rights: $rights, expiresAt: $end) { id token } }
        """;

    public const string CreateWebhook = """
        mutation($id: ID!, $url: String!, $topics: [WebhookTopic!]!) {
          createWebhook(commandId: $id, url: $url, topics: $topics) { id secret } }
        """;

    public static Task<(string Id, ApiClient Program)> KeyAsync(this LendingHouse house, params string[] rights) =>
        house.KeyAsync(house.Admin, TimeSpan.FromDays(30), rights);

    public static async Task<(string Id, ApiClient Program)> KeyAsync(
        this LendingHouse house, ApiClient owner, TimeSpan life, params string[] rights)
    {
        var end = house.Clock.GetUtcNow() + life;
        var made = await owner.DataAsync(CreateKey, new { id = house.NewCommand(), name = "Ledger", rights, end });
        return (TextOf(made, "createApiKey", "id"), owner.With(TextOf(made, "createApiKey", "token")));
    }

    /// <summary>By default it hears of everything.</summary>
    public static async Task<(string Id, string Secret)> WebhookAsync(
        this LendingHouse house, Uri url, params string[] topics)
    {
        topics = topics.Length == 0 ? ["APPLICATIONS", "LOANS", "PAYMENTS"] : topics;
        var made = await house.Admin.DataAsync(CreateWebhook, new { id = house.NewCommand(), url, topics });
        return (TextOf(made, "createWebhook", "id"), TextOf(made, "createWebhook", "secret"));
    }
}
