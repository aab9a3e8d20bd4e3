using System.Diagnostics;
using System.Globalization;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>What a node must still do when it has much in it: start, stand idle, and take changes from many at once.</summary>
internal static class SizeWorkloads
{
    private const string AddBorrower =
        "mutation($id: ID!, $phone: String!) { addMember(commandId: $id, member: { type: BORROWER, name: \"Some One\", phone: $phone }) { user { id } } }";

    private const string List = """
        { loans(first: 100) { totalCount pageInfo { hasNextPage endCursor } edges { node {
            key status daysPastDue borrower { id name }
            contractAmount { amount currency } outstandingAmount { amount currency } } } } }
        """;

    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Idle = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Changing = TimeSpan.FromSeconds(10);

    private static int _people;

    public static IEnumerable<Measurement> StartWithOrganizations() =>
        OnFolder(loans: 1, organizations: 500, async folder =>
        {
            using var node = await RunningNode.StartAsync(folder);
            await Task.Delay(Settling);
            var before = node.Processor;
            await Task.Delay(Idle);
            return
            [
                new Measurement("start-500-organizations", node.Started.TotalSeconds, "s"),
                new Measurement("idle-500-organizations", (node.Processor - before).TotalSeconds, "s/min"),
            ];
        });

    /// <summary>How many times as many new borrowers sixteen clients bring in as one does.</summary>
    public static IEnumerable<Measurement> ChangeTogether() => OnFolder(loans: 1, organizations: 1, async folder =>
        {
            using var node = await RunningNode.StartAsync(folder);
            await RateAsync(node, 1); // everything is compiled
            var (one, many) = (await RateAsync(node, 1), await RateAsync(node, 16));
            await Console.Error.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"changes a second: {one:0.0} by one client, {many:0.0} by sixteen"
                )
            );
            return [new Measurement("change-16-clients", many / one, "times")];
        });

    /// <summary>The first page of an agent's list, asked again and again, among 500 loans of 500 borrowers.</summary>
    public static IEnumerable<Measurement> ListLoans() => OnFolder(loans: 500, organizations: 1, ListAsync);

    private static async Task<IReadOnlyList<Measurement>> ListAsync(string folder)
    {
        using var node = await RunningNode.StartAsync(folder);
        // Everything is compiled, and the journal is read.
        await RepeatAsync(Settling);
        var (before, began) = (node.Processor, Stopwatch.GetTimestamp());
        var lists = await RepeatAsync(Changing);
        var time = Stopwatch.GetElapsedTime(began);
        return
        [
            new("list-100-loans-cpu", (node.Processor - before).TotalMilliseconds / lists, "ms"),
            new("agent-lists-100-loans", time.TotalMilliseconds / lists, "ms"),
        ];

        async Task<int> RepeatAsync(TimeSpan how)
        {
            var (start, count) = (Stopwatch.GetTimestamp(), 0);
            for (; Stopwatch.GetElapsedTime(start) < how; count++)
                if ((await node.AskAsync(List, new { })).GetProperty("loans").GetProperty("edges").GetArrayLength() < 100)
                    throw new InvalidOperationException("The page is not full.");
            return count;
        }
    }

    /// <inheritdoc cref="OfficeWorkload.MeasureAsync"/>
    public static IEnumerable<Measurement> OfficePages(int borrowers) =>
        OnFolder(OfficeWorkload.Lent, organizations: 1, folder => OfficeWorkload.MeasureAsync(folder, borrowers));

    /// <inheritdoc cref="RepaymentListWorkload.MeasureAsync"/>
    public static IEnumerable<Measurement> RepaymentLists(params int[] sizes) =>
        OnFolder(OfficeWorkload.Lent, organizations: 1, folder => RepaymentListWorkload.MeasureAsync(folder, sizes));

    private static async Task<double> RateAsync(RunningNode node, int clients)
    {
        var (began, changes) = (Stopwatch.GetTimestamp(), 0);
        await Task.WhenAll(
            Enumerable
                .Range(0, clients)
                .Select(async _ =>
                {
                    while (Stopwatch.GetElapsedTime(began) < Changing)
                    {
                        var number = Interlocked.Increment(ref _people);
                        await node.AskAsync(
                            AddBorrower,
                            new
                            {
                                id = $"add-{number}",
                                phone = string.Create(CultureInfo.InvariantCulture, $"+25471{number:D7}"),
                            }
                        );
                        Interlocked.Increment(ref changes);
                    }
                })
        );
        return changes / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    private static IReadOnlyList<Measurement> OnFolder(
        int loans,
        int organizations,
        Func<string, Task<IReadOnlyList<Measurement>>> measure
    )
    {
        var folder = Directory.CreateTempSubdirectory("growr-size-");
        try
        {
            FilledFolder.FillAsync(folder.FullName, loans, organizations).GetAwaiter().GetResult();
            return measure(folder.FullName).GetAwaiter().GetResult();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
