using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>The script that makes the files of three machines. Growr.Chaos.Tests runs those files.</summary>
[Requires(Need.Tools)]
public sealed class MakeFilesTests : IDisposable
{
    private readonly TestFolder _folder = new();

    [Theory]
    [InlineData("", "usage:")]
    [InlineData("out 10.0.0.11 10.0.0.12", "usage:")]
    [InlineData("--help 10.0.0.11 10.0.0.12 10.0.0.13", "usage:")]
    [InlineData("out 10.0.0.11 10.0.0.12 db.example.org", "\"db.example.org\" is not an IPv4 address")]
    [InlineData("out 10.0.0.11 10.0.0.256 10.0.0.13", "\"10.0.0.256\" is not an IPv4 address")]
    [InlineData("out 10.0.0.011 10.0.0.12 10.0.0.13", "\"10.0.0.011\" is not an IPv4 address")]
    [InlineData("out 10.0.0.11:5432 10.0.0.12 10.0.0.13", "\"10.0.0.11:5432\" is not an IPv4 address")]
    [InlineData("out 127.0.0.1 10.0.0.12 10.0.0.13", "cannot reach 127.0.0.1")]
    [InlineData("out 10.0.0.11 0.0.0.0 10.0.0.13", "cannot reach 0.0.0.0")]
    [InlineData("out 10.0.0.11 10.0.0.12 10.0.0.11", "three different addresses")]
    public async Task Wrong_arguments_are_refused_before_anything_is_written(string arguments, string reason)
    {
        Assert.Contains(reason, await RefusalAsync(arguments), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public async Task Another_run_renews_the_certificates_and_changes_no_secret()
    {
        var changed = await RunAsync($"""
            "$make" {Arguments} >/dev/null
            cp -r out before
            "$make" {Arguments} >/dev/null
            diff -rq before out | cut -d ' ' -f 4 | xargs -n 1 basename | sort -u | xargs || true
            """);
        Assert.Equal("api.key api.pem etcd.key etcd.pem member.key member.pem patroni.key patroni.pem\n", changed);
        Assert.Empty(await RunAsync("find out -perm /077 -o -path 'out/node-*-ca.key'"));
        Assert.Empty(await RunAsync("! grep -rIE '@[A-Z_0-9]+@' out/node-?"));
    }

    [Fact]
    public async Task A_secret_that_is_lost_is_not_replaced()
    {
        await RunAsync($""" "$make" {Arguments}; rm out/secrets/shared.key""");
        Assert.Contains("shared.key is missing", await RefusalAsync(Arguments), StringComparison.Ordinal);
        await RunAsync("rm -r out/secrets");
        Assert.Contains("has no folder \"secrets\"", await RefusalAsync(Arguments), StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private Task<string> RefusalAsync(string arguments) =>
        RunAsync($""" "$make" {arguments} 2>&1 && exit 1; [ $? = 2 ]""");

    private Task<string> RunAsync(string script) => Bash.RunAsync(
        script,
        _folder.Path,
        ("make", DeployFile.PathOf("three-machines/make-files")),
        ("PATH", $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"));

    private const string Arguments = "out 10.0.0.11 10.0.0.12 10.0.0.13";
}
