using System.Diagnostics;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>What does a row of a list of repayments cost, beside a repayment that is entered by itself?</summary>
internal static class RepaymentListWorkload
{
    private const int Singles = 100;

    private const string Repay = """
        mutation($id: ID!, $loan: ID!, $proof: String!) { addRepayment(commandId: $id, loanKey: $loan, rail: BANK,
          proof: $proof, amount: { amount: "10", currency: "KES" }, isUnusual: true) { key } }
        """;

    /// <summary>The dearest row as a share of one repayment, and of the first list's row. Times go to stderr.</summary>
    public static async Task<IReadOnlyList<Measurement>> MeasureAsync(string folder, int[] sizes)
    {
        using var node = await RunningNode.StartAsync(folder);
        await OfficeWorkload.OpenAsync(node, folder, OfficeWorkload.Lent + sizes[0] + sizes.Sum());
        var page = await node.AskAsync($"{{ loans(first: {Singles}) {{ edges {{ node {{ key }} }} }} }}", new { });
        var loans = page.GetProperty("loans").GetProperty("edges").EnumerateArray()
            .Select(edge => edge.GetProperty("node").GetProperty("key").GetString()).ToList();
        var (entries, expected, next) = (0, await PaymentsAsync(), OfficeWorkload.Lent);

        // The first of each is for compiling.
        await SinglesAsync();
        await ListAsync(sizes[0]);
        var (single, rows) = (await SinglesAsync(), new List<double>());
        foreach (var size in sizes)
            rows.Add(await ListAsync(size));

        await Console.Error.WriteLineAsync($"addRepayment {single:0.00} ms, "
            + string.Join(", ", sizes.Zip(rows, (size, row) => $"a row of {size} {row:0.00} ms")));
        return
        [
            new($"list-row-{sizes[^1]}", rows.Max() / single, "times"),
            new($"list-growth-{sizes[^1]}", rows.Max() / rows[0], "times"),
        ];

        async Task<double> SinglesAsync()
        {
            var began = Stopwatch.GetTimestamp();
            foreach (var loan in loans)
                await node.AskAsync(Repay, new { id = $"single-{++entries}", loan, proof = $"ONE{entries}" });
            await ListedAsync(loans.Count);
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds / loans.Count;
        }

        // Each list has members of its own, whose loans are not in memory yet.
        async Task<double> ListAsync(int size)
        {
            var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
            var began = Stopwatch.GetTimestamp();
            await node.PostAsync(
                $"/imports/repayments?dryRun=false&isSeparate=true&proof=LIST{++entries}&valueDate={today:O}"
                + $"&dueBy={today.AddMonths(1):O}",
                ["Phone,Amount", .. Enumerable.Range(next, size).Select(one => $"+25471{one:D7},10")]);
            next += size;
            await ListedAsync(size);
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds / size;
        }

        // A short list is answered before the books have its rows, and a long one is not.
        async Task ListedAsync(int more)
        {
            expected += more;
            if (await PaymentsAsync() != expected)
                throw new InvalidOperationException("Some rows were not posted.");
        }

        async Task<int> PaymentsAsync() => (await node.AskAsync("{ payments { totalCount } }", new { }))
            .GetProperty("payments").GetProperty("totalCount").GetInt32();
    }
}
