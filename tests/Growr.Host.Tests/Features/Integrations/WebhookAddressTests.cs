using Growr.Actors.Common;
using Growr.Features.Integrations;
using Growr.Host.Tests.Features.Loans;
using Growr.Node.Outbound;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>Making a webhook sends nothing, and none is made here.</summary>
public sealed class WebhookAddressTests(LendingHouse house)
{
    [Theory]
    [InlineData("http://coop.example/hook")]
    [InlineData("https://user:secret@coop.example/hook")]
    [InlineData("https://localhost/hook")]
    [InlineData("https://127.0.0.1/hook")]
    [InlineData("https://2130706433/hook")]
    [InlineData("https://[::1]/hook")]
    [InlineData("https://[::ffff:127.0.0.1]/hook")]
    [InlineData("file:///hook")]
    [InlineData("/hook")]
    [InlineData("coop.example/hook")]
    [InlineData("")]
    public async Task An_address_that_is_not_public_or_not_encrypted_is_refused(string url)
    {
        string[] topics = ["LOANS"];
        var answer = await house.Admin.AskAsync(
            IntegrationCalls.CreateWebhook, new { id = house.NewCommand(), url, topics });
        var told = answer.GetProperty("errors")[0].GetProperty("extensions");
        Assert.Equal((Codes.Validation, "url"),
            (LendingHouse.TextOf(told, "code"), LendingHouse.TextOf(told, "field")));
    }

    [Theory]
    [InlineData("WARNINGS"), InlineData("GOATS")]
    public async Task The_refusal_of_a_forbidden_or_unknown_topic_names_it(string topic)
    {
        string[] topics = ["LOANS", topic];
        var answer = await house.Admin.AskAsync(
            IntegrationCalls.CreateWebhook, new { id = house.NewCommand(), url = "https://coop.example/hook", topics });
        var error = answer.GetProperty("errors")[0];
        Assert.Equal(Codes.Validation, LendingHouse.TextOf(error.GetProperty("extensions"), "code"));
        Assert.Contains(topic, LendingHouse.TextOf(error, "message"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_address_is_looked_at_again_where_the_connection_is_made()
    {
        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, FreePort.Find());
        listener.Start();
        using var web = new OutsideWeb(isLoopbackAllowed: false);
        using var request = new HttpRequestMessage(HttpMethod.Post, $"https://{listener.LocalEndpoint}/");
        Assert.Null(await web.TellAsync(request, TimeSpan.FromSeconds(2), TestContext.Current.CancellationToken));
        Assert.False(listener.Pending());
    }

    [Fact]
    public void Pauses_grow_up_to_four_hours_and_a_receiver_can_ask_for_a_day()
    {
        var pauses = Enumerable.Range(1, 10)
            .Select(tries => new WebhookAnswer(500, null).PauseAfter(tries).TotalSeconds);
        Assert.Equal([5, 30, 120, 600, 1800, 3600, 7200, 14400, 14400, 14400], pauses);
        Assert.Equal(TimeSpan.FromDays(1), new WebhookAnswer(429, TimeSpan.FromDays(400)).PauseAfter(1));
        Assert.Equal(TimeSpan.FromSeconds(5), new WebhookAnswer(429, TimeSpan.FromDays(-1)).PauseAfter(1));
    }
}
