using System.Net;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Asks for pages as a browser does, but leaves redirects and the order of requests to the test.</summary>
internal sealed partial class PageClient(Uri node)
{
    private static readonly HttpClient Http =
        new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });

    public Dictionary<string, string> Cookies { get; init; } = [];

    public Uri Node => node;

    /// <summary>Without it, what is not a page is refused as for a program.</summary>
    public string? Accept { get; set; }

    /// <summary>The name under which the node is asked; by default its address.</summary>
    public string? HostName { get; init; }

    public static PageClient Of(ApiClient person) => new(person.Endpoint)
    {
        Cookies = person.TokenOrNull is null
            ? []
            : new() { ["__Host-growr"] = person.Token, ["__Secure-growr-refresh"] = person.Refresh },
    };

    /// <summary>With a new session, as after registering.</summary>
    public static async Task<PageClient> OfAsync(ApiServer server, ActorId person)
    {
        var session = (await server.Gate.Get<Logins>().BeginAsync(person, Proof.Registration, Attempt.New())).Shown();
        return Of(new(server.Endpoint, session.AccessToken, session.RefreshToken));
    }

    public Task<Shown> GetAsync(string place) => SendAsync(place, null);

    /// <summary>Loads a page, and fills in one of its forms.</summary>
    /// <param name="place">The page.</param>
    /// <param name="name">Of the form; with a colon at its end, the first of its kind.</param>
    /// <param name="fields">As "name=value".</param>
    public async Task<Dictionary<string, string>> FillAsync(string place, string name, params string[] fields) =>
        (await GetAsync(place)).Form(name, fields);

    public Task<Shown> PostAsync(string place, Dictionary<string, string> form) =>
        SendAsync(place, new FormUrlEncodedContent(form));

    public async Task<Shown> PostAsync(string place, string name, params string[] fields) =>
        await PostAsync(place, await FillAsync(place, name, fields));

    /// <summary>Sends a form that must be taken, and loads the page that it leads to.</summary>
    public async Task<Shown> DoAsync(string place, string name, params string[] fields)
    {
        var sent = await PostAsync(place, name, fields);
        Assert.True(sent.Status == 303, $"{sent.Status} {sent.Text}");
        return await GetAsync(sent.Location!);
    }

    public Task<Shown> UploadAsync(string place, string name, string file, params string[] fields) =>
        UploadAsync(place, name, new StringContent(file), fields);

    public async Task<Shown> UploadAsync(string place, string name, HttpContent file, params string[] fields)
    {
        var parts = new MultipartFormDataContent { { file, "file", "file.csv" } };
        foreach (var (field, value) in (await FillAsync(place, name, fields)).Where(one => one.Key != "file"))
            parts.Add(new StringContent(value), field);
        return await SendAsync(place, parts);
    }

    public async Task<Shown> SendAsync(string place, HttpContent? body)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get
            : HttpMethod.Post, new Uri(node, $"/{place.TrimStart('/')}"));
        lock (Cookies)
            request.Headers.Add("Cookie",
                string.Join("; ", Cookies.Select(one => $"{one.Key}={one.Value}").Append("a=b")));
        request.Headers.Host = HostName;
        if (Accept is not null)
            request.Headers.Add("Accept", Accept);
        (request.Content, request.Headers.ExpectContinue) = (body, body?.Headers.ContentLength > 1_000_000);
        using var answer = await Http.SendAsync(request);
        lock (Cookies)
            foreach (var cookie in answer.Headers.TryGetValues("Set-Cookie", out var set) ? set : [])
                Cookies[cookie.Split('=')[0]] = cookie.Split(';')[0].Split('=', 2)[1];
        return new((int)answer.StatusCode, answer.Headers.Location?.OriginalString,
            await answer.Content.ReadAsStringAsync());
    }

    internal sealed record Shown(int Status, string? Location, string Html)
    {
        public string Text => WebUtility.HtmlDecode(Tag().Replace(Html, "")).Replace('\u00a0', ' ');

        /// <summary>The one-time code that the page shows.</summary>
        public string Code => Assert.Single(ShownCode().Matches(Html)).Groups[1].Value;

        public Dictionary<string, string> Form(string name, params string[] fields)
        {
            var start = Html.IndexOf($"data-name=\"{name}{(name.EndsWith(':') ? "" : "\"")}", StringComparison.Ordinal);
            Assert.True(start >= 0, $"There is no form {name} in {Status} {Text}");
            var form = Hidden().Matches(Html[start..Html.IndexOf("</form>", start, StringComparison.Ordinal)])
                .ToDictionary(input => input.Groups[1].Value, input => WebUtility.HtmlDecode(input.Groups[2].Value));
            foreach (var field in fields.Select(one => one.Split('=', 2)))
                form[field[0]] = field[1];
            return form;
        }

        public void Says(string text) =>
            Assert.True(Text.Contains(text, StringComparison.Ordinal), $"No \"{text}\" in {Status} {Text}");
    }

    [GeneratedRegex(" data-code[^>]*>([^<]+)<")]
    private static partial Regex ShownCode();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tag();

    [GeneratedRegex("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"")]
    private static partial Regex Hidden();
}
