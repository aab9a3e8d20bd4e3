using System.Net;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Features.Exports;
using Growr.Node.Running;
using Growr.Web.Endpoints;
using Growr.Web.Http;

namespace Growr.Benchmarks.Everything;

/// <summary>Uploads of the same length at both lenders, and all exports.</summary>
internal static class Files
{
    private const int Rows = 20;

    public static async Task<string[]> UploadRoutesAsync(string emptyFolder)
    {
        await using var node = await Nodes.StartAsync(
            new NodeSettings { DataFolder = emptyFolder, Http = new(IPAddress.Loopback, 0) });
        var endpoints = node.Get<IEnumerable<IEndpoint>>().Where(one => one is ImportEndpoint or StatementEndpoint);
        return [.. endpoints.SelectMany(one => one.Routes).Select(route => route.Pattern)];
    }

    public static async Task UploadAsync(TimedLender lender, string[] routes)
    {
        var lists = ListsOf(lender).ToList();
        var unknown = routes.Except(lists.Select(list => list.Route)).Select(route => new Upload(route, "", []));
        foreach (var (route, fields, lines) in lists.Concat(unknown))
        {
            using var file = new StringContent(string.Join('\n', lines));
            var outcome = await lender.Timings.TimeAsync(route, $"admin {route}",
                () => lender.SendAsync("admin", $"{route}?{fields}", file));
            if (outcome.Refusal is not null || (int?)JsonNode.Parse(outcome.Text)!["counts"]?["REFUSED"] > 0)
                Site.Note($"{route}: {outcome.Text}");
        }
    }

    public static async Task ExportAsync(TimedLender lender)
    {
        var month = $"from={TimedLender.LastMonth:O}&until={TimedLender.LastMonth.AddMonths(1).AddDays(-1):O}";
        foreach (var name in ExportTables.Names)
        {
            await TimeAsync($"{name}.csv", "", "of all years");
            await TimeAsync($"{name}.csv", $"?{month}", "of a month");
            await TimeAsync($"{name}.csv", $"?{month}&branch=1", "of a branch's month");
            await TimeAsync($"{name}.xlsx", $"?from={TimedLender.LastMonth.AddMonths(1):O}", "of the open month");
        }
        foreach (var name in RegisterTables.Names)
        {
            await TimeAsync($"{name}.csv", "", "of today");
            await TimeAsync($"{name}.xlsx", "?branch=1", "of a branch");
        }
        await TimeAsync(OrganizationDownload.FileName, "", "of all years");

        async Task TimeAsync(string file, string query, string what)
        {
            if ($"admin /export/{file} {what}" is var row && !lender.Timings.Wants(row)) return;
            await lender.RenewAsync();
            await lender.Timings.TimeAsync(file, row, () => lender.SendAsync("admin", $"/export/{file}{query}"));
        }
    }

    private static IEnumerable<Upload> ListsOf(TimedLender lender)
    {
        const string store = "dryRun=false";
        var (today, proof) = (TimedLender.Today, Ids.NewRandom()[..8]);
        var phones = Enumerable.Range(0, Rows).Select(_ => lender.NewPhone()).ToList();
        var payers = Enumerable.Range(lender.Round, Rows).Select(lender.Office.Scattered).Select(lender.Lender.PhoneOf);
        lender.Know(new { importedPhone = phones[0] });
        yield return new("/imports/members", store,
            ["Name,Phone,Branch", .. phones.Select((phone, at) => $"{FilledLender.NameOf(at)},{phone},Branch 1")]);
        yield return new("/imports/loans", $"{store}&on={today:O}&projectKey={lender.Lender.Project(0)}",
            [.. Floors.Office.RunningLoans(phones.Select(phone => (phone, today.AddDays(9))))]);
        yield return new("/imports/guarantors", store,
            ["Phone,Guarantor,Amount", .. phones.Zip(payers, (phone, other) => $"{phone},{other},1000")]);
        yield return new("/imports/collateral", store,
            ["Phone,Identifier,Value", .. phones.Select(phone => $"{phone},{Ids.NewRandom()},9000")]);
        yield return new("/imports/repayments", $"{store}&proof={proof}&valueDate={today:O}&bankAccount=1020",
            ["Phone,Amount", .. payers.Select(phone => $"{phone},{100 + lender.Round}")]);
        yield return new("/statements", "bankAccount=1020",
        [
            "Date,Reference,Details,Money in",
            .. payers.Select(phone => $"{today:O},{Ids.NewRandom()[..8]},{phone},500"),
        ]);
    }

    private sealed record Upload(string Route, string Fields, string[] Lines);
}
