using Growr.Actors.Common;
using Growr.Host.Tests.Features.Network.Following;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Network.Following.FollowedProject;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// What one repayment costs a fund that follows an old project, beside the same project without its ended loans: a
/// visit, and the sums and loans of the investor's page. Both ends of the visit run in this process.
/// </summary>
internal static class FundRows
{
    public const string Group = "old-project";

    private const int Lent = 1_000, Repayments = 20;

    public static async Task BesideYoungAsync(Bench bench)
    {
        var running = bench.LargeLoans ?? bench.Pick(2_000, Repayments);
        await using var old = await StartAsync(bench.Site.NewFolder(), bench.Stop);
        await using var young = await StartAsync(bench.Site.NewFolder(), bench.Stop);
        old.AddEnded(running * OldLenderRows.Years);
        FollowedProject[] sides = [old, young];
        var owed = Lent;
        foreach (var project in sides)
        {
            var loanRefs = Enumerable.Range(0, running).Select(LoanRef).ToList();
            project.Investors.Put(loanRefs.Select(loanRef => Running(Lent, loanRef)));
            project.Public.Put(loanRefs.Select(Published));
            await CostAsync(project);
        }
        await new Floor(2, 1.1).RowAsync("old lender: a repayment at the fund", "ms",
            () => Costs.InTurnsAsync(sides, rounds: 7, CostAsync), bench.Stop);

        async Task<double> CostAsync(FollowedProject project)
        {
            owed--;
            var used = TimeSpan.Zero;
            for (var number = 0; number < Repayments; number++)
            {
                project.Investors.Put(Running(owed, LoanRef(number)));
                var before = Environment.CpuUsage.TotalTime;
                await FollowAsync(project);
                used += Environment.CpuUsage.TotalTime - before;
            }
            if (await FollowAsync(project) != Lender.Kes($"{(running - Repayments) * Lent + Repayments * owed}"))
                throw new InvalidOperationException("The fund lacks a repayment.");
            return used.TotalMilliseconds / Repayments;
        }
    }

    /// <returns>The outstanding principal that the investor is shown.</returns>
    private static async Task<Money?> FollowAsync(FollowedProject project)
    {
        if (await project.VisitAsync() is [var warning, ..])
            throw new InvalidOperationException($"The fund shows the warning {warning}.");
        await project.Books.NewestLoansAsync(LenderDid, Key, after: null, count: 51);
        var sums = await project.Books.SumsAsync(await project.BookAsync(), Shilling, new(2026, 3, 1));
        return sums.Owed?.OutstandingPrincipal;
    }

    private static string LoanRef(int number) => $"r{number}";
}
