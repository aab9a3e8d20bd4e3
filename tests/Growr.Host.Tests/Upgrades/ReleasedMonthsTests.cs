using System.IO.Compression;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Reports;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Http;

namespace Growr.Host.Tests.Upgrades;

/// <summary>Release 1.2.0 has closed these months, with figures that later rules would count differently.</summary>
[Slow]
public sealed class ReleasedMonthsTests
{
    [Fact]
    public async Task Closed_months_keep_their_exports_after_the_upgrade_and_after_the_next_closing()
    {
        var recorded = Recording.Read();
        using var folder = ReleasedDataTests.Unpacked("format-3/months");
        var clock = new TestClock(recorded.At.AddMinutes(5));
        var settings = KilledTests.SettingsIn(folder) with { Clock = clock };
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        var lender = new Lender(api.Gate, node.Organizations.Single().Id);
        await node.BooksOf(lender.Tenant).WholeAsync();
        var admin = await new ApiClient(api.Endpoint).SignedInAsync("loginByEmail", $"""
            email: "amina@ahero.example", password: "{ApiClient.Password}",
            secondFactor: "{Totp.Code(Totp.Secret(recorded.Secret), Totp.StepAt(clock.GetUtcNow()))}"
            """);
        await CompareAsync(admin, recorded);

        await lender.DoAsync(new MoveBusinessDate(recorded.Today.AddDays(17)));
        var closing = await lender.DoAsync(new ProposeMonthClosing(recorded.Today));
        await lender.DoAsync(new ConfirmMonthClosing(closing.Id), lender.SecondAdmin);

        await CompareAsync(admin, recorded);
        var (last, next) = (await AccountsAsync(closing.Month.AddMonths(-1)), await AccountsAsync(closing.Month));
        Assert.Equal(last.Where(one => !one.Closing.IsZero).Select(one => (one.Account, one.Closing)),
            next.Where(one => !one.Opening.IsZero).Select(one => (one.Account, one.Opening)));

        async Task<IEnumerable<AccountBalance>> AccountsAsync(DateOnly month) =>
            (await lender.AskAsync(new GetPeriodReport(month, month.AddMonths(1).AddDays(-1)))).Currencies[0].Accounts;
    }

    private static async Task CompareAsync(ApiClient admin, Recording recorded)
    {
        foreach (var (path, before) in recorded.Exported)
        {
            using var file = await admin.SendAsync(null, method: HttpMethod.Get, to: new Uri(admin.Endpoint, path));
            var now = await file.Content.ReadAsStringAsync();
            Assert.True(before == now, $"{path} had\n{OnlyIn(before, now)}\nand has\n{OnlyIn(now, before)}");
        }

        static string OnlyIn(string one, string other) =>
            string.Join('\n', one.Split('\n').Except(other.Split('\n')).Take(8));
    }

    private sealed record Recording(
        DateTimeOffset At, DateOnly Today, string Secret, Dictionary<string, string> Exported)
    {
        public static Recording Read()
        {
            var path = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Golden/format-3/months.json.gz");
            using var file = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
            return JsonSerializer.Deserialize<Recording>(file, JsonSerializerOptions.Web)!;
        }
    }
}
