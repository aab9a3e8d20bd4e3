using System.Diagnostics;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup;

/// <summary>On a disk of 32 kB, in a namespace that ends with the command.</summary>
[Requires(Need.Root)]
public sealed class FullDiskTests(ToldFolder told) : IDisposable
{
    private readonly TestFolder _place = new();

    [Fact]
    public async Task A_full_disk_leaves_neither_half_a_backup_nor_half_a_node()
    {
        using var folder = told.Copy();
        string[] passphrase = ["--passphrase-file", _place.Write("passphrase", "four random words here")];
        string[] backup = ["backup", "--data", folder.Path, .. passphrase, "--to"];
        var said = await OnSmallDiskAsync([.. backup, "."]);
        Assert.Contains("growr: There is no new backup: ", said, StringComparison.Ordinal);
        var made = Path.Combine(_place.Path, "backup");
        Assert.Equal(0, (await InProcess.RunAsync([.. backup, made])).ExitCode);
        said = await OnSmallDiskAsync(["restore", made, "--data", "data", .. passphrase]);
        Assert.Contains("growr: Nothing was restored: ", said, StringComparison.Ordinal);
    }

    public void Dispose() => _place.Dispose();

    /// <summary>Runs a command in an empty folder on the small disk, which must be empty afterwards.</summary>
    private async Task<string> OnSmallDiskAsync(string[] arguments)
    {
        var disk = Directory.CreateDirectory(Path.Combine(_place.Path, "disk")).FullName;
        var growr = Path.Combine(AppContext.BaseDirectory, "growr");
        string[] own = Environment.IsPrivilegedProcess ? ["--mount"] : ["--user", "--map-root-user", "--mount"];
        using var shell = Process.Start(
            new ProcessStartInfo("unshare", [.. own, "sh", "-c", Script, "sh", disk, growr, .. arguments])
            {
                RedirectStandardError = true,
                RedirectStandardOutput = true,
            }
        )!;
        var said = await shell.StandardError.ReadToEndAsync();
        Assert.Equal("ended with 1\n", await shell.StandardOutput.ReadToEndAsync());
        await shell.WaitForExitAsync();
        return said;
    }

    private const string Script = """
        mount -t tmpfs -o size=32k tmpfs "$1" && cd "$1" && shift || exit
        "$@"
        echo "ended with $?"
        ls -A
        """;
}
