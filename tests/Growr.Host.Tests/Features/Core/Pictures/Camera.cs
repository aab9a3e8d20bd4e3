using Growr.Features.Core;
using SkiaSharp;

namespace Growr.Host.Tests.Features.Core.Pictures;

/// <summary>Makes pictures of any size.</summary>
internal static class Camera
{
    public static byte[] Take(
        int width, int height, Action<SKCanvas> draw, SKEncodedImageFormat format = SKEncodedImageFormat.Jpeg,
        SKColorSpace? colours = null)
    {
        using var surface = SKSurface.Create(new SKImageInfo(width, height).WithColorSpace(colours));
        draw(surface.Canvas);
        using var image = surface.Snapshot();
        using var encoded = image.Encode(format, 95);
        return encoded.ToArray();
    }

    /// <summary>Noise is the picture that compresses worst.</summary>
    public static byte[] Noise(int width, int height, SKEncodedImageFormat format = SKEncodedImageFormat.Jpeg)
    {
        using var bitmap = new SKBitmap(width, height, isOpaque: true);
        new Random(1).NextBytes(bitmap.GetPixelSpan());
        using var encoded = bitmap.Encode(format, 97);
        return encoded.ToArray();
    }

    /// <summary>32 by 32 pixels in six scans, from <c>cjpeg -progressive -grayscale</c>.</summary>
    public static byte[] ProgressiveNoise => Convert.FromBase64String("""
        /9j/4AAQSkZJRgABAQAAAQABAAD/2wBDAAgGBgcGBQgHBwcJCQgKDBQNDAsLDBkSEw8UHRofHh0aHBwgJC4nICIsIxwcKDcpLDAxNDQ0Hyc5
        PTgyPC4zNDL/wgALCAAgACABAREA/8QAFgABAQEAAAAAAAAAAAAAAAAABAMC/9oACAEBAAAAAcT00tNGtKpVZUX/xAAeEAADAAIBBQAAAAAA
        AAAAAAABAgMAIhEEExQhM//aAAgBAQABBQKdOUm7yTR8WinNUygdnSJmy+mA4in0NHV6lvH2CIZT6kNUYO0uf//EACsQAAECBAQEBgMAAAAA
        AAAAAAECEQADIfASIjFBEzJRkUJxgaGxwSNh0f/aAAgBAQAGPwJRQeCDVr871jMArMKbmuw79o/Lw3JJzIo1izCdDMWkl0q9v3vZiXNmqWU0
        olIABjkWkVUX0Trf8jAiYlJKqhAvpAGZ1YlMxOesPNJdRDYHNfV9gOkJmLQDw6goO3SDLl1mPyv7l7p5QAlHDV4STrbXuqdiUx8YdID99H+Y
        BoTQuVOdx0hsUtDpyjFvR/SFOh5eIMr7+PuP/8QAIRABAQACAgICAwEAAAAAAAAAAREhMQBBUWFxgaGxwdH/2gAIAQEAAT8hbrAGAHeaaO52
        SuTTHphoWCa5rM+zQg4q/PrM0mAM0Dw5FjR4emzLDGx74AHVEYMvg2kRMuLxLKnpXItf1cfBrIPrFOvQswHrgw09FEQ6B7x6e+RgW0DaYmRf
        YYOKBtNYOqt+pdlz3yqFMDx4kVcfh8hQvoD0jiML9HFGZP8AohXQT7b5car44i7F3qu8eRaTtbJqhaIHHq/PBYEZ2GmYnbH+sv8A/9oACAEB
        AAAAEOz0/8QAGhABAQEBAQEBAAAAAAAAAAAAAREhADFBUf/aAAgBAQABPxB4ev4ybKOEEmCnGdghgpWcpYIpryB+GAoI0GEQKh6qdq4gI+B8
        BRqNeDJAKWwUEVAlGL0umsUQiFGNS4KgDkCjg2JpkrZofW8NKcAV8cOH0wH9MwkpEqQimMUHQj0fyOGgEI1gXEIgBwoLSwyfwGt0cEIUqhiA
        IFZQVYiBwarHS5QRshiAD7iwOVEiCsPpVAAk6DhiGzjEgMPjyqAC4Yl0hkLFo4gTx//Z
        """);

    /// <summary>12 megapixels, with a film behind them that brings the file to 25 MB.</summary>
    public static byte[] MotionPhoto()
    {
        byte[] file = [.. Noise(4032, 3024), .. "\0\0\0\u0018ftypmp42"u8, .. Photos.Place];
        Assert.InRange(file.Length, 10_000_000, MotionPhotoBytes);
        Array.Resize(ref file, MotionPhotoBytes);
        return file;
    }

    public static SentFile Sent(byte[] file) =>
        new(new MemoryStream(file), new SemaphoreSlim(1), Timeout.InfiniteTimeSpan, CancellationToken.None);

    private const int MotionPhotoBytes = 25 * 1024 * 1024;
}
