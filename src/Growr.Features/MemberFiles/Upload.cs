using Growr.Features.Core.Pictures;

namespace Growr.Features.MemberFiles;

/// <summary>A stranger's file as it may be kept. Only its content says what it is, never its name.</summary>
internal sealed record Upload(string MediaType, byte[] Content)
{
    public const string Pdf = "application/pdf";
    public const int BytesMax = MegabytesMax * 1024 * 1024;

    // The usual photo of a phone keeps all its 12 megapixels, so small print stays legible.
    public static readonly PictureLimits Limits = new(4096 * 3072, BytesMax);

    public static RefusedError TooLarge => RefusedError.Invalid(Field,
        $"This file is too large. A picture can have {Picture.SentMegabytesMax} MB, and a PDF {MegabytesMax} MB.");

    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static async Task<Upload> ReadAsync(SentFile sent)
    {
        if (await Picture.CleanAsync(sent, Limits) is { } picture)
            return new(picture.MediaType, picture.Bytes);
        var start = await sent.ReadStartAsync(PdfStart.Length);
        if (!PdfStart.SequenceEqual(start))
            throw RefusedError.Invalid(
                Field, "This is not a JPEG, PNG or PDF file. Take a photo of the paper, or save it as a PDF.");
        var pdf = await sent.ReadBytesAsync(BytesMax) ?? throw RefusedError.Invalid(
            Field, "This file is larger than 5 MB. Take the photo at a lower resolution, or scan fewer pages at once.");
        return pdf.AsSpan(Math.Max(0, pdf.Length - PdfEndBytes)).IndexOf("%%EOF"u8) >= 0
            ? new(Pdf, pdf)
            : throw Picture.Damaged;
    }

    private static ReadOnlySpan<byte> PdfStart => "%PDF-"u8;

    private const string Field = "file";
    private const int MegabytesMax = 5;
    private const int PdfEndBytes = 4096;
}
