using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Deploy;

[Slow]
public sealed class BackupPlaceTests
{
    public static TheoryData<string> Examples =>
    [
        .. from pattern in (string[])["growr.env", "settings.env", ".env.example"]
           from file in Directory.GetFiles(DeployFile.PathOf(""), pattern, SearchOption.AllDirectories)
           select Path.GetRelativePath(DeployFile.PathOf(""), file),
    ];

    [Theory, MemberData(nameof(Examples))]
    public async Task An_example_does_not_start_until_it_has_a_place_for_backups(string file)
    {
        using var folder = new TestFolder();
        var settings = DeployFile.Unanswered(file).Where(one => one.Key.Contains("BACKUP")).ToDictionary();
        Assert.DoesNotContain("GROWR_BACKUP_TO", settings.Keys);
        // Every example has a public URL, which some make from the name of the host.
        settings["GROWR_PUBLIC_URL"] = "https://loans.example.org";

        await using var growr = GrowrProcess.StartWith(settings, ["run", "--data", folder.Path, .. Loopback]);

        (await growr.EndAsync()).Fails("Name a folder on another disk, or a bucket", UserError.Usage);
    }

    [Fact]
    public async Task A_trial_without_a_place_says_so_at_its_start()
    {
        using var folder = new TestFolder();
        await using var growr = GrowrProcess.Start(["run", "--data", folder.Path, .. Loopback]);
        await growr.LineAsync();
        await growr.SignalAsync("TERM");

        Assert.Single((await growr.EndAsync()).Errors, line => line.Contains("No backups are set up"));
    }

    private static string[] Loopback => ["--listen", "127.0.0.1:0", "--http", "127.0.0.1:0"];
}
