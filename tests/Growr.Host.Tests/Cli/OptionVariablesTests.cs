using System.Collections;
using Growr.Host.Cli;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

public sealed class OptionVariablesTests
{
    private readonly TestLog _errors = new();

    [Fact]
    public void What_is_not_typed_comes_from_the_environment() =>
        Assert.Equal(
            [
                "--http=127.0.0.1:8080",
                "--http-proxy=10.0.0.2",
                "--http-proxy=10.0.0.3",
                "--public-url=https://loans.example.org/a=b:c",
                "--swarm=true",
            ],
            Read(
                ["run", "--data", "here"],
                ("GROWR_DATA", "there"),
                ("GROWR_HTTP", "127.0.0.1:8080"),
                ("GROWR_HTTP_PROXY", "10.0.0.2, 10.0.0.3"),
                ("GROWR_PUBLIC_URL", "https://loans.example.org/a=b:c"),
                ("GROWR_SWARM", "true"),
                ("GROWR_SMTP", ""),
                ("GROWR_DATABASE", "read elsewhere"),
                ("GROWR_DATABASE_FILE", "too"),
                ("PATH", "/bin")
            )
        );

    [Fact]
    public void A_variable_that_nothing_reads_is_told()
    {
        Assert.Empty(Read(["run"], ("GROWR_PUBLICURL", "https://loans.example.org")));
        Assert.StartsWith("growr: GROWR_PUBLICURL is not a setting", _errors.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--ussd", "hubtel:0123456789abcdef", "GROWR_USSD")]
    [InlineData("--sms-replies", "0123456789abcdef", "GROWR_SMS_REPLIES")]
    [InlineData("--rootstock-rpc", "https://rootstock.example.org/0123456789abcdef", "GROWR_ROOTSTOCK_RPC")]
    public void A_secret_is_taken_only_from_its_variable(string option, string value, string variable)
    {
        var refused = Assert.Throws<UserError>(() => Read(["run", option, value]));

        Assert.Equal($"Other users of this machine can read {option}. Put it into {variable}.", refused.Message);
        Assert.Equal([$"{option}={value}"], Read(["run"], (variable, value)));
    }

    [Fact]
    public void The_address_of_a_chain_node_without_a_key_can_be_typed() =>
        Assert.Empty(Read(["run", "--rootstock-rpc", "http://127.0.0.1:4444"]));

    [Fact]
    public void A_switch_is_true_or_false()
    {
        var refused = Assert.Throws<UserError>(() => Read(["run"], ("GROWR_SWARM", "yes")));
        Assert.Equal("GROWR_SWARM is \"yes\". Write true or false.", refused.Message);
    }

    [Fact]
    public async Task A_variable_counts_as_if_it_were_typed()
    {
        using var folder = new TestFolder();
        await using var growr = GrowrProcess.StartWith(
            "GROWR_HTTP",
            "0.0.0.0:8080",
            "run",
            "--data",
            folder.Path,
            "--listen",
            "127.0.0.1:0"
        );
        Assert.Contains("HTTP without TLS", (await growr.EndAsync()).Error(UserError.Usage), StringComparison.Ordinal);
    }

    [Fact]
    public void A_secret_can_be_in_a_file()
    {
        using var folder = new TestFolder();
        // A name that begins with GROWR_ would make every command that runs in this process warn of it.
        var name = $"SECRET_{Path.GetFileName(folder.Path)}";
        Assert.Null(SecretVariable.Read(name));
        Environment.SetEnvironmentVariable($"{name}_FILE", folder.Write("secret", "s3cret\n"));
        Assert.Equal("s3cret", SecretVariable.Read(name));
        folder.Write("secret", "\n");
        Assert.Contains("is empty", Refusal(), StringComparison.Ordinal);
        File.Delete(Path.Combine(folder.Path, "secret"));
        Assert.Contains("There is no file", Refusal(), StringComparison.Ordinal);
        Environment.SetEnvironmentVariable(name, "another");
        Assert.Contains("both set", Refusal(), StringComparison.Ordinal);
        Environment.SetEnvironmentVariable(name, null);
        Environment.SetEnvironmentVariable($"{name}_FILE", null);

        string Refusal() => Assert.Throws<UserError>(() => SecretVariable.Read(name)).Message;
    }

    private IReadOnlyList<string> Read(string[] arguments, params (string Name, string Value)[] variables)
    {
        var environment = new Hashtable(variables.ToDictionary(one => one.Name, one => one.Value));
        return OptionVariables.Read(
            CommandLine.Root(TextWriter.Null, TextWriter.Null).Parse(arguments),
            environment,
            _errors
        );
    }
}
