using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;
using Growr.Node.Tenancy;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Endpoints;

/// <summary>
/// <c>/export/organization.zip</c>: the whole organization, for its admins. Operators may see neither its people nor
/// its loans, so they cannot have it. It is in the audit log before its first byte leaves.
/// </summary>
internal sealed class OrganizationDownload(Gate gate, OrganizationExporter exporter, ILogger<OrganizationDownload> log)
{
    public const string FileName = "organization.zip";

    private readonly FairQueue _turns = new(AtOnceMax, TimeProvider.System, isScarce: true, ceiling: AtOnceMax);

    public async Task HandleAsync(HttpContext http, Caller caller)
    {
        IDisposable? turn = null;
        try
        {
            await gate.HandleFileAsync(caller, Use, async _ => turn = await TakeTurnAsync(http, caller.Tenant));
            using var export = await exporter.BeginAsync(caller.Tenant);
            await SendAsync(http, export);
        }
        finally
        {
            turn?.Dispose();
        }
    }

    private async Task<IDisposable> TakeTurnAsync(HttpContext http, TenantId tenant)
    {
        if (http.Request.Query.Count > 0)
            throw new HttpProblem(StatusCodes.Status400BadRequest, Codes.Validation,
                $"{FileName} always contains everything. Leave out the parameters.");
        if (await _turns.EnterAsync(tenant, quota: 1, isEssential: false, http.RequestAborted) is { } turn)
            return turn;
        http.Response.Headers.RetryAfter = "60";
        throw new HttpProblem(StatusCodes.Status429TooManyRequests, Codes.RateLimited,
            "Another export is being written. Try again in a minute.");
    }

    private async Task SendAsync(HttpContext http, OrganizationExport export)
    {
        http.Response.ContentType = "application/zip";
        http.Response.Headers.ContentDisposition = $"attachment; filename=\"{FileName}\"";
        // Each file ends with a few bytes that are not written asynchronously.
        http.Features.GetRequiredFeature<IHttpBodyControlFeature>().AllowSynchronousIO = true;
        try
        {
            await export.WriteAsync(http.Response.Body, http.RequestAborted);
        }
        catch (Exception fault) when (!http.RequestAborted.IsCancellationRequested)
        {
            // The status has left: only a broken connection shows the client that the file is not whole.
            log.LogError(fault, "the export of request {RequestId} was cut short", http.TraceIdentifier);
            http.Abort();
        }
    }

    private static readonly FileUse Use = new("exportOrganization", Access.To(Act.ManageOrganization));
    private const int AtOnceMax = 4;
}
