using Growr.Features.Core.Wording;
using Growr.Web.Api;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>Reads what a browser has posted.</summary>
internal static class FormBody
{
    /// <exception cref="RefusedError">It is too large, or cannot be read.</exception>
    public static async Task<IFormCollection> ReadAsync(
        HttpContext http, Uploads uploads, Caller sender, Words words, int? fileMegabytesMax)
    {
        var stop = http.RequestAborted;
        var bytesMax = fileMegabytesMax is { } size ? UploadedFile.RequestBytesFor(size) : GraphQLRequest.BodyBytesMax;
        try
        {
            if (fileMegabytesMax is not null || UploadedFile.IsInParts(http.Request))
                await uploads.ReceiveAsync(http, sender, bytesMax);
            return await http.Request.ReadFormAsync(stop);
        }
        catch (BadHttpRequestException wrong) when (wrong.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            throw new RefusedError(Codes.Validation, fileMegabytesMax is null
                ? words["This is too large."]
                : words["This is too large. A file can have {0} MB.", fileMegabytesMax]);
        }
        catch (Exception wrong) when (wrong is InvalidDataException or IOException && !stop.IsCancellationRequested)
        {
            throw new RefusedError(Codes.Validation, words["This form could not be read. Fill it in again."]);
        }
    }
}
