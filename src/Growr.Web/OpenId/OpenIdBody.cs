using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Actors.Identity.OpenId;
using Growr.Features.OpenId;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Growr.Web.OpenId;

/// <summary>Reads what wallets send: forms in which each field stands once, and JSON objects. A field without a value counts as left out (RFC 6749, 3.2).</summary>
internal static class OpenIdBody
{
    /// <exception cref="OAuthProblem">No form.</exception>
    public static async Task<IReadOnlyDictionary<string, string>> FormAsync(HttpRequest request)
    {
        var bytes = await ReadAsync(request, "application/x-www-form-urlencoded");
        var fields = QueryHelpers.ParseQuery(Encoding.UTF8.GetString(bytes));
        if (fields.Any(field => field.Value.Count != 1))
            throw OAuthProblem.BadRequest(OAuthFault.InvalidRequest("A form field was sent twice. Send each field "
                + "once."));
        return fields.Where(field => field.Value.ToString().Length > 0).ToDictionary(field => field.Key, field => field.Value.ToString());
    }

    /// <param name="request">Not read yet.</param>
    /// <param name="error">Name of the error when it is none.</param>
    /// <exception cref="OAuthProblem">No JSON object.</exception>
    public static async Task<JsonElement> JsonAsync(HttpRequest request, string error)
    {
        var bytes = await ReadAsync(request, "application/json");
        return StrictJson.TryParse(bytes, OpenIdLimits.BodyBytesMax, out var json) && json.ValueKind == JsonValueKind.Object
            ? json
            : throw OAuthProblem.BadRequest(new OAuthFault(error, "The body is not a JSON object."));
    }

    private static async Task<byte[]> ReadAsync(HttpRequest request, string mediaType)
    {
        if (!MediaTypeHeaderValue.TryParse(request.ContentType, out var sent) || !sent.MediaType.Equals(mediaType, StringComparison.OrdinalIgnoreCase))
            throw new OAuthProblem(HttpStatusCode.UnsupportedMediaType,
                OAuthFault.InvalidRequest($"Send the body as {mediaType}."));
        if (request.ContentLength > OpenIdLimits.BodyBytesMax) throw TooLarge;
        using var body = new MemoryStream();
        var part = new byte[16 * 1024];
        while (await request.Body.ReadAsync(part, request.HttpContext.RequestAborted) is > 0 and var read)
        {
            if (body.Length + read > OpenIdLimits.BodyBytesMax) throw TooLarge;
            await body.WriteAsync(part.AsMemory(0, read));
        }
        return body.ToArray();
    }

    private static OAuthProblem TooLarge => new(HttpStatusCode.RequestEntityTooLarge,
        OAuthFault.InvalidRequest($"A body can have at most {OpenIdLimits.BodyBytesMax} bytes."));
}
