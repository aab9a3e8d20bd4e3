namespace Growr.Features.Core.Pictures;

/// <summary>A JPEG or a PNG.</summary>
internal sealed record Picture(string MediaType, byte[] Bytes)
{
    public const string Jpeg = "image/jpeg";
    public const string Png = "image/png";

    /// <summary>The limit before cleaning. Phones write up to 25 MB, with a film behind the photo.</summary>
    public const int SentMegabytesMax = 30, SentBytesMax = SentMegabytesMax * 1024 * 1024;

    // Cameras that are sold with 50 megapixels take up to 8192 by 6144.
    public const long SentPixelsMax = 8192 * 6144;

    // The largest picture takes about 400 MB while it is decoded, so the whole process cleans one at a time.
    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Draws a stranger's picture again: upright, in sRGB, within the limits, and without metadata.</summary>
    /// <returns>Null for another kind of file.</returns>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static async Task<Picture?> CleanAsync(SentFile sent, PictureLimits limits)
    {
        var start = await sent.ReadStartAsync(SignatureBytes);
        if (start is [])
            throw RefusedError.Invalid("file", "This file is empty.");
        if (OtherFormatOf(start) is { } format)
            throw RefusedError.Invalid(
                "file", $"This photo is in the {format} format. Save it as a JPEG, or set the camera to take JPEG.");
        if (MediaTypeOf(start) is not { } mediaType)
            return null;
        await Turn.WaitAsync(sent.Stop);
        try
        {
            var file = await sent.ReadBytesAsync(SentBytesMax) ?? throw RefusedError.Invalid(
                "file", $"This picture is larger than {SentMegabytesMax} MB. Take it at a lower resolution.");
            return new(mediaType, PictureCodec.Redraw(new(mediaType, file), limits));
        }
        finally
        {
            Turn.Release();
        }
    }

    /// <summary>Takes a stored picture as it is, and reads only its header. Null if a browser must not get it.
    /// </summary>
    public static Picture? OfStored(byte[] file) =>
        MediaTypeOf(file) is { } mediaType && PictureCodec.PixelsOf(file) <= SentPixelsMax
            ? new(mediaType, file)
            : null;

    public static RefusedError Damaged =>
        RefusedError.Invalid("file", "This file is damaged or incomplete. Take the photo or make the scan again.");

    // Skia knows more formats, but strangers' files must reach only these two of its decoders.
    private static string? MediaTypeOf(ReadOnlySpan<byte> file) => file switch
    {
        [0xFF, 0xD8, 0xFF, ..] => Jpeg,
        [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A, ..] => Png,
        _ => null,
    };

    private static string? OtherFormatOf(ReadOnlySpan<byte> start) => start switch
    {
        [_, _, _, _, .. var box] when box.StartsWith("ftyphei"u8) || box.StartsWith("ftypmif1"u8) => "HEIC",
        [_, _, _, _, .. var box] when box.StartsWith("ftypavi"u8) => "AVIF",
        _ when start.StartsWith("RIFF"u8) && start.EndsWith("WEBP"u8) => "WebP",
        _ when start.StartsWith("II*\0"u8) || start.StartsWith("MM\0*"u8) => "TIFF",
        _ when start.StartsWith("GIF8"u8) => "GIF",
        [(byte)'B', (byte)'M', _, _, _, _, 0, 0, 0, 0, ..] => "BMP",
        _ => null,
    };

    private const int SignatureBytes = 12;
}

/// <summary>A cleaned picture is scaled down until it is within both limits.</summary>
internal sealed record PictureLimits(int PixelsMax, int BytesMax);
