using System.Net;
using System.Net.Sockets;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Integrations;
using Growr.Host.Cli;

namespace Growr.Host.Demo;

/// <summary>What the programs in <c>examples</c> need of a served demo: an API key and a webhook.</summary>
internal sealed record DemoApi(Uri Url, string Key, int WebhookPort, string WebhookSecret)
{
    public static async Task<DemoApi> OpenAsync(Stage stage, Uri url, Func<Task> stopCalendar)
    {
        var port = FreePort();
        var webhooks = stage.Get<Webhooks>();
        var webhook = WebhookTo(stage, port);
        webhooks.Post.SigningClock = TimeProvider.System;
        stage.Get<ApiKeys>().BeforeUse = async () =>
        {
            // A passing week would end the borrower's invitation and session.
            await stopCalendar();
            // The webhook begins with the first request. Its pauses would never end while the clock stands still.
            if (await webhooks.RetryAsync(stage.Tenant, webhook.Id) is not null)
                return;
            webhook.Offset = stage.Node.Journal.NewestOffset();
            await webhooks.AddAsync(webhook);
        };
        return new(url, await AddKeyAsync(stage), port, webhooks.Post.SecretOf(webhook.SecretId));
    }

    public void Print(Output print)
    {
        print.Say("Or lend through the API with this address and key, from the folder of Growr's sources:");
        print.Say($"  node examples/loan.mjs {Url} {Key}");
        print.Say("To see the webhooks of that loan, first start this in another terminal:");
        print.Say($"  node examples/webhook.mjs {WebhookPort} {WebhookSecret}");
    }

    // A key from createApiKey lasts two years at most, and those pass here in eight minutes.
    private static async Task<string> AddKeyAsync(Stage stage)
    {
        var key = new ApiKeyRow
        {
            Id = $"key-{Ids.NewRandom()}",
            TenantId = stage.Tenant.Value,
            OwnerId = stage.Admin.User.Value,
            Name = "Examples",
            Rights = NameList.Write(Enum.GetValues<ApiRight>().Except([ApiRight.ReadInvestments])),
            CreatedAt = stage.Now,
            ExpiresAt = stage.Now.AddYears(12),
        };
        await stage.Get<ApiKeys>().AddAsync(key);
        return stage.Get<ApiKeys>().TokenOf(stage.Tenant, key.Id).Reveal();
    }

    private static WebhookRow WebhookTo(Stage stage, int port)
    {
        var id = Ids.NewRandom();
        return new()
        {
            Id = id,
            TenantId = stage.Tenant.Value,
            SealedUrl = stage.Get<Webhooks>().Post.Sealed(id, $"http://127.0.0.1:{port}/"),
            Topics = NameList.Write([WebhookTopic.Applications, WebhookTopic.Loans, WebhookTopic.Payments]),
            CreatedBy = stage.Admin.User.Value,
            CreatedAt = stage.Now,
            SecretId = WebhookRow.NewSecretId(id),
            Offset = 0,
        };
    }

    internal static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
