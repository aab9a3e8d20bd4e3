using System.CommandLine;
using Growr.Features.Nostr;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Nostr;

public sealed class NostrOptionsTests
{
    [Fact]
    public void Nostr_is_off_by_default() => Assert.False(Read("", NodeSettings.PublicUrlDefault).IsOn);

    [Fact]
    public void A_relay_that_is_named_twice_counts_once() =>
        Assert.Single(Read("--nostr-relay wss://a.example --nostr-relay wss://A.example/").Relays);

    [Theory]
    [InlineData("a.example")]
    [InlineData("ws://a.example")]
    [InlineData("wss://me:hidden@a.example")]
    [InlineData("wss://a.example?key=hidden")]
    public void A_relay_without_tls_or_with_a_secret_is_refused(string relay) =>
        Assert.DoesNotContain("hidden", Assert.Throws<UserError>(() => Read($"--nostr-relay {relay}")).Message);

    [Fact]
    public void Profiles_need_the_address_of_the_node() =>
        Assert.Throws<UserError>(() => Read("--nostr-relay wss://a.example", NodeSettings.PublicUrlDefault));

    private static NostrSettings Read(string line, string publicUrl = "https://coop.example")
    {
        var (options, command) = (new NostrOptions(), new Command("run"));
        options.AddTo(command);
        return options.Read(command.Parse(line), publicUrl);
    }
}
