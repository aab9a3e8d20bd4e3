using System.Diagnostics;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup.Strangers;

/// <summary>Whatever size a stranger's archive claims, the answer is one line that names the limit.</summary>
public sealed class OversizedArchiveTests(ToldFolder told, ITestOutputHelper output)
{
    private const string PlainFiles = "may have only plain files, with one extra header each";

    public static TheoryData<string, string> AboveFixedLimits => new()
    {
        { "long name", "larger than the limit of 8 KB" },
        { "long name at the start", "larger than the limit of 8 KB" },
        { "extended header", "larger than the limit of 8 KB" },
        { "long link", PlainFiles },
        { "global header", PlainFiles },
        { "chain of headers", PlainFiles },
        { "sparse entry", PlainFiles },
        { "sparse entry of pax", PlainFiles },
        { "size in an extended header", "32 MB for one entry" },
        { "entry of a copy", "32 MB for one entry" },
        { "entry of a node", "larger than the limit of 536 MB" },
        { "note", "larger than the limit of 16 MB" },
        { "list of damage", "larger than the limit of 16 MB" },
        { "list of sums", "larger than the limit of 16 MB" },
        { "number of entries", "more entries than a copy may have: 10000" },
        { "age header", "larger than the limit of 65 KB" },
        { "number of keys", "too many keys. The limit is 10000" },
        { "keys", "larger than the limit of 1000 MB" },
        { "keys by hand", "larger than the limit of 1000 MB" },
    };

    public static TheoryData<string, string> AboveTheHeap => new()
    {
        { "entry of 500 MB", "has 524 MB, and the limit is" },
        { "keys of 900 MB", "has 900 MB, and the limit is" },
        { "keys of 900 MB by hand", "has 900 MB, and the limit is" },
        { "keys that swell", "needs more than the limit of" },
    };

    [Theory, MemberData(nameof(AboveFixedLimits))]
    public async Task Every_command_that_opens_an_archive_names_the_limit(string kind, string says)
    {
        using var archives = new OversizedArchives();
        using var host = told.Copy();
        var archive = archives.Make(kind);
        var restored = archives.PathOf("restored");

        (await InProcess.RunAsync(["backup", "verify", .. archive])).Fails(says);
        (await InProcess.RunAsync(["restore", .. archive, "--data", restored])).Fails(says);
        (await InProcess.RunAsync(["restore", .. archive, "--add", "--data", host.Path])).Fails(says);

        Assert.False(Path.Exists(restored), $"{restored} was left behind.");
    }

    [Theory, Slow, MemberData(nameof(AboveFixedLimits)), MemberData(nameof(AboveTheHeap))]
    public async Task The_program_refuses_with_a_heap_of_512_MB(string kind, string says)
    {
        using var archives = new OversizedArchives();
        string[] arguments = ["restore", .. archives.Make(kind), "--data", archives.PathOf("restored")];
        var watch = Stopwatch.StartNew();
        await using var growr = GrowrProcess.StartWith("DOTNET_GCHeapHardLimit", "0x20000000", arguments);

        var ended = growr.EndAsync();
        var peak = await PeakAsync(growr, ended);
        var result = await ended;

        output.WriteLine($"{kind}: {watch.ElapsedMilliseconds} ms, and {peak} of memory at the peak");
        output.WriteLine(string.Join('\n', result.Errors));
        result.Fails(says);
    }

    // Linux keeps the highest resident size until the process ends, so the last reading has it.
    private static async Task<string> PeakAsync(GrowrProcess growr, Task ended)
    {
        const string label = "VmHWM:";
        var peak = "an unknown amount";
        while (await Task.WhenAny(ended, Task.Delay(5)) != ended)
        {
            string[] status;
            try { status = await File.ReadAllLinesAsync($"/proc/{growr.Id}/status"); }
            catch (IOException) { break; }     // the process has just ended
            if (status.FirstOrDefault(line => line.StartsWith(label, StringComparison.Ordinal)) is { } found)
                peak = found[label.Length..].Trim();
        }
        return peak;
    }
}
