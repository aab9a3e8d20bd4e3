using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Growr.Web.Http;

/// <summary>A file that a client sends as the body, or as the one file of a form. It ends with the request.</summary>
/// <param name="Content">Can be read again from its beginning.</param>
/// <param name="Field">What is said of it, by name: in the form beside it, or in the address. Null for nothing.</param>
internal sealed record UploadedFile(Stream Content, Func<string, string?> Field)
{
    public const int Megabyte = 1024 * 1024;

    /// <param name="http">A request that <see cref="Uploads"/> has received.</param>
    /// <param name="name">What the file is called in refusals.</param>
    /// <exception cref="RefusedError">VALIDATION: there is not one file.</exception>
    public static async Task<UploadedFile> ReadAsync(HttpContext http, string name)
    {
        string? Asked(string field) => http.Request.Query[field] is [.., { Length: > 0 } value] ? value : null;
        if (!IsInParts(http.Request))
            return new(http.Request.Body, Asked);
        var form = await FormAsync(http);
        return form.Files.Count == 1
            ? new(form.Files[0].OpenReadStream(), field =>
                form[field] is [.., { Length: > 0 } value] ? value : Asked(field)
            )
            : throw RefusedError.Invalid(name, "Send one file in the form, or the file alone as the body.");
    }

    /// <summary>Programs such as curl call any body a form by default. Only one in parts can have a file.</summary>
    public static bool IsInParts(HttpRequest request) =>
        request.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>The size of a request with such a file, and with the other fields of its form.</summary>
    public static long RequestBytesFor(int fileBytes) => fileBytes + 64L * 1024;

    private static async Task<IFormCollection> FormAsync(HttpContext http)
    {
        var options = new FormOptions { MultipartBodyLengthLimit = long.MaxValue, ValueCountLimit = FieldsMax };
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

    private const int FieldsMax = 20;
}
