using Growr.Node.Running;

namespace Growr.Node.Telemetry;

/// <summary>
/// Where traces go, by the standard variables of OpenTelemetry. They are checked here because the library ignores a
/// value that it cannot read, and then sends to localhost.
/// </summary>
/// <param name="Endpoint">The whole address.</param>
/// <param name="IsGrpc">Otherwise Protobuf over HTTP.</param>
internal sealed record TraceTarget(Uri Endpoint, bool IsGrpc)
{
    /// <summary>Null when traces are off.</summary>
    /// <exception cref="UserError">A variable cannot be used.</exception>
    public static TraceTarget? Read(Func<string, string?> variable)
    {
        if (Is("OTEL_SDK_DISABLED", "true") || Is("OTEL_TRACES_EXPORTER", "none"))
            return null;
        if (NameOf("ENDPOINT", variable) is not { } place)
            return null;
        // Not repeated in the message: it can contain a password.
        if (!Uri.TryCreate(variable(place), UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
            throw new UserError($"{place} is not a URL. Write one such as http://127.0.0.1:4318.", UserError.Usage);
        var protocol = NameOf("PROTOCOL", variable);
        if (protocol is not null && Is(protocol, "grpc"))
            return new(url, IsGrpc: true);
        if (protocol is not null && !Is(protocol, "http/protobuf"))
            throw new UserError($"{protocol} must be http/protobuf or grpc.", UserError.Usage);
        if (!place.StartsWith(OfTraces, StringComparison.Ordinal))
            url = new UriBuilder(url) { Path = $"{url.AbsolutePath.TrimEnd('/')}/v1/traces" }.Uri;
        return new(url, IsGrpc: false);

        bool Is(string name, string value) => value.Equals(variable(name), StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>The variable that has a setting: the one for traces, or else the one for all signals.</summary>
    public static string? NameOf(string setting, Func<string, string?> variable) =>
        Array.Find([OfTraces + setting, OfAll + setting], name => variable(name) is { Length: > 0 });

    private const string OfAll = "OTEL_EXPORTER_OTLP_";
    private const string OfTraces = "OTEL_EXPORTER_OTLP_TRACES_";
}
