using System.Collections.Concurrent;
using System.Net;
using Google.Protobuf;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Node.Telemetry;

/// <summary>A span as it arrived. <paramref name="Tags"/> are its own, with texts as their values.</summary>
internal sealed record SeenSpan(
    string Trace,
    string Id,
    string Parent,
    string Name,
    string Member,
    Dictionary<string, string> Tags
);

/// <summary>Takes traces by OTLP on a free port of loopback. Field numbers: opentelemetry-proto, trace/v1.</summary>
internal sealed class Collector : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly bool _isGrpc;

    public Collector(bool isGrpc = false)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        var protocol = isGrpc ? HttpProtocols.Http2 : HttpProtocols.Http1;
        builder.WebHost.UseKestrelCore();
        builder.WebHost.ConfigureKestrel(server => server.Listen(IPAddress.Loopback, 0, at => at.Protocols = protocol));
        (_app, _isGrpc) = (builder.Build(), isGrpc);
        _app.Run(TakeAsync);
    }

    public ConcurrentQueue<SeenSpan> Spans { get; } = [];

    /// <summary>Every byte that arrived, as text.</summary>
    public ConcurrentQueue<string> Bodies { get; } = [];

    public bool IsAway { get; set; }

    /// <returns>The variables of a node that sends to it.</returns>
    public async Task<Dictionary<string, string>> StartAsync()
    {
        await _app.StartAsync();
        return new()
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = _app.Urls.Single(),
            ["OTEL_EXPORTER_OTLP_PROTOCOL"] = _isGrpc ? "grpc" : "",
            ["OTEL_EXPORTER_OTLP_TRACES_HEADERS"] = "api-key=goats",
            ["OTEL_BSP_SCHEDULE_DELAY"] = "100",
        };
    }

    /// <summary>A span and all above it, from the top.</summary>
    public IReadOnlyList<SeenSpan> PathTo(SeenSpan span) =>
        span.Parent == ""
            ? [span]
            : [.. PathTo(Assert.Single(Spans, one => one.Id == span.Parent && one.Trace == span.Trace)), span];

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task TakeAsync(HttpContext http)
    {
        var path = _isGrpc ? "/opentelemetry.proto.collector.trace.v1.TraceService/Export" : "/v1/traces";
        if (IsAway || http.Request.Path != path || http.Request.Headers["api-key"] != "goats")
        {
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }
        var body = await ByteString.FromStreamAsync(http.Request.Body);
        Bodies.Enqueue(body.ToStringUtf8());
        Read(ByteString.CopyFrom(body.Span[(_isGrpc ? GrpcHeadBytes : 0)..]));
        if (!_isGrpc)
            return;
        http.Response.ContentType = "application/grpc";
        await http.Response.Body.WriteAsync(new byte[GrpcHeadBytes]);
        http.Response.AppendTrailer("grpc-status", "0");
    }

    private void Read(ByteString request)
    {
        foreach (var process in Fields(request, 1))
        {
            var member = Tags(Field(process, 1), 1)["service.instance.id"];
            foreach (var span in Fields(process, 2).SelectMany(scope => Fields(scope, 2)))
                Spans.Enqueue(new(Hex(span, 1), Hex(span, 2), Hex(span, 4), Text(span, 5), member, Tags(span, 9)));
        }
    }

    private static Dictionary<string, string> Tags(ByteString message, int number) =>
        Fields(message, number).ToDictionary(pair => Text(pair, 1), pair => Text(Field(pair, 2), 1));

    private static string Hex(ByteString message, int number) => Convert.ToHexStringLower(Field(message, number).Span);

    private static string Text(ByteString message, int number) => Field(message, number).ToStringUtf8();

    private static ByteString Field(ByteString message, int number) =>
        Fields(message, number).SingleOrDefault(ByteString.Empty);

    private static IEnumerable<ByteString> Fields(ByteString message, int number)
    {
        using var input = message.CreateCodedInput();
        while (input.ReadTag() is > 0 and var tag)
            if (WireFormat.GetTagFieldNumber(tag) == number)
                yield return input.ReadBytes();
            else
                input.SkipLastField();
    }

    private const int GrpcHeadBytes = 5;
}
