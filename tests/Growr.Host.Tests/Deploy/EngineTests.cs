using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>The image and the example deployments in a real engine. The stories are in tests/containers.</summary>
public sealed class EngineTests(ITestOutputHelper output)
{
    [Fact, Requires(Need.Deep, Need.Root, Need.Build, Need.Tools, Need.PostgreSql)]
    public async Task The_image_is_built_and_each_deployment_survives_the_loss_of_its_volumes()
    {
        var transcript = await Bash.RunAsync("tests/containers/run", Sources.Root);
        output.WriteLine(transcript);
        Assert.Contains("All stories have passed.", transcript, StringComparison.Ordinal);
    }
}
