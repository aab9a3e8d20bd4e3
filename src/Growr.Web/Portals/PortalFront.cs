using System.Text.Encodings.Web;
using System.Text.Unicode;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Newcomers;
using Growr.Features.Rails.Paying;
using Growr.Features.Tenancy;
using Growr.Web.Http;
using Growr.Web.Portals.Access;
using Growr.Web.Portals.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Web.Portals;

/// <summary>
/// Answers requests for pages. A page is a component with a <c>@page</c>; it asks the gate as the person who looks at
/// it. Forms post to their own page, and what they did is followed by a redirect.
/// </summary>
internal sealed class PortalFront(Gate gate, CallerReader callers, SessionEndpoint browsers) : IEndpoint
{
    private readonly FormTokens _tokens = new(gate.Get<AccountKeys>());

    /// <summary>Null on every real node.</summary>
    public ReadyAccounts? Demo { get; set; }

    public IEnumerable<HttpRoute> Routes => PortalFiles.Routes.Concat(
        PortalRoute.In(gate.Node.Features).Select(page => new HttpRoute(page.Template, http => HandleAsync(http, page))
        {
            When = (http, value) => IsForPages(http.Request.Method) && page.IsAt(http.Request.Path.Value ?? "", value),
            // An admin who also operates the node has the session of an organization, whose home may be elsewhere.
            Organization = _ => PortalRoute.IsForOperators(page.Template) ? MembershipRules.Node.Value : null,
            FindOrganization = page.IsPayLink ? OrganizationOfLinkAsync : null,
            IgnoresBearer = true,
            UnderOwnName = page.IsUnderOwnName ? OwnNameUse.Served : OwnNameUse.Redirected,
        }));

    /// <summary>Shows a browser what a program gets as JSON. It reads nothing, because the store may be the problem.
    /// </summary>
    public async Task ShowAsync(HttpContext http, HttpProblem problem)
    {
        var visit = new Visit(gate, browsers, http, Caller.Public, _tokens);
        // The addresses of programs are no pages, whatever else is wrong with the request.
        var isNoPage = problem.Status is >= StatusCodes.Status401Unauthorized and <= StatusCodes.Status406NotAcceptable;
        // The admin who has approved going back is led here, and nothing has failed unless a form was sent.
        var goesBack = problem.Code == Codes.OrgStopped && problem.Message == GoingBack.Busy.Message;
        if (!goesBack || HttpMethods.IsPost(http.Request.Method))
            visit.Refuse(new RefusedError(
                problem.Code, isNoPage ? visit.Words["There is no such page."] : problem.Message));
        visit.Status = isNoPage ? StatusCodes.Status404NotFound : problem.Status;
        http.Response.Headers.ContentSecurityPolicy = Policy;
        http.Response.Headers.Remove("Content-Disposition");
        var traceId = problem.Code == Codes.Internal ? http.TraceIdentifier : null;
        await WriteAsync(http, visit, goesBack
            ? await RenderAsync(visit, typeof(GoesBack), [])
            : await RenderAsync(visit, typeof(Trouble), new() { [nameof(Trouble.TraceId)] = traceId }));
    }

    private async Task<TenantId?> OrganizationOfLinkAsync(HttpContext http) =>
        await gate.Get<PayLinks>().FindAsync(http.Value(nameof(PayLinkPage.Code))) is { } link
            ? new(link.TenantId)
            : null;

    private static bool IsForPages(string method) =>
        HttpMethods.IsGet(method) || HttpMethods.IsHead(method) || HttpMethods.IsPost(method);

    private async Task HandleAsync(HttpContext http, PortalRoute route)
    {
        var caller = route.IsPayLink ? Caller.Public : await callers.ReadCookieAsync(http);
        if (!route.IsPayLink && SessionEndpoint.HasSignedOut(http.Request))
        {
            await FinishSigningOutAsync(http, caller);
            return;
        }
        if (!caller.IsSignedIn && (!route.IsOpen || (route.Template == "/" && SessionEndpoint.TakeHint(http))))
        {
            browsers.SendToRenewal(http);
            return;
        }
        if (Demo?.StopCalendarAsync is { } stopCalendarAsync && HttpMethods.IsPost(http.Request.Method))
            await stopCalendarAsync();
        var visit = new Visit(gate, browsers, http, caller, _tokens) { Demo = Demo };
        using var turn = new HeldTurn();
        var html = await RenderAsync(visit, route, http, turn);
        if (visit.File is not { IsMadeWhileSent: true })
            turn.Dispose();
        http.Response.Headers.ContentSecurityPolicy = route.Page == typeof(WalletPage) ? WalletPolicy : Policy;
        if (visit.GoesTo is { } next)
            (http.Response.StatusCode, http.Response.Headers.Location) = (StatusCodes.Status303SeeOther, next);
        else if (visit.File is { } file)
            await file.WriteAsync(http);
        else
            await WriteAsync(http, visit, html);
    }

