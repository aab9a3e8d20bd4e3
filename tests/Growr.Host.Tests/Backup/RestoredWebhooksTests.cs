using Growr.Features.Integrations;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Backup;

public sealed class RestoredWebhooksTests(PostgresServer server) : IDisposable
{
    private readonly TestFolder _place = new();

    public void Dispose() => _place.Dispose();

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restored_webhook_is_stopped_and_not_ahead_of_the_journal(bool isPostgreSql)
    {
        var (from, to) = isPostgreSql ? (await server.NewDatabaseAsync(), await server.NewDatabaseAsync()) : default;
        await using (await OwnNode.StartAsync(new NodeSettings { DataFolder = In("data"), Database = from }))
        {
            using var accounts = await TestStore.OpenAsync(In("data"), from);
            await accounts.DoAsync(db => Task.FromResult(db.Webhooks.Add(new WebhookRow
            {
                Id = "hook",
                TenantId = "coop",
                SealedUrl = "",
                Topics = "Loans",
                CreatedBy = "admin",
                CreatedAt = DateTimeOffset.UnixEpoch,
                SecretId = "secret",
                Offset = 1_000,
            })));
        }
        var made = await RunAsync(from, "backup", "--data", In("data"), "--to", In("coop"), "--json");
        Assert.Equal(0, (await RunAsync(to, "restore", In("coop"), "--data", In("restored"))).ExitCode);
        using var restored = await TestStore.OpenAsync(In("restored"), to);
        var webhook = await restored.DoAsync(db => db.Webhooks.SingleAsync());
        Assert.Equal((true, made.Json.GetProperty("events").GetInt64()), (webhook.IsStopped, webhook.Offset));
    }

    private string In(string name) => Path.Combine(_place.Path, name);

    private Task<GrowrResult> RunAsync(string? database, params string[] arguments) => InProcess.RunAsync(
    [
        .. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here"),
        .. database is null ? [] : (string[])["--database", database],
    ]);
}
