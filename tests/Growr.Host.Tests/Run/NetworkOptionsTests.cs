using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Host.Tests.Features.Network.Gossip;
using Growr.Host.Tests.Node.Telemetry;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Run;

public sealed class NetworkOptionsTests(ApiNode plain) : IDisposable
{
    private readonly TestFolder _folder = new();

    private string Data => Path.Combine(_folder.Path, "data");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("--join 127.0.0.1:1", "--join works only with --network")]
    [InlineData("--mirror", "--mirror works only with --network")]
    [InlineData("--network Growr", "is not the name of a network")]
    [InlineData("--network a --join localhost", "is not the address of a node")]
    [InlineData("--network a --network-address 0.0.0.0:1", "is not the address of a node")]
    [InlineData("--network a --trust did:key:z6Mk", "is not the DID of a node")]
    [InlineData("--network a --witness mirror", "is not the DID of a node")]
    [InlineData("--network a --watch friends", "Write trusted, named or all")]
    [InlineData("--network a --visit-every 0", "Write a number from 1")]
    [InlineData("--network a --follow-megabytes 0", "Write a number from 1")]
    [InlineData("--network a --mirror-gigabytes 5", "works only with --mirror")]
    public async Task A_mistake_gets_one_line_before_anything_is_written(string options, string says)
    {
        (await InProcess.RunAsync(["run", "--data", Data, .. options.Split(' ')])).Fails(says, UserError.Usage);

        Assert.False(Directory.Exists(Data));
    }

    [Fact]
    public void A_member_of_a_cluster_cannot_be_a_mirror()
    {
        var (options, command) = (new Growr.Host.Run.NetworkOptions(), new System.CommandLine.Command("run"));
        options.AddTo(command);
        var member = new NodeSettings
        {
            DataFolder = Data,
            Member = new() { Name = "a", Address = new("127.0.0.1", 1), KeyFile = "key" },
        };

        var refused = Assert.Throws<UserError>(() => options.Apply(command.Parse("--network a --mirror"), member));

        Assert.Contains("cannot be a mirror", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_folder_that_has_books_gets_no_new_key()
    {
        Directory.CreateDirectory(Path.Combine(Data, NodeFolder.CoresName));

        (await InProcess.RunAsync("network", "id", "--data", Data)).Fails("Restore the file from a backup");
    }

    [Fact]
    public async Task The_DID_of_a_folder_comes_with_a_warning_until_a_node_has_run_there()
    {
        var (first, second) = (await AskAsync(), await AskAsync());
        Directory.CreateDirectory(Path.Combine(Data, NodeFolder.CoresName));
        var later = await AskAsync();

        Assert.StartsWith($"No node has run in {Data}", Assert.Single(first.Errors), StringComparison.Ordinal);
        Assert.Equal(first.Errors, second.Errors);
        Assert.Empty(later.Errors);
        Assert.Equal((0, Assert.Single(later.Output)), (first.ExitCode, Assert.Single(first.Output)));

        Task<GrowrResult> AskAsync() => InProcess.RunAsync("network", "id", "--data", Data);
    }

    [Fact, Slow]
    public async Task A_mirror_without_HTTP_answers_under_its_printed_DID_and_has_the_metrics_of_the_alarms()
    {
        var did = Assert.Single((await InProcess.RunAsync("network", "id", "--data", Data)).Output);
        await using var other = await PlayedNode.StartAsync(TimeProvider.System);
        await using var node = GrowrProcess.Start("run", "--data", Data, "--listen", "127.0.0.1:0", "--json",
            "--network", "test", "--node-name", "Lakeside", "--network-address", "localhost:7", "--mirror",
            "--metrics", "127.0.0.1:0");
        var ready = await node.JsonAsync();

        var told = NodeManifest.ReadStored((await other.GreetAsync(IPEndPoint.Parse(ready.Text("tcp")!))).Manifest);

        Assert.Equal((did, did, "Lakeside", true, "localhost:7"),
            (ready.Text("nodeDid"), told.Did, told.Name, told.Mirror, Assert.Single(told.Peers).Tcp));
        Assert.NotEmpty(AlarmTests.OfNetwork);
        await Wait.UntilAsync(async () =>
            !AlarmTests.OfNetwork.Except((await Scrape.OfAsync(new Uri(ready.Text("metrics")!))).Names).Any());
    }

    [Fact]
    public async Task Without_a_network_a_node_takes_no_calls_and_makes_no_rounds()
    {
        await using var other = await PlayedNode.StartAsync(TimeProvider.System);

        await Assert.ThrowsAsync<PeerLostException>(() => other.GreetAsync(plain.Node.Endpoint));

        Assert.Equal(0, plain.Gate.Get<Growr.Features.Network.RoundJob>().Count);
        Assert.Equal("ILLEGAL_STATE", await plain.Admin.CodeAsync("""mutation { listOrganization(commandId: "1") }"""));
    }
}
