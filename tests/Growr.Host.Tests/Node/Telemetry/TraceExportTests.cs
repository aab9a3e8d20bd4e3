using Growr.Host.Tests.Deploy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Node.Telemetry;

namespace Growr.Host.Tests.Node.Telemetry;

public sealed class TraceExportTests
{
    private static readonly string[] Run = ["run", "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--data"];

    [Theory]
    [InlineData("~ENDPOINT=", null)]
    [InlineData("~PROTOCOL=grpc", null)]
    [InlineData("~ENDPOINT=http://c:1 OTEL_SDK_DISABLED=TRUE", null)]
    [InlineData("~ENDPOINT=http://c:1 OTEL_TRACES_EXPORTER=none", null)]
    [InlineData("~ENDPOINT=http://c:1", "http://c:1/v1/traces")]
    [InlineData("~ENDPOINT=https://c/otlp/", "https://c/otlp/v1/traces")]
    [InlineData("~ENDPOINT=http://c:1 ~TRACES_ENDPOINT=http://t:2/in", "http://t:2/in")]
    [InlineData("~ENDPOINT=http://c:1 ~PROTOCOL=http/protobuf ~TRACES_PROTOCOL=grpc", "http://c:1/")]
    public void The_standard_variables_say_where_traces_go(string variables, string? endpoint) =>
        Assert.Equal(endpoint, Read(variables)?.Endpoint.AbsoluteUri);

    [Theory]
    [InlineData("~ENDPOINT=collector:4318", "OTEL_EXPORTER_OTLP_ENDPOINT is not a URL")]
    [InlineData("~ENDPOINT=http://c:1 ~PROTOCOL=http/json", "OTEL_EXPORTER_OTLP_PROTOCOL must be")]
    public void A_variable_that_cannot_be_used_is_named(string variables, string said) =>
        Assert.StartsWith(said, Assert.Throws<UserError>(() => Read(variables)).Message, StringComparison.Ordinal);

    [Fact]
    public async Task Headers_that_cannot_be_read_are_named_and_not_repeated()
    {
        using var folder = new TestFolder();
        await using var collector = new Collector();
        var settings = await collector.StartAsync();
        settings["OTEL_EXPORTER_OTLP_TRACES_HEADERS"] = "Bearer goats";
        await using var growr = GrowrProcess.StartWith(settings, [.. Run, folder.Path]);
        Assert.DoesNotContain("goats", (await growr.EndAsync()).Error(UserError.Usage), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact, Slow]
    public async Task A_collector_of_grpc_that_was_away_is_named_in_the_log_and_gets_traces_again()
    {
        await using var collector = new Collector(isGrpc: true) { IsAway = true };
        await using var node = new DeployedMachine();
        await node.StartAsync(await collector.StartAsync(), [.. Run, node.Here("/data")]);
        var client = new ApiClient(node.Api);
        await client.DataAsync("{ __typename }");
        await node.Growr.SaysAsync("traces cannot be sent");
        collector.IsAway = false;
        await node.AnswersAsync("/health/ready");
        await client.AskAsync("{ me { id } }");
        Assert.Matches("traces reach .* again", Assert.Single((await node.StopAsync()).Complaints));
        Assert.Equal(["me", "POST /graphql"], collector.Spans.Select(span => span.Name));
        Assert.Equal("UNAUTHENTICATED", collector.Spans.Last().Tags["growr.refusal"]);
    }

    private static TraceTarget? Read(string variables)
    {
        var pairs = variables.Replace("~", "OTEL_EXPORTER_OTLP_").Split(' ').Select(one => one.Split('='));
        return TraceTarget.Read(name => pairs.SingleOrDefault(pair => pair[0] == name)?[1]);
    }
}
