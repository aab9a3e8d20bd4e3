using System.Net;
using System.Net.Sockets;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

public sealed class BootstrapOptionTests
{
    private readonly List<string> _told = [];

    [Fact]
    public async Task Addresses_are_taken_as_they_are_and_names_are_asked_for()
    {
        var found = await ReadAsync("127.0.0.1:1", "seed.example:2", "127.0.0.1:1", "both.example:3");
        Assert.Equal(["127.0.0.1:1", "10.0.0.1:2", "10.0.0.2:3", "10.0.0.3:3"], found);
        Assert.Empty(_told);
    }

    [Fact]
    public async Task A_name_that_is_unknown_is_told_and_left_out()
    {
        Assert.Equal(["10.0.0.1:2"], await ReadAsync("nobody.example:1", "seed.example:2"));
        Assert.Equal("The bootstrap node nobody.example cannot be resolved: Host not found; continuing without it.", Assert.Single(_told));
    }

    [Fact]
    public async Task Nothing_but_unknown_names_is_an_error()
    {
        var error = await Assert.ThrowsAsync<UserError>(() => ReadAsync("nobody.example:1", "noone.example:2"));
        Assert.Equal(UserError.Failure, error.ExitCode);
        Assert.Contains("nobody.example cannot be resolved", error.Message, StringComparison.Ordinal);
        Assert.Contains("noone.example cannot be resolved", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("127.0.0.1:0")]
    [InlineData("127.0.0.1:65536")]
    [InlineData("127.0.0.1:+1")]
    [InlineData("[::1]:49737")]
    [InlineData("two words:49737")]
    [InlineData(":49737")]
    [InlineData("")]
    public async Task What_is_no_address_is_not_understood(string text)
    {
        var error = await Assert.ThrowsAsync<UserError>(() => ReadAsync("seed.example:2", text));
        Assert.Equal(UserError.Usage, error.ExitCode);
        Assert.Contains($"\"{text}\" is not a bootstrap node", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_in_the_environment_has_commas_and_may_have_spaces() =>
        Assert.Equal(["a:1", "b:2"], BootstrapOption.Split(" a:1, b:2,"));

    private async Task<List<string>> ReadAsync(params string[] typed)
    {
        var found = await BootstrapOption.ResolveAsync(typed, Resolve, _told.Add, TestContext.Current.CancellationToken);
        return [.. found.Select(address => address.ToString())];
    }

    private static Task<IPAddress[]> Resolve(string host, AddressFamily family, CancellationToken stop) => host switch
    {
        "seed.example" => Task.FromResult<IPAddress[]>([IPAddress.Parse("10.0.0.1")]),
        "both.example" => Task.FromResult<IPAddress[]>([IPAddress.Parse("10.0.0.2"), IPAddress.Parse("10.0.0.3")]),
        _ => throw new SocketException((int)SocketError.HostNotFound, "Host not found"),
    };
}
