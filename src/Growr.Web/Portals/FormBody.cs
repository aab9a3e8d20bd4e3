using Growr.Features.Core.Wording;
using Growr.Web.Api;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>Reads what a browser has posted.</summary>
internal static class FormBody
{
    /// <returns>Null if it is too large. A browser announces the size, so nothing is then received.</returns>
    /// <exception cref="RefusedError">It cannot be read.</exception>
    public static async Task<IFormCollection?> ReadAsync(
        HttpContext http, Uploads uploads, Caller sender, Words words, int? fileBytesMax, int? pdfBytesMax)
    {
        var stop = http.RequestAborted;
        var bytesMax = fileBytesMax is { } size ? UploadedFile.RequestBytesFor(size) : GraphQLRequest.BodyBytesMax;
        try
        {
            if (fileBytesMax is not null || UploadedFile.IsInParts(http.Request))
                await uploads.ReceiveAsync(http, sender, bytesMax, pdfBytesMax);
            var form = await http.Request.ReadFormAsync(stop);
            return form.Files.Any(file => file.Length > fileBytesMax) ? null : form;
        }
        catch (BadHttpRequestException wrong) when (wrong.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return null;
        }
        catch (Exception wrong) when (wrong is InvalidDataException or IOException && !stop.IsCancellationRequested)
        {
            throw new RefusedError(Codes.Validation, words["This form could not be read. Fill it in again."]);
        }
    }
}
