using System.Collections.Frozen;
using System.Reflection;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Growr.Web.Api.GraphiQL;

/// <summary>
/// A page to try the API with, in a browser that opens /graphql: GraphiQL out of the program itself. It loads nothing from elsewhere, is told to load nothing
/// from elsewhere, and can do what whoever uses it can. Assets/NOTICE.md says what is in it.
/// </summary>
internal sealed class GraphiQLPage(HttpSettings offered) : IEndpoint
{
    public const string Folder = "/graphiql/";

    private static readonly FrozenDictionary<string, string> MediaTypes = new Dictionary<string, string> { [".html"] = "text/html", [".css"] = "text/css", [".js"] = "text/javascript" }.ToFrozenDictionary();

    /// <summary>Nothing written into a page by anybody runs; the fonts are in the styles.</summary>
    private const string Policy = "default-src 'none'; script-src 'self'; style-src 'self'; font-src data:; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    public IEnumerable<HttpRoute> Routes => !offered.HasPage ? [] :
        from file in Read()
        from route in RoutesOf(file.Key, http => ServeAsync(http, file.Key, file.Value))
        select route with { AnsweredBy = AnsweredBy.Gateway, IsPreferred = true };

    private static IEnumerable<HttpRoute> RoutesOf(string name, RequestDelegate serve)
    {
        yield return new(Folder + name, serve) { When = (http, _) => HttpMethods.IsGet(http.Request.Method) };
        if (name == "page.html")
            yield return new(GraphQLEndpoint.Path, serve)
            {
                When = (http, _) => HttpMethods.IsGet(http.Request.Method) && IsBrowsers(http.Request),
                Name = GraphQLEndpoint.Path,
            };
    }

    private static async Task ServeAsync(HttpContext http, string name, byte[] content)
    {
        http.Response.ContentType = $"{MediaTypes[Path.GetExtension(name)]}; charset=utf-8";
        http.Response.Headers.ContentSecurityPolicy = Policy;
        http.Response.ContentLength = content.Length;
        await http.Response.Body.WriteAsync(content, http.RequestAborted);
    }

    /// <summary>Programs say that they take anything, too; only browsers name the page.</summary>
    private static bool IsBrowsers(HttpRequest request) =>
        MediaTypeHeaderValue.TryParseList(request.Headers.Accept, out var accepted) && accepted.Any(one => one.MediaType == "text/html" && one.Quality is not 0);

    private static IEnumerable<KeyValuePair<string, byte[]>> Read()
    {
        var program = Assembly.GetExecutingAssembly();
        foreach (var name in program.GetManifestResourceNames().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal) && MediaTypes.ContainsKey(Path.GetExtension(name))))
        {
            using var file = program.GetManifestResourceStream(name)!;
            var content = new byte[file.Length];
            file.ReadExactly(content);
            yield return KeyValuePair.Create(name[Prefix.Length..], content);
        }
    }

    private const string Prefix = "graphiql/";
}
