using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.WebUtilities;

namespace Growr.Web.Http;

/// <summary>
/// A file that a client sends as the body, or as the one file of a form. It waits in a temporary one that is deleted
/// with the request.
/// </summary>
/// <param name="Content">Can be read again from its beginning.</param>
/// <param name="Field">What is said of it, by name: in the form beside it, or in the address. Null for nothing.</param>
internal sealed record UploadedFile(Stream Content, Func<string, string?> Field) : IAsyncDisposable
{
    /// <param name="http">The request.</param>
    /// <param name="name">What the file is called in refusals.</param>
    /// <param name="bytesMax">Of the whole request.</param>
    /// <exception cref="RefusedError">VALIDATION: there is not one file.</exception>
    /// <exception cref="BadHttpRequestException">It is too large.</exception>
    public static async Task<UploadedFile> ReadAsync(HttpContext http, string name, long bytesMax)
    {
        string? Asked(string field) => http.Request.Query[field] is [.., { Length: > 0 } value] ? value : null;
        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
            limit.MaxRequestBodySize = bytesMax;
        // Programs such as curl call any body a form unless told otherwise: only one in parts can have a file.
        if (http.Request.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true)
        {
            var form = await FormAsync(http, bytesMax);
            return form.Files.Count == 1
                ? new(form.Files[0].OpenReadStream(), field =>
                    form[field] is [.., { Length: > 0 } value] ? value : Asked(field)
                )
                : throw RefusedError.Invalid(name, "Send one file in the form, or the file alone as the body.");
        }
        var file = new FileBufferingReadStream(
            http.Request.Body,
            MemoryBytesMax,
            bufferLimit: null,
            Path.GetTempPath()
        );
        http.Response.RegisterForDisposeAsync(file);
        await file.DrainAsync(http.RequestAborted);
        return new(file, Asked);
    }

    /// <summary>The size of a request with such a file, and with the other fields of its form.</summary>
    public static long RequestBytesFor(int fileMegabytes) => (fileMegabytes * 1024L + 64) * 1024;

    public ValueTask DisposeAsync() => Content.DisposeAsync();

    private static async Task<IFormCollection> FormAsync(HttpContext http, long bytesMax)
    {
        var options = new FormOptions { MultipartBodyLengthLimit = bytesMax, ValueCountLimit = FieldsMax };
        try
        {
            return await new FormFeature(http.Request, options).ReadFormAsync(http.RequestAborted);
        }
        catch (InvalidDataException)
        {
            throw new HttpProblem(
                StatusCodes.Status400BadRequest,
                Codes.Validation,
                "This form cannot be read. Send one file as multipart/form-data, or the file alone as the body."
            );
        }
    }

    private const int MemoryBytesMax = 64 * 1024;
    private const int FieldsMax = 20;
}
