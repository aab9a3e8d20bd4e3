using System.Diagnostics;
using Growr.Actors.Lending;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.Data.Sqlite;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>
/// A node is killed between every two commits of a payout and of an arrival: the journal refuses the next one, and
/// when the node has run into that, it is killed and started again with room for one more. One kill of each story is a
/// SIGKILL. For the others the databases refuse every write while a node in this process ends, which is much faster.
/// </summary>
public sealed class KilledTests
{
    [Fact, Requires(Need.Node)]
    public async Task Killed_between_all_steps_a_payout_is_paid_once_and_an_arrival_is_booked_once()
    {
        using var folder = new TestFolder();
        await using var sim = await MomoSim.StartAsync();
        var settings = SettingsIn(folder);
        var (member, payment, tenant) = await WithAsync(settings, async api =>
        {
            var lender = await FoundAsync(api.Gate);
            await lender.ConnectAsync(Daraja.Kind, sim.Url, MomoSim.MpesaSettings);
            var borrower = await lender.BorrowerAsync();
            var waiting = await lender.WaitingPayoutAsync(borrower);
            await api.Gate.Node.IdleAsync();
            Limit(folder, Events(folder).Count + 1);
            _ = lender.DoAsync(new SendPayout(waiting.Key), lender.SecondAdmin)
                .ContinueWith(ended => ended.Exception, TaskScheduler.Default);
            await Wait.UntilAsync(() => Events(folder).Contains("payouts.ordered"));
            return (borrower, waiting, lender.Tenant);
        });

        var stride = Depth.Pick(3, 3, 1);
        // The first request dies with the node before it reaches the provider.
        await sim.ModeAsync(new { down = true });
        var kills = await KillUntilAsync(settings, folder, "payouts.sent");
        await sim.ModeAsync(new { down = false });
        kills += await KillUntilAsync(settings, folder, "payouts.booked", GrowrProcess.Start, stride);
        await sim.PayAsync(new { amount = 700, msisdn = member.Phone });
        kills += await KillUntilAsync(settings, folder, "arrivals.booked", stride: stride);

        var steps = Events(folder).SkipWhile(one => one != "payouts.ordered").ToList();
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"simulation of mobile money: {kills} kills in {steps.Count} events: {string.Join(' ', steps)}");
        Limit(folder, int.MaxValue);
        var loan = await WithAsync(settings, api => new Lender(api.Gate, tenant).LoanAsync(payment.Facts.LoanKey));
        Assert.Equal((LoanStatus.Disbursed, Kes("700")), (loan.Status, Assert.Single(loan.Payments).Amount));
        var paid = Assert.Single((await sim.StateAsync()).GetProperty("payouts").EnumerateArray());
        Assert.Equal((6_000, 1), (paid.GetProperty("amount").GetInt32(), paid.GetProperty("requests").GetInt32()));
        Assert.InRange(kills, 18 / stride, 60);
    }

    [Fact]
    public async Task Killed_between_all_steps_a_payout_by_hand_is_booked_once()
    {
        using var folder = new TestFolder();
        var settings = SettingsIn(folder);
        var (payment, tenant) = await WithAsync(settings, async api =>
        {
            var lender = await FoundAsync(api.Gate);
            var waiting = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());
            await api.Gate.Node.IdleAsync();
            var before = Events(folder).Count;
            Limit(folder, before + 1);
            _ = lender.DoAsync(new ConfirmDisbursement(waiting.Key, Proof: "SLIP 1"), lender.SecondAdmin)
                .ContinueWith(ended => ended.Exception, TaskScheduler.Default);
            await Wait.UntilAsync(() => Events(folder).Count > before);
            return (waiting, lender.Tenant);
        });

        var kills = await KillUntilAsync(settings, folder, "payments.confirmed", GrowrProcess.Start);

        Limit(folder, int.MaxValue);
        var loan = await WithAsync(settings, api => new Lender(api.Gate, tenant).LoanAsync(payment.Facts.LoanKey));
        Assert.Equal(LoanStatus.Disbursed, loan.Status);
        Assert.All(["loans.disbursed", "funding.funds-disbursed", "payments.confirmed"], once =>
            Assert.Single(Events(folder), once));
        Assert.InRange(kills, 3, 10);
    }

    internal static NodeSettings SettingsIn(TestFolder folder)
    {
        var port = FreePort.Find();
        return new NodeSettings
        {
            DataFolder = folder.Path,
            Http = new(System.Net.IPAddress.Loopback, port),
            PublicUrl = $"http://127.0.0.1:{port}",
            AsksLoopback = true,
        };
    }

    /// <summary>Kills until an event is stored. With <paramref name="start"/>, the first node is a process.</summary>
    internal static async Task<int> KillUntilAsync(
        NodeSettings settings, TestFolder folder, string last, Func<string[], GrowrProcess>? start = null,
        int stride = 1)
    {
        var (kills, room) = (0, stride);
        for (var before = Events(folder); !before.Contains(last); kills++)
        {
            Assert.True(kills < 40, string.Join(' ', before));
            Limit(folder, before.Count + room);
            // As if the pauses between questions had passed.
            Run(folder, "accounts.db", """UPDATE rail_items SET "TriedAt" = NULL, "DueAt" = 0 WHERE "DueAt" > 0""");
            Run(folder, "accounts.db", """UPDATE wallet_sightings SET "DueAt" = 0 WHERE "DueAt" > 0""");
            var isRefused = kills == 0 && start is not null
                ? await KillProcessAsync(settings, folder, last, start)
                : await DropNodeAsync(settings, folder, last);
            // Some commits have several events.
            var after = Events(folder);
            (room, before) = (after.Count > before.Count ? stride : isRefused ? room + 1 : room, after);
        }
        return kills;
    }

    private static async Task<bool> KillProcessAsync(
        NodeSettings settings, TestFolder folder, string last, Func<string[], GrowrProcess> start)
    {
        await using var growr = start([
            "run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--http", $"{settings.Http}", "--public-url",
            settings.PublicUrl, "--ask-loopback"]);
        await growr.LineAsync();
        var isRefused = await RunsIntoLimitAsync(folder, last, growr.Log);
        await growr.SignalAsync("KILL");
        return isRefused;
    }

    private static async Task<bool> DropNodeAsync(NodeSettings settings, TestFolder folder, string last)
    {
        var log = new TestLog();
        var isRefused = await WithAsync(settings with { Log = log }, async _ =>
        {
            var isAtLimit = await RunsIntoLimitAsync(folder, last, log.ToString);
            ForEachWrite(folder, (table, write) =>
                $"CREATE TRIGGER dead_{table}_{write} BEFORE {write} ON {table} BEGIN SELECT RAISE(ABORT, 'off'); END");
            return isAtLimit;
        });
        ForEachWrite(folder, (table, write) => $"DROP TRIGGER IF EXISTS dead_{table}_{write}");
        return isRefused;
    }

    private static async Task<bool> RunsIntoLimitAsync(TestFolder folder, string last, Func<string> log)
    {
        // An answer of the provider that came before the node listened is asked for only by the next start.
        var silence = Stopwatch.StartNew();
        await Wait.UntilAsync(() => IsRefused() || Events(folder).Contains(last) || silence.Elapsed.TotalSeconds > 20);
        return IsRefused();

        bool IsRefused() => log().Contains("could not be stored", StringComparison.Ordinal);
    }

    private static void ForEachWrite(TestFolder folder, Func<string, string, string> statement)
    {
        foreach (var file in (string[])["accounts.db", "journal.db"])
        {
            var statements =
                from table in Run(folder, file, "SELECT name FROM pragma_table_list WHERE type = 'table'")
                where !table.StartsWith("sqlite_", StringComparison.Ordinal)
                from write in (string[])["INSERT", "UPDATE", "DELETE"]
                select statement(table, write);
            Run(folder, file, $"BEGIN IMMEDIATE; {string.Join(';', statements)}; COMMIT");
        }
    }

    internal static async Task<T> WithAsync<T>(NodeSettings settings, Func<ApiServer, Task<T>> work)
    {
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        return await work(api);
    }

    internal static void Limit(TestFolder folder, int events) => Run(folder, "journal.db", $"""
        DROP TRIGGER IF EXISTS no_room;
        CREATE TRIGGER no_room BEFORE INSERT ON journal WHEN (SELECT count(*) FROM journal) >= {events}
        BEGIN SELECT RAISE(ABORT, 'full'); END
        """);

    internal static List<string> Events(TestFolder folder) =>
        Run(folder, "journal.db", "SELECT manifest FROM journal ORDER BY ordering");

    private static List<string> Run(TestFolder folder, string file, string statement)
    {
        using var connection = new SqliteConnection($"Data Source={Path.Combine(folder.Path, file)};Pooling=false");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = statement;
        using var rows = command.ExecuteReader();
        var found = new List<string>();
        while (rows.Read())
            found.Add(rows.GetString(0));
        return found;
    }
}
