using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Tells the person who starts a node where its pages are, or how to turn them on.</summary>
internal static class PagesHint
{
    /// <summary>Prefers the public URL, because a container listens at an address that no browser reaches.</summary>
    public static string Of(Uri? listening, string publicUrl, bool needsSetup)
    {
        if (listening is null) return NoPages;
        var pages = publicUrl != NodeSettings.PublicUrlDefault ? publicUrl
            : listening.Host is "0.0.0.0" or "[::]" ? $"{listening.Scheme}://localhost:{listening.Port}"
            : listening.AbsoluteUri;
        return $"Open {pages.TrimEnd('/')}/{(needsSetup ? "setup" : "")} in a browser.";
    }

    private const string NoPages =
        "This node has no pages and no API. To turn them on, add --http 127.0.0.1:8080. In a container, set "
        + "GROWR_HTTP=0.0.0.0:8080, GROWR_HTTP_PROXY to the address of your TLS proxy, and GROWR_PUBLIC_URL to the "
        + "address that people open.";
}
