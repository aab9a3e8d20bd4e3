using System.IO.Compression;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>Sends pages and their files with gzip, which every phone's browser reads.</summary>
internal static class Compressed
{
    public static byte[] Pack(byte[] content)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Optimal))
            gzip.Write(content);
        return packed.ToArray();
    }

    public static async Task WriteAsync(HttpContext http, string mediaType, byte[] content, byte[]? packed = null)
    {
        http.Response.Headers.Vary = "Accept-Encoding";
        if (http.Request.GetTypedHeaders().AcceptEncoding.Any(one => one.Value == "gzip" && one.Quality is not 0))
            (http.Response.Headers.ContentEncoding, content) = ("gzip", packed ?? Pack(content));
        (http.Response.ContentType, http.Response.ContentLength) = (mediaType, content.Length);
        await http.Response.Body.WriteAsync(content, http.RequestAborted);
    }
}
