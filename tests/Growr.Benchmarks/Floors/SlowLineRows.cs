using System.Diagnostics;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Node.Running;

namespace Growr.Benchmarks.Floors;

/// <summary>What four offices with slow phones cost a fifth, on a node whose heap has 320 MB.</summary>
internal sealed class SlowLineRows(Bench bench, NodeProcess node)
{
    private static readonly HttpClient Http = new();

    public static async Task BesideUsualAsync(Bench bench)
    {
        var standIns = await StandIns.StartAsync(bench.Site.Kept!);
        await using var tenants = new TenantBench(bench, standIns);
        var folder = bench.Site.NewFolder();
        await TenantWriter.WriteAsync(
            new NodeSettings { DataFolder = folder }, organizations: 5, standIns, bench.Stop, signedInEvery: 1);
        bench.Site.Variables["DOTNET_GCHeapHardLimit"] = $"{320 * 1024 * 1024:X}";
        var rows = new SlowLineRows(bench, await tenants.StartAsync(folder));
        var desks = await Task.WhenAll(TenantWriter.AdminsIn(folder).Select(rows.OpenAsync));
        await rows.MeasureAsync(neighbour: desks[0], desks[1..]);
    }

    private async Task MeasureAsync(Desk neighbour, Desk[] desks)
    {
        var scans = await Task.WhenAll(desks.Select(desk => UploadAsync(desk, ScanBytes)));
        await SmallUploadsAsync(neighbour, until: Task.Delay(TimeSpan.FromSeconds(15), bench.Stop));
        var usual = await SmallUploadsAsync(neighbour, until: Task.Delay(TimeSpan.FromSeconds(15), bench.Stop));

        var phones = Task.WhenAll(desks.Zip(scans, PhonesOf).SelectMany(some => some));
        var beside = await SmallUploadsAsync(neighbour, until: phones);

        var outcomes = await phones;
        foreach (var (outcome, count) in outcomes.CountBy(outcome => outcome)) Site.Note($"{count} {outcome}");
        Site.Note($"at most {node.PeakMegabytes:0} MB resident");
        Site.Note($"small uploads, usually: {Spread(usual)}; beside the phones: {Spread(beside)}");
        new Floor(Worst: 2, Aim: 1).Print(
            "small upload beside slow phones, median", Costs.Median(beside), Costs.Median(usual), "ms");
        if (outcomes.Any(outcome => !outcome.EndsWith(Whole, StringComparison.Ordinal)))
            throw new InvalidOperationException("A slow phone has failed.");
    }

    private IEnumerable<Task<string>> PhonesOf(Desk desk, string scan) =>
    [
        .. Enumerable.Range(0, 50).Select(_ =>
            UseAsync(desk, "downloads", $"GET /files/{desk.Member}/{scan}?reason=VISIT", [], ScanBytes)),
        .. Enumerable.Range(0, 10).Select(_ =>
            UseAsync(desk, "uploads", $"POST {desk.Files}", NewPdf(ScanBytes), 0)),
    ];

    private async Task<string> UseAsync(Desk desk, string what, string request, byte[] body, int bytesDue)
    {
        var phone = new SlowPhone(node.Endpoint, desk.Admin.AccessToken, bench.Pick(25_000, 500_000), bench.Stop);
        try
        {
            var (status, bytes) = await phone.SendAsync(request, body);
            return $"{what}: {status}, {(bytes > bytesDue ? "whole" : "cut off")}";
        }
        catch (IOException lost) { return $"{what}: {lost.Message}"; }
    }

    /// <returns>Their milliseconds.</returns>
    private async Task<List<double>> SmallUploadsAsync(Desk desk, Task until)
    {
        var times = new List<double>();
        for (; !until.IsCompleted; await Task.Delay(200, bench.Stop))
        {
            var began = Stopwatch.StartNew();
            var id = await UploadAsync(desk, bytes: 20_000);
            times.Add(began.Elapsed.TotalMilliseconds);
            await desk.Admin.AskAsync(Remove, new { id = Ids.NewRandom(), member = desk.Member, attachment = id });
        }
        return times;
    }

    private async Task<Desk> OpenAsync(FilledAdmin filled)
    {
        var admin = new Client([node], bench.Stop, filled.Token);
        await admin.RenewAsync();
        await admin.ChangeAsync(
            "setFileRules(commandId: $id, rules: { areKept: true, retentionYears: 0 }) { areKept }");
        var found = await admin.AskAsync("{ members(first: 1, type: BORROWER) { edges { node { id } } } }");
        return new(admin, found.GetProperty("edges")[0].GetProperty("node").GetProperty("id").GetString()!);
    }

    /// <returns>The ID of the attachment.</returns>
    private async Task<string> UploadAsync(Desk desk, int bytes)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(node.Endpoint, desk.Files));
        request.Headers.Authorization = new("Bearer", desk.Admin.AccessToken);
        request.Content = new ByteArrayContent(NewPdf(bytes));
        using var answer = await Http.SendAsync(request, bench.Stop);
        var added = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(bench.Stop);
        return added.GetProperty("id").GetString()!;
    }

    private static byte[] NewPdf(int bytes) =>
        Encoding.ASCII.GetBytes($"%PDF-1.4\n% {Ids.NewRandom().PadRight(bytes)}\n%%EOF\n");

    private static string Spread(List<double> times) => $"{times.Count}, median {Costs.Median(times):0.0} ms, "
        + $"p99 {times.Order().ElementAt((times.Count * 99 - 1) / 100):0}, worst {times.Max():0}";

    private sealed record Desk(Client Admin, string Member)
    {
        public string Files => $"/files/{Member}?kind=IDENTITY_DOCUMENT";
    }

    private const int ScanBytes = 5_000_000;
    private const string Whole = "200 OK, whole";

    private const string Remove = """
        mutation($id: ID!, $member: ID!, $attachment: ID!) {
          removeAttachment(commandId: $id, userId: $member, attachmentId: $attachment) }
        """;
}
