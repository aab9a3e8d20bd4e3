using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Ussd;

namespace Growr.Benchmarks.Workloads;

/// <summary>USSD and callbacks over HTTP. The callers run in the node's process, and take of its processors.</summary>
internal static class PhoneWorkloads
{
    private const int Borrowers = 450, RequestsPerSecond = 520, OpenDialogues = 2_000, CallbacksPerSecond = 25;

    private static readonly TimeSpan Measured = TimeSpan.FromSeconds(20);

    /// <summary>Looks at the loan and its plan, and chooses to pay in cash.</summary>
    private static readonly string[] Usual = [Lender.Pin, "1", "1", "0", "0", "2", "1", "2"];

    public static IEnumerable<Measurement> Run()
    {
        var folder = Directory.CreateTempSubdirectory("growr-phones");
        try
        {
            return RunAsync(folder.FullName).GetAwaiter().GetResult();
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<IReadOnlyList<Measurement>> RunAsync(string folder)
    {
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        await using var sim = await MomoSim.StartAsync();
        await using var node = await Nodes.StartAsync(new NodeSettings
        {
            DataFolder = folder,
            Http = at,
            AsksLoopback = true,
        }.With(new UssdSettings
        {
            Doors = [("africastalking", Handset.Secret)],
            AnswerWithin = TimeSpan.FromMinutes(1),
        }));
        await using var api = await ApiServer.StartAsync(node, at);
        var lender = await Lender.FoundAsync(api.Gate);
        var rail = await lender.ConnectAsync(Daraja.Kind, sim.Url, MomoSim.MpesaSettings);
        var members = new Member[Borrowers];
        await Parallel.ForAsync(0, Borrowers, async (one, _) =>
            await lender.LendAsync(members[one] = await lender.BorrowerAsync()));
        Handset Phone(int number) => new(api.Pages, members[number % Borrowers].Phone);

        // A third of the borrowers is for compiling. Of the others each dials first once, and then all again and again.
        await RateAsync(one => Phone(one % (Borrowers / 3)), int.MaxValue);
        var first = await RateAsync(one => Phone(Borrowers / 3 + one), Borrowers - Borrowers / 3);
        var again = await RateAsync(Phone, int.MaxValue);
        await Console.Error.WriteLineAsync($"{again:0} requests a second, {first:0} of people who dial first");
        var times = new ConcurrentBag<double>();
        await SteadilyAsync(RequestsPerSecond / (Usual.Length + 1.0), one => DialAsync(Phone(one), times));
        var callbacks = await CallbacksAsync(new(rail.ConfirmationUrl!), members);
        return
        [
            new("ussd-rate", again, "requests/s"),
            new("ussd-p99", P99(times), "ms"),
            new("ussd-rate-first", first, "requests/s"),
            new("ussd-dialogue-memory", await MemoryAsync(Phone), "kB"),
            new("rail-callback-p99", P99(callbacks), "ms"),
        ];
    }

    /// <summary>Requests a second of sixteen phones that dial without a pause.</summary>
    private static async Task<double> RateAsync(Func<int, Handset> phone, int dialoguesMax)
    {
        var (times, began, next) = (new ConcurrentBag<double>(), Stopwatch.GetTimestamp(), 0);
        await Task.WhenAll(Enumerable.Range(0, 16).Select(async _ =>
        {
            while (Stopwatch.GetElapsedTime(began) < Measured && Interlocked.Increment(ref next) is var one
                && one <= dialoguesMax)
                await DialAsync(phone(one - 1), times);
        }));
        return times.Count / Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    /// <summary>Begins work at a steady pace, however long earlier work takes.</summary>
    private static async Task SteadilyAsync(double perSecond, Func<int, Task> work)
    {
        var (begun, began) = (new List<Task>(), Stopwatch.GetTimestamp());
        for (; Stopwatch.GetElapsedTime(began) is var gone && gone < Measured; await Task.Delay(5))
            while (begun.Count < gone.TotalSeconds * perSecond)
                begun.Add(work(begun.Count));
        await Task.WhenAll(begun);
    }

    private static async Task DialAsync(Handset phone, ConcurrentBag<double> times)
    {
        foreach (var answer in Usual.Select(one => (string[])[one]).Prepend([]))
        {
            var began = Stopwatch.GetTimestamp();
            await phone.TypeAsync(answer);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        }
        if (!phone.Screen.StartsWith("END Give the cash", StringComparison.Ordinal))
            throw new InvalidOperationException(phone.Screen);
    }

    /// <summary>From the request to its answer, with the storing; the payments are booked meanwhile.</summary>
    private static async Task<ConcurrentBag<double>> CallbacksAsync(Uri url, Member[] members)
    {
        using var http = new HttpClient();
        var times = new ConcurrentBag<double>();
        await SteadilyAsync(CallbacksPerSecond, async one =>
        {
            var began = Stopwatch.GetTimestamp();
            using var answer = await http.PostAsJsonAsync(url, new Dictionary<string, string>
            {
                ["TransID"] = $"BENCH{one}",
                ["TransAmount"] = "10",
                ["BusinessShortCode"] = "600999",
                ["MSISDN"] = members[one % Borrowers].Phone[1..],
            });
            answer.EnsureSuccessStatusCode();
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
        });
        return times;
    }

    /// <summary>What the managed heap grows by for each dialogue that stands at "My loan".</summary>
    private static async Task<double> MemoryAsync(Func<int, Handset> phone)
    {
        // Dialogues that are over leave after half a minute; meanwhile each borrower's entities are kept awake.
        var began = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(began) < TimeSpan.FromSeconds(35))
            await OpenAsync(Borrowers);
        var before = GC.GetTotalMemory(forceFullCollection: true);
        await OpenAsync(OpenDialogues);
        return (GC.GetTotalMemory(forceFullCollection: true) - before) / 1000.0 / OpenDialogues;

        Task OpenAsync(int count) => Parallel.ForAsync(0, count, async (one, _) =>
        {
            if (await phone(one).TypeAsync(Lender.Pin, "1") is var screen && !screen.Contains("To pay"))
                throw new InvalidOperationException(screen);
        });
    }

    private static double P99(ConcurrentBag<double> times) => times.Order().ElementAt(times.Count * 99 / 100);
}
