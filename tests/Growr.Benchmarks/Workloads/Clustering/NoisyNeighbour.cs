using System.Diagnostics;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>How long does a quiet organization wait while another one sends all it can?</summary>
internal static class NoisyNeighbour
{
    public static async Task<Measurement[]> MeasureAsync(Site site)
    {
        var node = (await site.StartMembersAsync(await site.NewDataAsync(), 1))[0];
        var (@operator, admins) = await AdminWork.OpenAsync([node], organizations: 2, site.Stop);
        var (quiet, noisy) = (admins[0], admins[1]);
        await AdminWork.WorkAsync(admins, site.IsSmall ? 1 : 100);
        var alone = await WaitOfAsync("alone", clients: 0);
        await WaitOfAsync("beside 64 clients without a quota", clients: 64);
        await @operator.ChangeAsync($$"""
            setOrganizationQuota(commandId: $id, id: "{{noisy.Tenant}}",
              quota: { commandsPerSecond: 20, concurrentRequests: 4 }) { __typename }
            """);
        return [new("noisy-neighbour", await WaitOfAsync("beside 64 clients with a quota", 64) / alone, "times")];

        async Task<double> WaitOfAsync(string name, int clients)
        {
            var (began, waits, seconds) = (Stopwatch.StartNew(), new List<double>(), site.IsSmall ? 1 : 10);
            var noise = Task.WhenAll(Enumerable.Range(0, clients).Select(_ => RepeatAsync(noisy.CreateProjectAsync)));
            await RepeatAsync(async () =>
            {
                var sent = Stopwatch.StartNew();
                await quiet.CreateProjectAsync();
                waits.Add(sent.Elapsed.TotalMilliseconds);
            });
            await noise;
            waits.Sort();
            Site.Note($"a command {name}: median {waits[waits.Count / 2]:0} ms, worst {waits[^1]:0} ms");
            return waits[waits.Count / 2];

            async Task RepeatAsync(Func<Task> work)
            {
                while (began.Elapsed.TotalSeconds < seconds)
                    await work();
            }
        }
    }
}
