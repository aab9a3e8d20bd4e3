using System.Diagnostics;

namespace Growr.Benchmarks.Workloads.Sizes;

/// <summary>How long does an admin wait for the pages of the office?</summary>
internal static class OfficeWorkload
{
    /// <summary>So many borrowers have applied and paid. The others are imported with a loan each, which is faster.
    /// </summary>
    public const int Lent = 20;

    private const int Rounds = 11;
    private const int LoansOfListMax = 10_000;

    private const string Register = """
        mutation($to: String!, $code: String!) {
          registerInvited(commandId: "in", contact: $to, otp: $code, secret: "nine goats and a hen") { accessToken } }
        """;

    private static readonly string[] Places =
    [
        "/office", "/office/loans", "/office/people", "/office/projects", "/office/money", "/office/reports",
        "/office/reports?from=2026-01-01",
    ];

    /// <summary>The median time of the slowest page; those of all pages go to stderr.</summary>
    public static async Task<IReadOnlyList<Measurement>> MeasureAsync(string folder, int borrowers)
    {
        using var node = await RunningNode.StartAsync(folder);
        await OpenAsync(node, folder, borrowers);
        var times = Places.ToDictionary(place => place, _ => new List<double>());
        // The first half is for compiling, and for reading the journal.
        for (var round = 0; round < 2 * Rounds; round++)
            foreach (var place in Places)
            {
                var began = Stopwatch.GetTimestamp();
                await node.GetPageAsync(place);
                times[place].Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            }
        var medians = times.ToDictionary(one => one.Key, one => one.Value.Skip(Rounds).Order().ElementAt(Rounds / 2));
        await Console.Error.WriteLineAsync(string.Join(", ", medians.Select(one => $"{one.Key} {one.Value:0.0} ms")));
        return [new Measurement($"office-page-{borrowers}", medians.Values.Max(), "ms")];
    }

    /// <summary>Signs the admin in, and imports the borrowers that the folder lacks.</summary>
    public static async Task OpenAsync(RunningNode node, string folder, int borrowers)
    {
        var invited = new { to = Cooperative.AdminsAddress, code = FilledFolder.AdminsCodeOf(folder) };
        var token = (await node.AskAsync(Register, invited)).GetProperty("registerInvited").GetProperty("accessToken");
        node.SignInAs(token.GetString()!);
        if (borrowers > Lent)
            await ImportAsync(node, borrowers);
    }

    /// <summary>One loan in ten is late.</summary>
    private static async Task ImportAsync(RunningNode node, int borrowers)
    {
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var (people, projects) =
            (Enumerable.Range(Lent, borrowers - Lent).ToList(), "{ projects { edges { node { key } } } }");
        var project = (await node.AskAsync(projects, new { })).GetProperty("projects").GetProperty("edges")[0];
        await node.PostAsync("/imports/members?dryRun=false",
            ["Name,Phone", .. people.Select(one => $"Member {one},+25471{one:D7}")]);
        var key = project.GetProperty("node").GetProperty("key");
        foreach (var some in people.Chunk(LoansOfListMax))
            await node.PostAsync($"/imports/loans?dryRun=false&on={today:O}&projectKey={key}",
                [.. Floors.Office.RunningLoans(some.Select(one =>
                    ($"+25471{one:D7}", today.AddDays(one % 10 == 0 ? -9 : 1 + one % 27))))]);
        var loans = (await node.AskAsync("{ loans { totalCount } }", new { })).GetProperty("loans");
        if (loans.GetProperty("totalCount").GetInt32() != borrowers)
            throw new InvalidOperationException($"The import has left {loans} instead of {borrowers}.");
    }
}