    /// <summary>A session whose access token has expired is renewed first, because only its owner can end it.</summary>
    private async Task FinishSigningOutAsync(HttpContext http, Caller caller)
    {
        if (!caller.IsSignedIn)
        {
            browsers.SendToRenewal(http);
            return;
        }
        await gate.DoAsync(gate.Placed(caller), Ids.NewRandom(), new Logout(), http.RequestAborted);
        browsers.ForgetBoth(http);
        http.Response.StatusCode = StatusCodes.Status303SeeOther;
        http.Response.Headers.Location = $"{browsers.Root}sign-in";
    }

    private static async Task WriteAsync(HttpContext http, Visit visit, string body)
    {
        var page = await RenderAsync(visit, typeof(Shell), new() { [nameof(Shell.Body)] = body });
        http.Response.StatusCode = visit.Status;
        http.Response.ContentType = "text/html; charset=utf-8";
        await http.Response.WriteAsync(page, http.RequestAborted);
    }

    private async Task<string> RenderAsync(Visit visit, PortalRoute route, HttpContext http, HeldTurn turn)
    {
        var values = route.Values.ToDictionary(name => name, name => (object?)http.Value(name));
        try
        {
            // A slow sender must hold no turn of the organization.
            if (HttpMethods.IsPost(http.Request.Method))
                await ReadFormAsync(visit, route);
            turn.Taken = await gate.Node.Tenancy.Quotas.AdmitAsync(visit.Caller, route.IsEssential, visit.Stop);
            await visit.BeginAsync();
            if (visit.Me is null && !route.IsPayLink
                && (HostNameFront.OwnerOf(http) ?? gate.Get<Market>().OnlyLender()) is { } lender)
                visit.OnlyLender = ShownLender.Of(lender);
            if (visit.Caller.IsLimited && !route.IsOpen && route.Page != typeof(SecondFactor)
                && route.Page != typeof(SignOut))
                visit.GoTo("me/authenticator");
            return visit.GoesTo is null ? await RenderAsync(visit, route.Page, values) : "";
        }
        catch (Exception fault) when (visit.RefusalOf(fault) is { } refusal)
        {
            if (DepartureOf(refusal, visit, route, values) is { } departure)
            {
                visit.Status = StatusCodes.Status410Gone;
                return await RenderAsync(visit, typeof(Departed), new() { [nameof(Departed.Departure)] = departure });
            }
            var tenant = visit.Caller.Tenant;
            var goesBack = gate.Node.Guard.IsGoingBack(tenant) && !gate.Node.Guard.HasGivenUp(tenant);
            if (!goesBack || HttpMethods.IsPost(http.Request.Method))
                visit.Refuse(fault);
            visit.Status = HttpProblem.Of(refusal).Status;
            return await RenderAsync(visit, goesBack ? typeof(GoesBack) : typeof(Trouble), []);
        }
    }

    /// <summary>After a file that is too large, its page is shown again, so that another can be chosen.</summary>
    private static async Task ReadFormAsync(Visit visit, PortalRoute route)
    {
        var fileBytesMax = route.FileBytesMax(visit);
        if (await visit.ReadFormAsync(fileBytesMax, route.PdfBytesMax))
            return;
        var refused = route.TooLarge(fileBytesMax, visit.Words);
        visit.Refuse(fileBytesMax is null ? throw refused : refused);
    }

    private Departure? DepartureOf(
        Refusal refusal, Visit visit, PortalRoute route, Dictionary<string, object?> values) =>
        refusal.Code == Codes.NotFound && route.IsForOutsiders
            ? Departure.OfMissing(
                gate.Node, (string?)values.GetValueOrDefault("Id"), (string?)values.GetValueOrDefault("Key"))
            : Departure.Of(refusal, visit.Caller.Tenant, gate.Node.Organizations);

    private static async Task<string> RenderAsync(Visit visit, Type component, Dictionary<string, object?> values)
    {
        await using var renderer = new HtmlRenderer(new Services(visit), NullLoggerFactory.Instance);
        return await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync(component, ParameterView.FromDictionary(values))).ToHtmlString());
    }

    // The wallet answers other lenders itself, so that its own does not learn where a borrower applies.
    private string WalletPolicy => Policy.Replace("connect-src 'self'",
        "connect-src 'self' https:" + (gate.Node.Settings.AsksLoopback ? " http://localhost:* http://127.0.0.1:*" : ""),
        StringComparison.Ordinal);

    private const string Policy = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; "
        + "connect-src 'self'; worker-src 'self'; form-action 'self'; base-uri 'self'; frame-ancestors 'none'";

    /// <summary>A request's turn in its organization's quota. It ends once, however often it is disposed.</summary>
    private sealed class HeldTurn : IDisposable
    {
        public IDisposable? Taken { private get; set; }

        public void Dispose()
        {
            Taken?.Dispose();
            Taken = null;
        }
    }

    private sealed class Services(Visit visit) : IServiceProvider
    {
        // Otherwise every letter with an accent takes six bytes.
        private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

        public object? GetService(Type serviceType) =>
            serviceType == typeof(Visit) ? visit : serviceType == typeof(HtmlEncoder) ? Encoder : null;
    }
}
