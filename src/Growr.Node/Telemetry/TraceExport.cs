using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Growr.Node.Telemetry;

/// <summary>Sends spans to a collector in the background. While it is away they are dropped.</summary>
internal static class TraceExport
{
    /// <summary>Null unless the environment names a collector. Disposing sends what is left.</summary>
    /// <exception cref="UserError">A variable cannot be used.</exception>
    public static IDisposable? Start(string? member, ILogger log) =>
        TraceTarget.Read(Environment.GetEnvironmentVariable) is { } target ? Start(target, member, log) : null;

    private static IDisposable Start(TraceTarget target, string? member, ILogger log)
    {
        var release = typeof(TraceExport).Assembly.GetName().Version!.ToString(3);
        var resource = ResourceBuilder
            .CreateEmpty()
            .AddService("growr", serviceVersion: release, serviceInstanceId: member)
            .AddEnvironmentVariableDetector();
        var batch = new BatchExportActivityProcessorOptions();
        return Sdk.CreateTracerProviderBuilder()
            .SetResourceBuilder(resource)
            .AddSource(Tracing.Source.Name)
            .AddProcessor(
                new BatchActivityExportProcessor(
                    ExporterOf(target, log),
                    batch.MaxQueueSize,
                    batch.ScheduledDelayMilliseconds,
                    batch.ExporterTimeoutMilliseconds,
                    Math.Min(batch.MaxExportBatchSize, batch.MaxQueueSize)
                )
            )
            .Build();
    }

    private static Exporter ExporterOf(TraceTarget target, ILogger log)
    {
        var headers = TraceTarget.NameOf("HEADERS", Environment.GetEnvironmentVariable);
        var options = new OtlpExporterOptions
        {
            Endpoint = target.Endpoint,
            Protocol = target.IsGrpc ? OtlpExportProtocol.Grpc : OtlpExportProtocol.HttpProtobuf,
            Headers = headers is null ? null : Environment.GetEnvironmentVariable(headers),
        };
        try
        {
            return new Exporter(options, target.Endpoint.Authority, log);
        }
        catch (ArgumentException) when (headers is not null)
        {
            throw new UserError($"{headers} cannot be read. Write NAME=VALUE, with commas between.", UserError.Usage);
        }
    }

    /// <summary>Logs once when sending fails, and once when it works again. The library itself is silent.</summary>
    private sealed class Exporter(OtlpExporterOptions options, string place, ILogger log)
        : OtlpTraceExporter(options)
    {
        private ExportResult _last = ExportResult.Success;

        public override ExportResult Export(in Batch<Activity> activityBatch)
        {
            var result = base.Export(activityBatch);
            if (result == _last)
                return result;
            if (result == ExportResult.Success)
                log.LogInformation("traces reach {Place} again.", place);
            else
                log.LogWarning("traces cannot be sent to {Place} and are dropped. Check that the collector runs, and "
                    + "that OTEL_EXPORTER_OTLP_PROTOCOL fits its port.", place);
            return _last = result;
        }
    }
}
