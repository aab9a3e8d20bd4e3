using Growr.Host.Node;
using Growr.Host.Telemetry;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api;

/// <summary>
/// Tells whoever runs the node whether it must be restarted (live) and whether it can take requests (ready). A database
/// that is away makes it unready and not dead: a restart would not bring the database back.
/// </summary>
internal sealed class HealthEndpoint(Readiness readiness, TextWriter log)
{
    private string? _told;

    public async Task<bool> TryHandleAsync(HttpContext http)
    {
        if (http.Request.Path == "/health/live")
            await http.Response.WriteAsync("alive\n");
        else if (http.Request.Path == "/health/ready")
            await TellReadyAsync(http);
        else
            return false;
        return true;
    }

    private async Task TellReadyAsync(HttpContext http)
    {
        var silent = await readiness.FindSilentAsync();
        var state = silent is null ? "ready" : $"not ready: no answer from {silent}";
        // Those who ask look at the status only, so the log says why, once.
        if (Interlocked.Exchange(ref _told, silent) != silent)
            (silent is null ? LogLine.Info($"{state}.") : LogLine.Warning($"{state}.")).WriteTo(log);
        if (silent is not null)
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        await http.Response.WriteAsync($"{state}\n");
    }
}
