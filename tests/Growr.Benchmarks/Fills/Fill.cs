using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Node.Running;

namespace Growr.Benchmarks.Fills;

/// <summary>Which data folder is wanted.</summary>
/// <param name="Loans">Of the lender, with about twenty events each. Without loans there is no neighbour.</param>
/// <param name="Mode">How its projects approve applications.</param>
internal sealed record Fill(int Loans, ApprovalMode Mode = ApprovalMode.Auto)
{
    /// <summary>The zone whose day begins last, so that another one is exactly a day ahead.</summary>
    public const string Zone = "Etc/GMT+12";

    public static readonly TimeSpan ZoneOffset = TimeSpan.FromHours(-12);

    public static readonly Currency Kes = Currency.Parse("KES");

    /// <summary>Whether its loans begin as those of the last release, which can then read it.</summary>
    public bool IsOfLastRelease { get; init; }

    /// <summary>How many years the lender has worked before the last two months.</summary>
    public int Years { get; init; }

    /// <summary>In how many of those years each borrower took a loan, and repaid it in six instalments.</summary>
    public int EndedEach { get; init; }

    /// <summary>Decides amounts and dates. With a seed, the projects ask for the lender's own credentials.</summary>
    public int Seed { get; init; }

    /// <summary>The organization that is measured, then its neighbour.</summary>
    public static FilledLender[] LendersIn(string folder) =>
        JsonSerializer.Deserialize<FilledLender[]>(File.ReadAllText(LendersFile(folder)))!;

    public static string LendersFile(string folder) => Path.Combine(folder, "lenders.json");

    /// <summary>Has the newest refresh token of an organization's admin.</summary>
    public static string TokenFile(string folder, FilledLender lender) =>
        Path.Combine(folder, lender.IsNeighbour ? "neighbour.token" : "admin.token");

    /// <summary>Crosses the date line: the next start closes a day of the neighbour, then of the lender.</summary>
    public static void PassDay(string folder)
    {
        var file = Path.Combine(folder, OrganizationFile.FileName);
        var all = JsonNode.Parse(File.ReadAllText(file))!.AsArray();
        foreach (var organization in all) organization!["timeZone"] = "Etc/GMT-12";
        File.WriteAllText(file, JsonSerializer.Serialize(all.Reverse()));
    }

    /// <summary>Journal, accounts and keys, without books or checkpoints. Run nodes on copies of it.</summary>
    public Task<string> RawAsync(string kept, CancellationToken stop) =>
        KeepAsync(kept, IsOfLastRelease ? "raw-released" : "raw", folder => FillWriter.WriteAsync(this, folder, stop));

    /// <summary>Makes a folder once a day: data of another day would begin with the end of that day.</summary>
    public async Task<string> KeepAsync(string kept, string state, Func<string, Task> make)
    {
        var today = TimeProvider.System.GetUtcNow().ToOffset(ZoneOffset);
        var size = Years == 0 ? $"{Loans}" : $"{Loans}-{Years}-{EndedEach}-{Seed}";
        var folder = Path.Combine(kept, $"{today:yyyy-MM-dd}-{size}-{Mode}-{state}".ToLowerInvariant());
        if (Directory.Exists(folder)) return folder;
        var unfinished = Directory.CreateDirectory($"{folder}.{Environment.ProcessId}").FullName;
        try
        {
            await make(unfinished);
            Directory.Move(unfinished, folder);
            return folder;
        }
        finally
        {
            if (Directory.Exists(unfinished)) Directory.Delete(unfinished, recursive: true);
        }
    }
}
