using System.Text;
using System.Text.Encodings.Web;
using System.Text.Unicode;
using Growr.Host.Api;
using Growr.Host.Api.Tenancy;
using Growr.Host.Portals.Access;
using Growr.Host.UseCases;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Portals;

/// <summary>
/// Answers requests for pages. A page is a component with a <c>@page</c>; it asks the gate as the person who looks at
/// it. Forms post to their own page, and what they did is followed by a redirect.
/// </summary>
internal sealed class PortalFront(Gate gate, CallerReader callers, BrowserDoor browsers)
{
    private readonly FormTokens _tokens = new(gate.Desks.Accounts.Keys);

    /// <summary>Null on every real node.</summary>
    public ReadyAccounts? Demo { get; set; }

    /// <returns>False for a request that is not for a page.</returns>
    public async Task<bool> TryHandleAsync(HttpContext http)
    {
        var (method, isPost) = (http.Request.Method, HttpMethods.IsPost(http.Request.Method));
        if (!(isPost || HttpMethods.IsGet(method) || HttpMethods.IsHead(method))
            || PortalRoutes.Find(http.Request.Path) is not { } route)
            return false;
        var caller = await callers.ReadCookieAsync(http);
        if (!caller.IsSignedIn && !route.IsOpen)
        {
            browsers.SendToRenewal(http);
            return true;
        }
        var visit = new Visit(gate, browsers, http, caller, _tokens) { Demo = Demo };
        var html = await RenderAsync(visit, route, isPost);
        http.Response.Headers.ContentSecurityPolicy = Policy;
        if (visit.GoesTo is { } next)
            (http.Response.StatusCode, http.Response.Headers.Location) = (StatusCodes.Status303SeeOther, next);
        else if (visit.File is { } file)
            await file.WriteAsync(http);
        else
        {
            var page = await RenderAsync(visit, typeof(Shell), new() { [nameof(Shell.Body)] = html });
            http.Response.StatusCode = visit.Status;
            await Compressed.WriteAsync(http, "text/html; charset=utf-8", Encoding.UTF8.GetBytes(page));
        }
        return true;
    }

    private async Task<string> RenderAsync(Visit visit, PortalRoute route, bool isPost)
    {
        try
        {
            using var turn = await gate.Desks.Node.Tenancy.Quotas.AdmitAsync(visit.Caller, route.IsEssential,
                visit.Stop);
            await visit.BeginAsync(isPost, route.TakesFile && Places.IsOffice(visit));
            if (visit.Caller.IsLimited && !route.IsOpen && route.Page != typeof(SecondFactor)
                && route.Page != typeof(SignOut))
                visit.GoTo("me/authenticator");
            return visit.GoesTo is null ? await RenderAsync(visit, route.Page, route.Values) : "";
        }
        catch (Exception fault) when (visit.RefusalOf(fault) is { } refusal)
        {
            visit.Refuse(fault);
            visit.Status = HttpProblem.Of(refusal).Status;
            return await RenderAsync(visit, typeof(Trouble), []);
        }
    }

    private static async Task<string> RenderAsync(Visit visit, Type component, Dictionary<string, object?> values)
    {
        await using var renderer = new HtmlRenderer(new Services(visit), NullLoggerFactory.Instance);
        return await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync(component, ParameterView.FromDictionary(values))).ToHtmlString());
    }

    private const string Policy = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; "
        + "connect-src 'self'; worker-src 'self'; form-action 'self'; base-uri 'self'; frame-ancestors 'none'";

    private sealed class Services(Visit visit) : IServiceProvider
    {
        // Otherwise every letter with an accent takes six bytes.
        private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

        public object? GetService(Type serviceType) =>
            serviceType == typeof(Visit) ? visit : serviceType == typeof(HtmlEncoder) ? Encoder : null;
    }
}
