using System.Net;
using Growr.Actors.Identity.OpenId;

namespace Growr.Features.OpenId;

/// <summary>An error as wallets expect it: a JSON object with error and error_description (RFC 6749, 5.2).</summary>
internal sealed class OAuthProblem(HttpStatusCode status, OAuthFault fault) : Exception(fault.Description)
{
    public HttpStatusCode Status => status;

    public OAuthFault Fault => fault;

    public static OAuthProblem BadRequest(OAuthFault fault) => new(HttpStatusCode.BadRequest, fault);

    public static OAuthProblem NotFound(string description) =>
        new(HttpStatusCode.NotFound, OAuthFault.InvalidRequest(description));
}
