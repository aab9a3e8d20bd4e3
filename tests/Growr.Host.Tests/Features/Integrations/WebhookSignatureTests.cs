using System.Diagnostics;
using System.Text.Json;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>The receiver is the JavaScript library of Standard Webhooks, which refuses signatures that are old.
/// </summary>
public sealed class WebhookSignatureTests
{
    [Fact, Requires(Need.Node)]
    public async Task A_receiver_takes_messages_with_its_secret_and_with_the_one_before_but_with_no_other()
    {
        var now = new DemoClock(TimeProvider.System.GetUtcNow());
        await using var house = new LendingHouse { Changed = usual => usual with { AsksLoopback = true, Clock = now } };
        using var receiver = Process.Start(
            new ProcessStartInfo("node", [Path.Combine(Sources.Root, "tests/peers/webhook.mjs")])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            })!;
        try
        {
            var port = JsonElement.Parse((await receiver.StandardOutput.ReadLineAsync(Stop))!).GetProperty("port");
            var url = new Uri($"http://127.0.0.1:{port}/");
            var (id, first) = await house.WebhookAsync(url);
            Assert.Equal(204, await StatusAsync(first));
            var second = await RotateAsync("a");
            Assert.Equal((204, 204), (await StatusAsync(first), await StatusAsync(second)));
            var third = await RotateAsync("b");
            Assert.Equal(second, await RotateAsync("a"));
            Assert.Equal((401, 204), (await StatusAsync(first), await StatusAsync(third)));

            async Task<string> RotateAsync(string command) => TextOf(
                await house.Admin.DataAsync(
                    $$"""mutation { rotateWebhookSecret(commandId: "{{command}}", id: "{{id}}") { secret } }"""),
                "rotateWebhookSecret", "secret");

            async Task<int> StatusAsync(string secret)
            {
                using var told = await house.Public.SendAsync(new StringContent(secret), method: HttpMethod.Put,
                    to: url);
                var tried = await house.Admin.DataAsync(
                    $$"""mutation { testWebhook(commandId: "{{house.NewCommand()}}", id: "{{id}}") { status } }""");
                return tried.GetProperty("testWebhook").GetProperty("status").GetInt32();
            }
        }
        finally
        {
            receiver.StandardInput.Close();
            await receiver.WaitForExitAsync(Stop);
        }
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;
}
