using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Ussd.Gateways;

/// <summary>Writes the body of an answer to a gateway in one piece.</summary>
internal static class GatewayAnswer
{
    public static Task TextAsync(HttpResponse response, string text) =>
        WriteAsync(response, "text/plain; charset=utf-8", Encoding.UTF8.GetBytes(text));

    /// <summary>Names keep their case, which the web's default options would change.</summary>
    public static Task JsonAsync<T>(HttpResponse response, T answer) =>
        WriteAsync(response, "application/json", JsonSerializer.SerializeToUtf8Bytes(answer));

    private static Task WriteAsync(HttpResponse response, string type, byte[] body)
    {
        response.ContentType = type;
        response.ContentLength = body.Length;
        // A screen is personal, and one gateway asks for it with GET.
        response.Headers.CacheControl = "no-store";
        return response.Body.WriteAsync(body.AsMemory()).AsTask();
    }
}
