using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Yarp.ReverseProxy.Forwarder;

namespace Growr.Web.Http.Forwarding;

/// <summary>One request on its way to a home, and its answer on the way back.</summary>
/// <param name="waiting">Ends when the home begins to answer.</param>
internal sealed class Passage(Waiting waiting) : HttpTransformer
{
    /// <summary>Whether the home has said that the organization lives elsewhere.</summary>
    public bool IsMisdirected { get; private set; }

    public override async ValueTask TransformRequestAsync(
        HttpContext httpContext,
        HttpRequestMessage proxyRequest,
        string destinationPrefix,
        CancellationToken cancellationToken
    )
    {
        await base.TransformRequestAsync(httpContext, proxyRequest, destinationPrefix, cancellationToken);
        TakenIn.Write(httpContext, proxyRequest);
        // The body leaves when the home begins to read it. Until then the request can be sent again, to another home.
        var body = httpContext.Features.Get<IHttpRequestBodyDetectionFeature>();
        proxyRequest.Headers.ExpectContinue = body?.CanHaveBody == true ? true : null;
    }

    public override ValueTask<bool> TransformResponseAsync(
        HttpContext httpContext,
        HttpResponseMessage? proxyResponse,
        CancellationToken cancellationToken
    )
    {
        waiting.Dispose();
        IsMisdirected = proxyResponse?.StatusCode == HttpStatusCode.MisdirectedRequest;
        if (proxyResponse is null || IsMisdirected)
            return ValueTask.FromResult(false);
        // The home has set its own, the same ones among them.
        httpContext.Response.Headers.Clear();
        return base.TransformResponseAsync(httpContext, proxyResponse, cancellationToken);
    }
}
