using System.CommandLine;
using Growr.Host.Run;

namespace Growr.Host.Tests.Features.Rails.Lightning;

public sealed class LightningOptionTests
{
    [Theory]
    [InlineData("", null)]
    [InlineData("--bitcoin-network signet", "signet")]
    public void Lightning_is_offered_only_when_the_network_is_named(string line, string? network)
    {
        var (options, command) = (new BitcoinOptions(), new Command("run"));
        options.AddTo(command);
        Assert.Equal(network, options.ReadLightning(command.Parse(line)).Network);
    }
}
