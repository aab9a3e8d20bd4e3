using Growr.Host.Cli;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

/// <summary>A command that the system cannot run names the supported systems, and other commands still work.</summary>
public sealed class PlatformTests(ToldFolder demo) : IDisposable
{
    private const string Systems =
        "Growr is tested on 64-bit Linux with glibc 2.34 or later, and is untested on macOS. On Windows, use WSL 2.";

    private const string NoTimeZones = "This system has no time zones. Install its package tzdata. " + Systems;

    private readonly TestFolder _folder = new();

    private string DataFolder => Path.Combine(_folder.Path, "data");

    public void Dispose() => _folder.Dispose();

    [Theory, InlineData("run"), InlineData("demo"), InlineData("demo --network")]
    public void Windows_is_refused_for_a_node(string command) =>
        Assert.EndsWith(Systems, Assert.Throws<UserError>(() => CheckOnWindows(command)).Message);

    [Theory, InlineData("--version"), InlineData("run --help"), InlineData("network id")]
    public void Windows_is_not_refused_for_other_commands(string command) =>
        Assert.Null(Record.Exception(() => CheckOnWindows(command)));

    [Fact]
    public void Other_faults_are_not_blamed_on_the_system() =>
        Assert.Null(PlatformCheck.Explain(new TypeInitializationException("Growr.Money", new FormatException())));

    [Fact]
    public void One_unknown_time_zone_is_named() => Assert.Matches("Africa/Atlantis.*Update .* tzdata",
        PlatformCheck.Explain(Record.Exception(() => TimeZoneInfo.FindSystemTimeZoneById("Africa/Atlantis"))));

    [Fact]
    public async Task Without_time_zones_the_demo_stops_before_it_writes()
    {
        await using var growr = StartWithoutTimeZones("demo", "--data", DataFolder);
        (await growr.EndAsync()).Fails(NoTimeZones);
        Assert.False(Directory.Exists(DataFolder));
    }

    [Fact, Slow]
    public async Task Without_time_zones_a_node_stops_if_its_organization_needs_one()
    {
        using var data = demo.Copy();
        await using var growr = StartWithoutTimeZones("run", "--data", data.Path, "--listen", "127.0.0.1:0");
        AssertStopped(await growr.EndAsync(), NoTimeZones);
    }

    [Fact, Slow]
    public async Task Without_time_zones_an_empty_node_warns_and_runs()
    {
        await using var growr = StartWithoutTimeZones("run", "--data", DataFolder, "--listen", "127.0.0.1:0");
        await growr.SaysAsync(NoTimeZones);
        Assert.StartsWith("Node on", await growr.LineAsync());
    }

    [Theory, Slow]
    [InlineData("rocksdb", "demo"), InlineData("libsodium", "demo"), InlineData("e_sqlite3", "demo")]
    [InlineData("rocksdb", "demo --network")]
    [InlineData("rocksdb", "run --listen 127.0.0.1:0 --data DATA")]
    [InlineData("e_sqlite3", "book audit --data DATA")]
    [InlineData("libsodium", "dht bootstrap --listen 127.0.0.1:0")]
    public async Task A_library_that_cannot_be_loaded_is_named(string library, string command) => AssertStopped(
        await RunWithBrokenAsync(library, command),
        $"The native library {library} is missing or does not fit this system. {Systems}");

    [Fact, Slow]
    public async Task A_command_works_without_a_library_that_it_does_not_use() =>
        Assert.Equal(0, (await RunWithBrokenAsync("e_sqlite3", "network id --data DATA")).ExitCode);

    private static void CheckOnWindows(string command) =>
        PlatformCheck.Require(CommandLine.Root(TextWriter.Null, TextWriter.Null).Parse(command), isWindows: true);

    private static void AssertStopped(GrowrResult result, string message)
    {
        Assert.Equal($"growr: {message}", result.Errors.LastOrDefault());
        Assert.DoesNotContain("Exception", string.Join('\n', result.Errors));
        Assert.Equal(UserError.Failure, result.ExitCode);
    }

    private GrowrProcess StartWithoutTimeZones(params string[] arguments) =>
        GrowrProcess.StartWith("TZDIR", _folder.Path, arguments);

    /// <summary>Runs a copy of the program in which the files of one native library are empty.</summary>
    private async Task<GrowrResult> RunWithBrokenAsync(string library, string command)
    {
        foreach (var file in Directory.EnumerateFiles(AppContext.BaseDirectory, "*", SearchOption.AllDirectories))
        {
            var name = Path.GetFileName(file);
            var copy = Path.Combine(_folder.Path, Path.GetRelativePath(AppContext.BaseDirectory, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            if (name.Contains(library) && Path.GetExtension(name) == ".so")
            {
                await File.WriteAllBytesAsync(copy, []);
                // This file, in LD_LIBRARY_PATH, hides a library of the same name that the system may have.
                _folder.Write(name, "");
            }
            // These files look for libraries beside their real path, so links would lead to the intact ones.
            else if (name is "growr" or "growr.dll" or "RocksDbSharp.dll") File.Copy(file, copy);
            else File.CreateSymbolicLink(copy, file);
        }
        using var data = demo.Copy();
        await using var growr = GrowrProcess.StartOf("env",
        [
            "-C", _folder.Path, $"LD_LIBRARY_PATH={_folder.Path}", "./growr",
            .. command.Split(' ').Select(word => word == "DATA" ? data.Path : word),
        ]);
        return await growr.EndAsync();
    }
}
