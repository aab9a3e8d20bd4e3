using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.UseCases;
using Growr.Host.UseCases.Loans;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Growr.Host.Api.Tenancy;

/// <summary>
/// <c>/export/organization.zip</c>: the whole organization, for its admins. Operators may see neither its people nor
/// its loans, so they cannot have it. It is in the audit log before its first byte leaves.
/// </summary>
internal sealed class OrganizationDownload(LendingDesk desk)
{
    public const string FileName = "organization.zip";

    private readonly HashSet<TenantId> _running = [];

    public async Task HandleAsync(HttpContext http, Caller caller)
    {
        await RequireAdminAsync(caller);
        if (http.Request.Query.Count > 0)
            throw new HttpProblem(StatusCodes.Status400BadRequest, Codes.Validation,
                $"{FileName} always contains everything. Leave out the parameters.");
        lock (_running)
            if (_running.Count == AtOnceMax || !_running.Add(caller.Tenant))
            {
                http.Response.Headers.RetryAfter = "60";
                throw new HttpProblem(StatusCodes.Status429TooManyRequests, Codes.RateLimited,
                    "Another export is being written. Try again in a minute.");
            }
        try
        {
            await desk.Accounts.Audit.AppendAsync(caller.Tenant, caller.User, Action, null, AuditLog.Done);
            await SendAsync(http, await OrganizationExport.BeginAsync(desk, caller.Tenant));
        }
        finally
        {
            lock (_running)
                _running.Remove(caller.Tenant);
        }
    }

    private async Task RequireAdminAsync(Caller caller)
    {
        try
        {
            Gate.ScopeOf(caller, Access.To(Act.ManageOrganization));
        }
        catch (RefusedError refused)
        {
            if (caller.Session is not null)
                await desk.Accounts.Audit.RefuseAsync(caller.Tenant, caller.User, Action, refused.Refusal.Code);
            throw HttpProblem.Of(refused.Refusal);
        }
    }

    private static async Task SendAsync(HttpContext http, OrganizationExport export)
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
            await Console.Error.WriteLineAsync(
                $"growr: the export of request {http.TraceIdentifier} was cut short: {fault.GetType().Name}");
            http.Abort();
        }
    }

    private const string Action = "exportOrganization";
    private const int AtOnceMax = 4;
}
