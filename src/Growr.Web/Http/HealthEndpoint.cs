using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Http;

/// <summary>
/// Tells whoever runs the node whether it must be restarted (live) and whether it can take requests (ready). A database
/// that is away makes it unready and not dead: a restart would not bring the database back.
/// </summary>
internal sealed class HealthEndpoint(Readiness readiness, ILogger<HealthEndpoint> log) : IEndpoint
{
    private string? _told;

    // A flood must not look like a node that has to be restarted, so the first two are not counted.
    public IEnumerable<HttpRoute> Routes =>
    [
        OfAnyMember("/health/live", http => http.Response.WriteAsync("alive\n")) with { IsCounted = HttpRoute.Never },
        OfAnyMember("/health/ready", TellReadyAsync) with { IsCounted = HttpRoute.Never },
        OfAnyMember("/health", http => http.Response.WriteAsync("ok\n")),
    ];

    private static HttpRoute OfAnyMember(string path, RequestDelegate answer) =>
        new(path, answer) { AnsweredBy = AnsweredBy.AnyMember, UnderOwnName = OwnNameUse.Unchanged };

    private async Task TellReadyAsync(HttpContext http)
    {
        var silent = await readiness.FindSilentAsync();
        var state = silent is null ? "ready" : $"not ready: no answer from {silent}";
        // Those who ask look at the status only, so the log says why, once.
        if (Interlocked.Exchange(ref _told, silent) != silent)
            log.Log(silent is null ? LogLevel.Information : LogLevel.Warning, "{State}.", state);
        if (silent is not null)
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        await http.Response.WriteAsync($"{state}\n");
    }
}
