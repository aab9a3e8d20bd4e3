using System.Globalization;
using System.Runtime.InteropServices;
using Growr.Benchmarks;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Floors;
using Growr.Benchmarks.Workloads;
using Growr.Benchmarks.Workloads.Clustering;

// How fast is Growr beside the JavaScript original, on this machine, in the same minutes? The answer of another day or another
// machine says nothing, so nothing is compared with a stored figure.
const string usage = """
    Growr.Benchmarks side-by-side [--json] [WORKLOAD ...]    each workload on both stacks, in turns, three rounds
    Growr.Benchmarks limits [--json]                         memory and growth of cost, ours alone, against their limits
    Growr.Benchmarks cluster [--small] [GROUP ...]           what a cluster costs, against its limits
    Growr.Benchmarks run GROUP [TIMES]                       our side of one group, one JSON object a line, costs on the error stream
    Growr.Benchmarks floors [--small] [--keep DIR] [--program FILE] [--beside FILE] [--loans N] [--kills N] [GROUP ...]    growth and speed against their floors
    Growr.Benchmarks fill DIR LOANS                          a data folder of this size in DIR, kept for the day
    Growr.Benchmarks serve PORT BLOCKS                       announces a core to the DHT until the end of the standard input
    Growr.Benchmarks guests PORT NODE-KEY COUNT              connects many peers to a node, until the end of the standard input
    """;

using var stop = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
switch (args)
{
    case ["run", var group, .. var times] when Catalog.Find(group) is { } found:
        for (var i = 0; i < (times is [var count] ? int.Parse(count, CultureInfo.InvariantCulture) : 1); i++)
            foreach (var measurement in found.Run()) Console.WriteLine(measurement.ToJson());
        return 0;
    case ["fill", var kept, var loans]:
        Console.WriteLine(await new Fill(int.Parse(loans, CultureInfo.InvariantCulture)).RawAsync(kept, stop.Token));
        return 0;
    case ["serve", var port, var blocks]:
        SwarmWorkloads.ServeOthers(int.Parse(port, CultureInfo.InvariantCulture), int.Parse(blocks, CultureInfo.InvariantCulture));
        return 0;
    case ["guests", var port, var host, var count]:
        SwarmWorkloads.BeGuests(int.Parse(port, CultureInfo.InvariantCulture), host, int.Parse(count, CultureInfo.InvariantCulture));
        return 0;
    case ["floors", .. var rest]:
        return await FloorTable.RunAsync(rest, stop.Token);
    case ["cluster", .. var rest]:
        return await ClusterFigures.RunAsync(rest, stop.Token);
    case ["limits"] or ["limits", "--json"]:
        return await Limits.RunAsync(args.Length == 2, stop.Token);
    case ["side-by-side", .. var rest]:
        var names = rest.Where(argument => argument != "--json").ToArray();
        var unknown = names.Except(Catalog.Names).ToArray();
        if (unknown.Length == 0) return await SideBySide.RunAsync(names, rest.Contains("--json"), stop.Token);
        await Console.Error.WriteLineAsync($"There is no workload {string.Join(" or ", unknown)}. Choose from: {string.Join(" ", Catalog.Names)}");
        return 2;
    default:
        await Console.Error.WriteLineAsync($"{usage}\n\n{FloorTable.Help}");
        return 2;
}

void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}
