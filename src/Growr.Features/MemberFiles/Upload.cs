using Growr.Actors.Pictures;

namespace Growr.Features.MemberFiles;

/// <summary>A stranger's file as it may be kept. Only its content says what it is, never its name.</summary>
internal sealed record Upload(string MediaType, byte[] Content)
{
    public const string Pdf = "application/pdf";
    public const int BytesMax = 5 * 1024 * 1024;

    public static RefusedError TooLarge => RefusedError.Invalid(
        Field, "This file is larger than 5 MB. Take the photo at a lower resolution, or scan fewer pages at once.");

    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static Upload Of(byte[] sent)
    {
        if (sent.Length > BytesMax)
            throw TooLarge;
        if (sent.AsSpan().StartsWith("%PDF-"u8))
            return sent.AsSpan(Math.Max(0, sent.Length - PdfEndBytes)).IndexOf("%%EOF"u8) >= 0
                ? new(Pdf, sent)
                : throw Damaged;
        if (Picture.FormatOf(sent) is null)
            throw RefusedError.Invalid(
                Field, "This is not a JPEG, PNG or PDF file. Take a photo of the paper, or save it as a PDF.");
        var picture = Picture.Clean(sent) ?? throw Damaged;
        return picture.Pixels <= PixelsMax
            ? new(picture.Format == PictureFormat.Jpeg ? "image/jpeg" : "image/png", picture.Bytes)
            : throw RefusedError.Invalid(
                Field, "This picture has more than 50 megapixels. Take it at a lower resolution.");
    }

    private static RefusedError Damaged =>
        RefusedError.Invalid(Field, "This file is damaged or incomplete. Take the photo or make the scan again.");

    private const string Field = "file";

    // Cameras that are sold with 50 megapixels take up to 8192 by 6144.
    private const long PixelsMax = 8192 * 6144;
    private const int PdfEndBytes = 4096;
}
