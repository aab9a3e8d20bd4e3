using System.Text.Json.Nodes;
using GraphQL.Execution;
using Growr.Features.Core.Wording;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Telemetry;
using Growr.Web.Api;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Host.Tests.Run;

public sealed class JsonLogTests(ToldFolder told)
{
    [Fact]
    public void A_fault_of_a_request_has_time_level_member_and_trace_id()
    {
        using var text = new StringWriter();
        var log = new NodeLog(text, new FakeTimeProvider()) { IsJson = true, Member = "node-1" };
        ApiError.Of([new UnhandledError("failed", new InvalidOperationException())], "t-1",
            Translation.English, log);
        Assert.StartsWith(
            """{"time":"2000-01-01T00:00:00Z","level":"error","member":"node-1","traceId":"t-1","message":"request""",
            text.ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Each_message_is_one_line_whatever_it_contains_and_whoever_writes_meanwhile()
    {
        await using var text = new StringWriter();
        var log = new NodeLog(text) { IsJson = true };
        var messages = Enumerable.Range(100, 900).Select(number => $"{number} \"a\"\nb").ToList();
        await Task.WhenAll(messages.Select(message => Task.Run(() => log.LogInformation("{Text}", message))));
        Assert.Equal(messages, $"{text}".TrimEnd().Split('\n').Select(line => Read(line).Message).Order());
    }

    [Theory]
    [InlineData("--bogus", "Unknown option")]
    [InlineData("--listen=nowhere", "not an address")]
    public async Task Why_a_node_cannot_start_is_in_the_log(string option, string said)
    {
        var end = await InProcess.RunAsync("run", "--log-format", "json", option);
        var (level, message) = Read(Assert.Single(end.Errors));
        Assert.Equal((UserError.Usage, "error"), (end.ExitCode, level));
        Assert.Contains(said, message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_format_is_refused() =>
        (await InProcess.RunAsync("run", "--log-format=xml", "--listen=no")).Fails("text or json", UserError.Usage);

    [Fact, Slow]
    public async Task Everything_that_a_node_prints_is_in_the_log()
    {
        using var folder = told.Copy();
        string[] run = ["run", "--data", folder.Path, "--listen", "127.0.0.1:0"];
        await using var growr = GrowrProcess.StartWith("GROWR_LOG_FORMAT", "json", run);
        await growr.SaysAsync("\"message\":\"Node on");
        await growr.SignalAsync("TERM");
        var end = await growr.EndAsync();
        Assert.Empty(end.Output);
        var lines = end.Errors.Select(Read).ToList();
        Assert.Contains(("info", "Stopping."), lines);
        Assert.Contains(lines, line => line.Message.Contains($"key {told.Key("loans", isPublic: true)}"));
    }

    private static (string Level, string Message) Read(string line)
    {
        var entry = JsonNode.Parse(line)!;
        return ((string)entry["level"]!, (string)entry["message"]!);
    }
}
