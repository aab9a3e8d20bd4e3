using System.Net;
using Growr.Features.Nostr;
using Growr.Features.Nostr.Gifts;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>The Lightning addresses of projects. Any member answers the look-up; the home makes invoices.</summary>
internal sealed class GiftEndpoint(NostrSettings settings, GiftInvoices gifts) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes => !settings.IsOn ? [] :
    [
        Route(ProjectIdentities.LookUpPath, "{name}", async http => await gifts.OfferAsync(NameIn(http))),
        Route(ProjectIdentities.CallbackPath, "{tenant}/{name}", InvoiceAsync),
    ];

    private async Task<object> InvoiceAsync(HttpContext http)
    {
        var (query, from) = (http.Request.Query, http.Connection.RemoteIpAddress ?? IPAddress.None);
        var wish = new GiftWish(http.Value("tenant"), NameIn(http), query["amount"],
            $"{query["nostr"]}" is [_, ..] zap ? zap : null, $"{AddressLimit.NetworkOf(from)}");
        return new { pr = await gifts.InvoiceAsync(wish, http.RequestAborted), routes = Array.Empty<string>() };
    }

    private static string NameIn(HttpContext http) => http.Value("name").ToLowerInvariant();

    private static HttpRoute Route(string path, string rest, Func<HttpContext, Task<object>> answer) =>
        new($"{path}/{rest}", http => WriteAsync(http, answer)) { IsForEverySite = true, Name = path };

    private static async Task WriteAsync(HttpContext http, Func<HttpContext, Task<object>> answer)
    {
        if (!HttpMethods.IsGet(http.Request.Method)) throw HttpProblem.NothingHere;
        object body;
        try { body = await answer(http); }
        // With the status 200, because in LNURL only the body counts.
        catch (RefusedError refused) { body = new { status = "ERROR", reason = refused.Message }; }
        await http.Response.WriteAsJsonAsync(body, http.RequestAborted);
    }
}
