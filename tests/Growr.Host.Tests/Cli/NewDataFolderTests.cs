using System.Runtime.Versioning;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

/// <summary>Other users of the machine cannot enter a data folder that Growr has made.</summary>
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

    public void Dispose() => _folder.Dispose();
}
