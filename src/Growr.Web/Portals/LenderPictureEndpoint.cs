using Growr.Features.Newcomers;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>Serves the logos and photos of this node's lenders to everybody.</summary>
internal sealed class LenderPictureEndpoint(LenderPictures pictures) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes =>
    [
        new("/lenders/{lender}/pictures/{hash}", ServeAsync)
        {
            When = (http, value) =>
                HttpMethods.IsGet(http.Request.Method) && Ids.IsValid(value("lender")) && Ids.IsValid(value("hash")),
            AnsweredBy = AnsweredBy.Gateway,
            UnderOwnName = OwnNameUse.Unchanged,
        },
    ];

    private async Task ServeAsync(HttpContext http)
    {
        var picture = await pictures.ReadAsync(new(http.Value("lender")), http.Value("hash"))
            ?? throw HttpProblem.NothingHere;
        // A picture that the operator has removed must soon leave the caches too.
        http.Response.Headers.CacheControl = "public, max-age=3600";
        http.Response.Headers.ContentSecurityPolicy = "sandbox; default-src 'none'; frame-ancestors 'none'";
        http.Response.ContentType = picture.MediaType;
        http.Response.ContentLength = picture.Bytes.Length;
        await http.Response.Body.WriteAsync(picture.Bytes, http.RequestAborted);
    }
}
