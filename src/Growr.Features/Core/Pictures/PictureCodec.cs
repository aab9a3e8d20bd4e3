using System.Security.Cryptography;
using SkiaSharp;

namespace Growr.Features.Core.Pictures;

/// <summary>All calls of Skia. No other class names its types, so a node loads it with its first picture.</summary>
internal static class PictureCodec
{
    /// <summary>Reads only the header; null if that is damaged.</summary>
    public static long? PixelsOf(byte[] file)
    {
        using var data = SKData.CreateCopy(file);
        using var codec = SKCodec.Create(data);
        return codec is null ? null : PixelsOf(codec.Info.Size);
    }

    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static byte[] Redraw(Picture sent, PictureLimits limits)
    {
        using var bitmap = Decode(sent.Bytes, limits, out var origin);
        if (sent.MediaType == Picture.Jpeg)
            RequireWholeScan(sent.Bytes, bitmap);
        bitmap.SetImmutable();
        using var image = SKImage.FromBitmap(bitmap);
        var format = sent.MediaType == Picture.Jpeg ? SKEncodedImageFormat.Jpeg : SKEncodedImageFormat.Png;
        var scale = ScaleFor(bitmap.Info.Size, limits);
        while (true)
        {
            using var upright = DrawUpright(image, origin, scale);
            using var encoded = upright.Encode(format, Quality);
            if (encoded.Size <= limits.BytesMax)
                return encoded.ToArray();
            scale *= 0.95f * MathF.Sqrt((float)limits.BytesMax / encoded.Size);
        }
    }

    private static SKBitmap Decode(byte[] file, PictureLimits limits, out SKEncodedOrigin origin)
    {
        using var codec = Open(file, Padding);
        if (PixelsOf(codec.Info.Size) > Picture.SentPixelsMax)
            throw RefusedError.Invalid(
                "file", "This picture has more than 50 megapixels. Take it at a lower resolution.");
        origin = codec.EncodedOrigin;
        // A JPEG can be decoded at a fraction of its size, which saves memory.
        var size = codec.GetScaledDimensions(ScaleFor(codec.Info.Size, limits));
        var alpha = codec.Info.IsOpaque ? SKAlphaType.Opaque : SKAlphaType.Premul;
        using var srgb = SKColorSpace.CreateSrgb();
        var bitmap = new SKBitmap(new SKImageInfo(size.Width, size.Height, SKColorType.Rgba8888, alpha, srgb));
        if (TryFill(bitmap, codec))
            return bitmap;
        bitmap.Dispose();
        throw Picture.Damaged;
    }

    private static SKCodec Open(byte[] file, ReadOnlySpan<byte> ending)
    {
        using var data = SKData.Create(file.Length + ending.Length);
        file.CopyTo(data.Span);
        ending.CopyTo(data.Span[file.Length..]);
        return SKCodec.Create(data) ?? throw Picture.Damaged;
    }

    private static bool TryFill(SKBitmap bitmap, SKCodec codec) =>
        codec.GetPixels(bitmap.Info, bitmap.GetPixels()) == SKCodecResult.Success;

    /// <summary>
    /// Skia reports success for a progressive JPEG that is cut short. It then draws whatever bytes follow, so only a
    /// whole picture stays the same with another ending.
    /// </summary>
    private static void RequireWholeScan(byte[] file, SKBitmap decoded)
    {
        // LIMIT: a file that is cut exactly between two scans is taken, as a whole picture with less detail.
        var before = SHA256.HashData(decoded.GetPixelSpan());
        using var codec = Open(file, OtherEnding);
        if (!TryFill(decoded, codec) || !before.SequenceEqual(SHA256.HashData(decoded.GetPixelSpan())))
            throw Picture.Damaged;
    }

    // LIMIT: Skia reads no orientation from a PNG, so such a picture stays as its pixels lie. Cameras write JPEG.
    private static SKImage DrawUpright(SKImage image, SKEncodedOrigin origin, float scale)
    {
        var scaled = new SKSizeI(Math.Max(1, (int)(image.Width * scale)), Math.Max(1, (int)(image.Height * scale)));
        var size = origin >= SKEncodedOrigin.LeftTop ? new SKSizeI(scaled.Height, scaled.Width) : scaled;
        // A surface without a colour space is encoded without a profile, which viewers read as sRGB.
        var plain = new SKImageInfo(size.Width, size.Height, image.ColorType, image.AlphaType);
        using var surface = SKSurface.Create(plain);
        surface.Canvas.SetMatrix(Upright(origin, size));
        surface.Canvas.DrawImage(
            image, SKRect.Create(scaled), new SKSamplingOptions(SKFilterMode.Linear, SKMipmapMode.Linear));
        return surface.Snapshot();
    }

    private static SKMatrix Upright(SKEncodedOrigin origin, SKSizeI size) => origin switch
    {
        SKEncodedOrigin.TopRight => new(-1, 0, size.Width, 0, 1, 0, 0, 0, 1),
        SKEncodedOrigin.BottomRight => new(-1, 0, size.Width, 0, -1, size.Height, 0, 0, 1),
        SKEncodedOrigin.BottomLeft => new(1, 0, 0, 0, -1, size.Height, 0, 0, 1),
        SKEncodedOrigin.LeftTop => new(0, 1, 0, 1, 0, 0, 0, 0, 1),
        SKEncodedOrigin.RightTop => new(0, -1, size.Width, 1, 0, 0, 0, 0, 1),
        SKEncodedOrigin.RightBottom => new(0, -1, size.Width, -1, 0, size.Height, 0, 0, 1),
        SKEncodedOrigin.LeftBottom => new(0, 1, 0, -1, 0, size.Height, 0, 0, 1),
        _ => SKMatrix.Identity,
    };

    private static float ScaleFor(SKSizeI size, PictureLimits limits) =>
        Math.Min(1, MathF.Sqrt((float)limits.PixelsMax / PixelsOf(size)));

    private static long PixelsOf(SKSizeI size) => (long)size.Width * size.Height;

    // The JPEG decoder reads this far ahead, so it could not finish a whole picture that lacks its end marker.
    private static ReadOnlySpan<byte> Padding => [0, 0, 0, 0, 0, 0, 0, 0];

    // It lacks the byte 0xFF, which begins a marker.
    private static readonly byte[] OtherEnding = [.. Enumerable.Range(0, 0xFF).Select(value => (byte)value)];

    private const int Quality = 85;
}
