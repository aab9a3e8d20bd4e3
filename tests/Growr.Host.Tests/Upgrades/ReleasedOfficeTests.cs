using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Feeds;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Upgrades;

/// <summary>An office that release 1.2.0 left in the middle of its work goes on. Its files are in format-3.</summary>
public sealed class ReleasedOfficeTests
{
    private static readonly string Golden = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Golden/format-3");
    private static readonly JsonElement Office = JsonElement.Parse(File.ReadAllText($"{Golden}/office.json"));

    [Fact]
    public async Task Queries_exports_repeated_commands_and_approvals_get_the_recorded_answers()
    {
        using var folder = ReleasedDataTests.Unpacked("format-3/office");
        Assert.All(await ReplayAsync(folder), difference => Assert.Fail(difference));
    }

    [Fact, Slow]
    public async Task Its_backup_is_restored_and_gives_the_same_answers()
    {
        using TestFolder folder = new(), keys = new();
        var restored = await InProcess.RunAsync("restore", $"{Golden}/office.backup", "--data", folder.Path,
            "--passphrase-file", keys.Write("passphrase", "four random words here"));
        Assert.Equal(0, restored.ExitCode);
        // A restore forgets exchange rates, because they may have been corrected since.
        Assert.All(await ReplayAsync(folder), one =>
            Assert.Contains("had .data.ratesToConfirm", one, StringComparison.Ordinal));
    }

    [Fact, Requires(Need.Node)]
    public async Task What_waited_in_its_queues_is_delivered_and_its_payout_is_paid_once()
    {
        using var folder = ReleasedDataTests.Unpacked("format-3/office");
        await using var hooks = await WebhookInbox.OpenAsync();
        await using var texts = await TextInbox.OpenAsync();
        await using var mail = new MailInbox();
        await using var sim = await MomoSim.StartAsync();
        Redirect(folder, hooks.Url, sim.Url);
        var settings = SettingsIn(folder)
            .With(new DeliverySettings(mail.Settings, new(texts.Url, null) { SendsNews = true }));
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);

