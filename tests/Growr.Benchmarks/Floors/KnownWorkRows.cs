using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>Work whose result the node already has, or that nobody has asked for. Each row is measured twice: on the
/// present program, and on the last release.</summary>
internal sealed class KnownWorkRows(Bench bench)
{
    private Fill Large => new(bench.Pick(4_000, 50));

    public static async Task BesideReleasedAsync(Bench bench)
    {
        await new KnownWorkRows(bench).PrintAsync("");
        await new KnownWorkRows(await bench.OfReleasedAsync()).PrintAsync($"{bench.Released}: ");
    }

    private async Task PrintAsync(string side)
    {
        var floor = new Floor(2, 1);
        await floor.RowAsync($"{side}a common name: {Large.Loans} loans beside a tenth", "ms", SearchAsync, bench.Stop);
        await floor.RowAsync($"{side}balances: a closed month beside the open", "ms", BalancesAsync, bench.Stop);
        await floor.RowAsync($"{side}the start after an import beside the next", "s", StartsAsync, bench.Stop);
    }

    /// <summary>One borrower in 13 has this name.</summary>
    private async Task<double[]> SearchAsync()
    {
        GrowrLender[] sides = [await StartAsync(Large), await StartAsync(new(Large.Loans / 10))];
        var costs = await Costs.InTurnsAsync(sides, bench.Pick(7, 1), lender =>
            CostAsync(lender, bench.Pick(200, 2), () => lender.Office.Admin.AskAsync(Search)));
        Array.ForEach(sides, side => side.Node.Kill());
        return costs;
    }

    private async Task<double[]> BalancesAsync()
    {
        var lender = await StartAsync(Large);
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset).Date);
        var (admin, open) = (lender.Office.Admin, today.AddDays(1 - today.Day));
        var closing = await admin.AskAsync(Propose, new { id = Ids.NewRandom(), month = open.AddMonths(-1) });
        var approval = new { password = AdminWork.Password, reason = "The month is checked" };
        await admin.AskAsync(Confirm, new { id = Ids.NewRandom(), closing = closing.GetProperty("id"), approval });
        var costs = await Costs.InTurnsAsync([open.AddMonths(-1), open], bench.Pick(5, 1), first =>
            CostAsync(lender, 10, () =>
                admin.GetAsync($"/export/balances.csv?from={first:O}&until={first.AddMonths(1).AddDays(-1):O}")));
        lender.Node.Kill();
        return costs;
    }

    private async Task<double[]> StartsAsync()
    {
        var lender = await StartAsync(bench.Empty);
        await lender.Office.ImportAsync(Large.Loans);
        await Costs.QuietAsync(() => lender.Processor, bench.Stop, secondsMax: 120);
        await lender.Node.StopAsync(bench.Stop);
        return [await RestartAsync(), await RestartAsync()];

        async Task<double> RestartAsync()
        {
            var node = await bench.Site.RestartAsync(lender.Node);
            await Costs.QuietAsync(() => node.Processor, bench.Stop, secondsMax: 120);
            var seconds = node.Processor.TotalSeconds;
            await node.StopAsync(bench.Stop);
            return seconds;
        }
    }

    private async Task<GrowrLender> StartAsync(Fill fill) =>
        await bench.StartLenderAsync(await bench.CopyOfStartedAsync(fill), Costs.NoPatrol);

    private async Task<double> CostAsync(GrowrLender lender, int count, Func<Task> ask) => await Costs.OfAsync(
        () => lender.Processor, () => Costs.TogetherAsync(count, _ => ask(), clients: 1), bench.Stop) / count;

    private const string Search = """
        { loans(first: 20, search: "Achieng") { edges { node { key status borrower { name } } } } }
        """;

    private const string Propose =
        "mutation($id: ID!, $month: Date!) { proposeMonthClosing(commandId: $id, month: $month) { id } }";

    private const string Confirm = """
        mutation($id: ID!, $closing: ID!, $approval: SoleApprovalInput!) {
          confirmMonthClosing(commandId: $id, id: $closing, approval: $approval) { id } }
        """;
}
