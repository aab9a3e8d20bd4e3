using System.Runtime.Versioning;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

/// <summary>Other users of the machine cannot read what Growr stores.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class NewDataFolderTests : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly TestFolder _folder = new();

    private string Data => Path.Combine(_folder.Path, "data");

    [Fact]
    public void A_first_start_makes_it_private()
    {
        new NodeFolder(Data).Dispose();

        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Data));
    }

    [Fact]
    public async Task Asking_for_the_DID_makes_it_private()
    {
        await InProcess.RunAsync("network", "id", "--data", Data);

        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Data));
    }

    [Fact]
    public void The_durable_way_of_a_restore_makes_it_private()
    {
        var below = FolderFlush.Make(Path.Combine(Data, "restored"));

        Assert.Equal(OwnerOnly, File.GetUnixFileMode(below));
    }

    [Fact]
    public void Every_start_makes_an_existing_one_private()
    {
        Directory.CreateDirectory(Data, OwnerOnly | UnixFileMode.GroupRead | UnixFileMode.OtherExecute);

        new NodeFolder(Data).Dispose();

        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Data));
    }

    [Fact, Requires(Need.Root)]
    public void Root_does_not_close_a_folder_that_all_users_share()
    {
        var shared = OwnerOnly | UnixFileMode.OtherWrite | UnixFileMode.StickyBit;
        File.SetUnixFileMode(_folder.Path, shared);

        var refused = Assert.Throws<UserError>(() => new NodeFolder(_folder.Path));

        Assert.Contains("All users share it", refused.Message, StringComparison.Ordinal);
        Assert.Equal(shared, File.GetUnixFileMode(_folder.Path));
    }

    [Fact, Requires(Need.Root)]
    public async Task In_a_folder_of_another_user_old_and_new_files_are_private()
    {
        // Without this capability, root cannot change the rights of another user's folder.
        const string Script = """
            umask 022
            mkdir -p data/documents data/lost+found && touch data/journal.db && chown nobody data data/lost+found
            mkfifo said
            setpriv --bounding-set -fowner "$growr" run --data data --listen 127.0.0.1:0 --json >said &
            { read -r; kill $!; cat >/dev/null; } <said
            wait $!
            find data -perm /077 | sort
            """;

        var open = await Bash.RunAsync(
            Script, _folder.Path, ("growr", Path.Combine(AppContext.BaseDirectory, "growr")));

        Assert.Equal("data\ndata/lost+found", open.Trim());
    }

    public void Dispose() => _folder.Dispose();
}