        var heard = (await hooks.UntilAsync(one => one.Body.Contains(Told("repayment"), StringComparison.Ordinal)))[^1];
        var signature = HMACSHA256.HashData(Convert.FromBase64String(Told("webhookSecret")["whsec_".Length..]),
            Encoding.UTF8.GetBytes($"{heard.Id}.{heard.Timestamp}.{heard.Body}"));
        Assert.Equal($"v1,{Convert.ToBase64String(signature)}", heard.Signature);
        await Wait.ForAsync(
            () => texts.NextAsync("+254711000004"), text => text.Contains("1,234", StringComparison.Ordinal));
        await Wait.ForAsync(mail.NextAsync, text => text.Contains("To: chege@", StringComparison.Ordinal));
        var lender = new Lender(api.Gate, new(Told("organization")));
        await Wait.ForAsync(
            () => lender.AskAsync(new GetPayment(new(Told("payout")))), one => one!.Status == PaymentStatus.Confirmed);
        var paid = Assert.Single((await sim.StateAsync()).GetProperty("payouts").EnumerateArray());
        Assert.Equal((6_000, 1), (paid.GetProperty("amount").GetInt32(), paid.GetProperty("requests").GetInt32()));
    }

    /// <returns>How the answers differ from the recorded ones.</returns>
    private static async Task<List<string>> ReplayAsync(TestFolder folder)
    {
        var nobody = new Uri($"http://127.0.0.1:{FreePort.Find()}/");
        Redirect(folder, nobody, nobody);
        var settings = SettingsIn(folder) with { PublicUrl = Told("url") };
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        await node.BooksOf(new(Told("organization"))).WholeAsync();
        var clients = new Dictionary<string, ApiClient> { [""] = new(api.Endpoint) };
        foreach (var person in Office.GetProperty("secrets").EnumerateObject())
            clients[person.Name] = await clients[""].SignedInAsync("loginByEmail", $"""
                email: "{person.Name}@ahero.example", password: "{ApiClient.Password}",
                secondFactor: "{Totp.Code(Totp.Secret($"{person.Value}"), Totp.StepAt(settings.Clock.GetUtcNow()))}"
                """);

        var differences = new List<string>();
        foreach (var (index, line) in File.ReadLines($"{Golden}/office-answers.jsonl").Index())
        {
            var call = JsonElement.Parse(line);
            var answer = await AnswerAsync(clients[$"{call.GetProperty("by")}"], call);
            differences.AddRange(Values(call.GetProperty("answer")).Except(Values(answer))
                .Select(value => $"Line {index + 1} had {value}"));
            differences.AddRange(Values(answer).Except(Values(call.GetProperty("answer")))
                .Select(value => $"Line {index + 1} has {value}"));
        }
        return differences;
    }

    private static async Task<JsonElement> AnswerAsync(ApiClient client, JsonElement call)
    {
        if (call.TryGetProperty("query", out var query))
            return await client.AskAsync($"{query}");
        using var file = await client.SendAsync(
            null, method: HttpMethod.Get, to: new Uri(client.Endpoint, $"{call.GetProperty("path")}"));
        return JsonSerializer.SerializeToElement(await file.Content.ReadAsStringAsync());
    }

    /// <summary>Lists every value with its path. The wording of an error may change, but its code may not.</summary>
    private static IEnumerable<string> Values(JsonElement value, string path = "") => value.ValueKind switch
    {
        _ when path is ".errors[0].message" or ".errors[0].extensions.traceId" => [],
        JsonValueKind.String when path.EndsWith(".lastLoginAt", StringComparison.Ordinal) => [path],
        JsonValueKind.Object => value.EnumerateObject().SelectMany(one => Values(one.Value, $"{path}.{one.Name}")),
        JsonValueKind.Array => value.EnumerateArray().SelectMany((one, index) => Values(one, $"{path}[{index}]")),
        var kind => [$"{path}: {kind} {value}"],
    };

    /// <summary>Replaces the ports of the recording, which are stored encrypted, by those of this test.</summary>
    private static void Redirect(TestFolder folder, Uri receiver, Uri provider)
    {
        using var secret = KeyStore.Open(folder.Path, mayCreate: false);
        var keys = new AccountKeys(secret, null!);
        using var tables = new SqliteConnection($"Data Source={folder.Path}/accounts.db;Pooling=False");
        tables.CreateFunction("moved", (string place, string field, string box) => keys.SealAlike(place, field,
            keys.OpenAlike(place, field, box).Replace(Told("away"), $"{receiver}", StringComparison.Ordinal)
                .Replace(Told("provider"), $"{provider}", StringComparison.Ordinal)));
        tables.Open();
        // A payout is bound to the provider's address and short code.
        var (before, after) = (AccountAt(Told("provider")), AccountAt($"{provider}"));
        using var update = new SqliteCommand($"""
            UPDATE webhooks SET SealedUrl = moved(Id, 'webhook-url', SealedUrl);
            UPDATE rails SET Setup = moved('rail|' || TenantId, Provider, Setup);
            ATTACH '{folder.Path}/journal.db' AS events;
            UPDATE journal SET message = CAST(replace(message, '{before}', '{after}') AS BLOB)
            WHERE manifest = 'payouts.ordered'
            """, tables);
        update.ExecuteNonQuery();

        string AccountAt(string url) => keys.Lookup("rail account", url + "\0" + "600999")[..16];
    }

    private static NodeSettings SettingsIn(TestFolder folder) =>
        (KilledTests.SettingsIn(folder) with { Clock = new TestClock(Office.GetProperty("at").GetDateTimeOffset()) })
        .With(new LightningSettings("regtest"));

    private static string Told(string name) => Office.GetProperty(name).GetString()!;
}
