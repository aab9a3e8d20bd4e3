using System.IO.Compression;
using System.Text.Json;
using Growr.Actors.Common;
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
        var recorded = Recording.Read("format-3/months");
        using var folder = ReleasedDataTests.Unpacked("format-3/months");
        var clock = new TestClock(recorded.At.AddMinutes(5));
        var settings = KilledTests.SettingsIn(folder) with { Clock = clock };
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        var lender = new Lender(api.Gate, node.Organizations.Single().Id);
        await node.BooksOf(lender.Tenant).WholeAsync();
        var admin = await SignInAsync(new(api.Endpoint), recorded, clock.GetUtcNow());
        await CompareAsync(admin, recorded);

        await lender.DoAsync(new MoveBusinessDate(recorded.Today.AddDays(17)));
        var closing = await lender.DoAsync(new ProposeMonthClosing(recorded.Today));
        await lender.DoAsync(new ConfirmMonthClosing(closing.Id), lender.SecondAdmin);

        await CompareAsync(admin, recorded);
        var (last, next) = (await AccountsAsync(closing.Month.AddMonths(-1)), await AccountsAsync(closing.Month));
        Assert.Equal(BalanceSheet(last, account => account.Closing), BalanceSheet(next, account => account.Opening));
        var december = await AccountsAsync(new(2027, 12, 1));
        Assert.Equal(december.Where(account => account.Account >= 4000).Sum(account => account.Closing.MinorUnits),
            next.Single(account => account.Account == 3200).Opening.MinorUnits);
        Assert.All(last.Where(account => account.Account >= 4000), before => Assert.Equal(before.Closing.MinorUnits,
            december.Where(account => account.Account == before.Account).Sum(account => account.Closing.MinorUnits)
            + next.Where(account => account.Account == before.Account).Sum(account => account.Opening.MinorUnits)));

        static IEnumerable<(int, Money)> BalanceSheet(
            IEnumerable<AccountBalance> accounts, Func<AccountBalance, Money> amount) =>
            from account in accounts
            where account.Account < 3200 && !amount(account).IsZero
            select (account.Account, amount(account));

        async Task<IEnumerable<AccountBalance>> AccountsAsync(DateOnly month) =>
            (await lender.AskAsync(new GetPeriodReport(month, month.AddMonths(1).AddDays(-1)))).Currencies[0].Accounts;
    }

    [Fact]
    public async Task A_month_of_a_second_year_keeps_the_exports_with_which_release_1_3_0_has_fixed_it()
    {
        var recorded = Recording.Read("stories/march");
        using var folder = ReleasedDataTests.Unpacked("stories/march");
        var clock = new TestClock(recorded.At.AddMinutes(5));
        var settings = KilledTests.SettingsIn(folder) with { Clock = clock };
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        await node.BooksOf(node.Organizations.Single().Id).WholeAsync();

        await CompareAsync(await SignInAsync(new(api.Endpoint), recorded, clock.GetUtcNow()), recorded);
    }

    private static Task<ApiClient> SignInAsync(ApiClient client, Recording recorded, DateTimeOffset now) =>
        client.SignedInAsync("loginByEmail", $"""
            email: "amina@ahero.example", password: "{ApiClient.Password}",
            secondFactor: "{Totp.Code(Totp.Secret(recorded.Secret), Totp.StepAt(now))}"
            """);

    private static async Task CompareAsync(ApiClient admin, Recording recorded)
    {
        foreach (var (path, before) in recorded.Exported)
        {
            var now = await BasicChart.DownloadAsync(admin, path);
            Assert.True(before == now, $"{path} had\n{OnlyIn(before, now)}\nand has\n{OnlyIn(now, before)}");
        }

        static string OnlyIn(string one, string other) =>
            string.Join('\n', one.Split('\n').Except(other.Split('\n')).Take(8));
    }

    private sealed record Recording(
        DateTimeOffset At, DateOnly Today, string Secret, Dictionary<string, string> Exported)
    {
        public static Recording Read(string name)
        {
            var path = Path.Combine(Sources.Root, $"tests/Growr.Host.Tests/Golden/{name}.json.gz");
            using var file = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
            return JsonSerializer.Deserialize<Recording>(file, JsonSerializerOptions.Web)!;
        }
    }
}
