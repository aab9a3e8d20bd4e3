using System.Diagnostics;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Features.Network;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Network.Following;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Benchmarks.Workloads;

/// <summary>
/// From entering a repayment at the lender until the investor's open page on another node has it: the slowest of
/// twenty. The page is fetched as its script does, and rounds have their usual five minutes.
/// </summary>
internal static class FollowingWorkload
{
    private const int Loans = 20;

    private static readonly TimeSpan BetweenFetches = TimeSpan.FromMilliseconds(700);

    public static IEnumerable<Measurement> Run()
    {
        var folder = Directory.CreateTempSubdirectory("growr-following");
        try { return [new("network-repayment-shown", SlowestAsync(folder.FullName).GetAwaiter().GetResult(), "ms")]; }
        finally { folder.Delete(recursive: true); }
    }

    private static async Task<double> SlowestAsync(string folder)
    {
        var (at, network) = (new IPEndPoint(IPAddress.Loopback, 0), new NetworkSettings("benchmark"));
        await using var lending = await StartAsync("lender", network);
        await using var office = await ApiServer.StartAsync(lending, at);
        var (lender, loans) = (await Lender.FoundAsync(office.Gate), new List<LoanKey>());
        await lender.DoAsync(new ListOrganization());
        while (loans.Count < Loans) loans.Add(await lender.LendAsync(await lender.BorrowerAsync()));
        await using var investing = await StartAsync("fund", network with
        {
            Join = [new("127.0.0.1", lending.Endpoint.Port)],
            Trusted = [office.Gate.Get<OwnNetwork>().Did],
        });
        await using var fund = await ApiServer.StartAsync(investing, at);
        var investor = await FundedInvestor.InAsync(fund.Gate, lender, lender.Project);
        using var browser = new HttpClient(new SocketsHttpHandler { UseCookies = false });
        browser.DefaultRequestHeaders.Add("Cookie", $"__Host-growr={investor.Session.AccessToken}");
        var (page, times) = (new Uri(fund.Pages, $"invest/remote/{investor.Deal.Id}"), new List<double>());
        await browser.GetStringAsync(page);
        foreach (var loan in loans)
        {
            var amount = $"{701 + times.Count}.37";
            var shown = ShownAsync(browser, page, amount);
            // Each comes at another moment between two fetches.
            await Task.Delay(BetweenFetches * (times.Count + 1) / Loans);
            var began = Stopwatch.GetTimestamp();
            await lender.DoAsync(new AddRepayment(loan, Lender.Kes(amount), PaymentRail.MobileMoney, Ids.NewRandom()));
            times.Add(Stopwatch.GetElapsedTime(began, await shown).TotalMilliseconds);
        }
        return times.Max();

        Task<GrowrNode> StartAsync(string name, NetworkSettings settings) => Nodes.StartAsync(
            new NodeSettings { DataFolder = Path.Combine(folder, name), Http = at, AsksLoopback = true }
                .With(settings));
    }

    private static async Task<long> ShownAsync(HttpClient browser, Uri page, string amount)
    {
        using var late = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        do await Task.Delay(BetweenFetches, late.Token);
        while (!(await browser.GetStringAsync(page, late.Token)).Contains(amount, StringComparison.Ordinal));
        return Stopwatch.GetTimestamp();
    }
}
