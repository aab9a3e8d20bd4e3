using System.Collections.Concurrent;
using Growr.Actors.Common;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Simulation;

/// <summary>Accepts every request, and counts each organization's orders to pay. Moves report the results.</summary>
internal sealed class MpesaStandIn : LocalServer
{
    private readonly ConcurrentQueue<string> _paths = [];

    public int PayoutsOf(TenantId tenant) => _paths.Count(path => path == $"/{tenant}/mpesa/b2c/v3/paymentrequest");

    protected override Task AnswerAsync(HttpContext http)
    {
        // The node tries its keys with an empty order.
        if (http.Request.ContentLength != "{}".Length)
            _paths.Enqueue(http.Request.Path);
        return http.Response.WriteAsync("""{"access_token": "token", "expires_in": "3599", "ResponseCode": "0"}""");
    }
}
