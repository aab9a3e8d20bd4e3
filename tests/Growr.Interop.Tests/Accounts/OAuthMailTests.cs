using System.Text.Json;
using Growr.Host.Tests.Support;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Accounts;

/// <summary>The program and a mail server that takes no password; see tests/peers/oauth-mail.mjs.</summary>
public sealed class OAuthMailTests
{
    private const string Client = "growr-mail", Mailbox = "node@growr.example";

    [Fact]
    public async Task Mails_share_a_token_and_one_that_is_refused_is_replaced()
    {
        using var folder = new TestFolder();
        await using var server = JsProcess.Start("oauth-mail.mjs", Client, PostOffice.Password, Mailbox);
        await using var node = await StartAsync(folder, server);
        await node.InviteAdminAsync();
        var first = await server.ReadAsync("delivery", "the invitation");
        var admin = await node.RegisterAdminAsync(
            PostOffice.CodeIn(InvitationTests.Plain(first.GetProperty("mail").GetString()!)));

        await InviteAsync(node, admin, "beth");
        Assert.Equal(1, IssuedUntil(await server.ReadAsync("delivery", "the second mail")));

        await server.WriteAsync(new { @do = "revoke" });
        await server.ReadAsync("revoking", "its confirmation");
        await InviteAsync(node, admin, "carol");
        await node.SaysAsync("the mail server refused this node's token");
        await server.ReadAsync("delivery", "the refusal");
        Assert.Equal(2, IssuedUntil(await server.ReadAsync("delivery", "the third mail")));
        Assert.DoesNotContain(PostOffice.Password, await node.StopAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wrong_secret_is_named_with_the_code_of_the_token_service()
    {
        using var folder = new TestFolder();
        await using var server = JsProcess.Start("oauth-mail.mjs", Client, "a newer secret", Mailbox);
        await using var node = await StartAsync(folder, server);

        await node.InviteAdminAsync();

        await node.SaysAsync("the token service answered AADSTS7000215");
    }

    private static async Task<InvitedNode> StartAsync(TestFolder folder, JsProcess server)
    {
        var ports = await server.ReadAsync("start", "ports");
        return await InvitedNode.StartAsync(folder.Path,
            "--smtp", $"smtp://127.0.0.1:{ports.GetProperty("smtp")}", "--smtp-from", Mailbox,
            "--smtp-token-url", $"http://127.0.0.1:{ports.GetProperty("tokens")}/token", "--smtp-client-id", Client);
    }

    private static Task<JsonElement> InviteAsync(InvitedNode node, string admin, string name) =>
        node.DataAsync(admin, $$"""
            mutation { addMember(commandId: "{{name}}",
              member: { type: AUDITOR, name: "{{name}}", email: "{{name}}@ahero.example" }) { sentBy } }
            """);

    private static int IssuedUntil(JsonElement mail) => mail.GetProperty("issued").GetInt32();
}
