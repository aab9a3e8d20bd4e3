using System.Buffers.Binary;
using System.Text;
using Growr.Features.Core.Pictures;
using Growr.Features.MemberFiles;
using Growr.Node.Running;
using SkiaSharp;

namespace Growr.Host.Tests.Features.Core.Pictures;

public sealed class PictureTests
{
    private static readonly byte[] Baseline = Camera.Noise(64, 48);
    private static readonly byte[] Progressive = Photos.PlainJpeg;

    [Theory]
    [InlineData(0xE0, "JFXX\0")]
    [InlineData(0xE1, "Exif\0\0")]
    [InlineData(0xE1, "http://ns.adobe.com/xap/1.0/\0")]
    [InlineData(0xE2, "MPF\0")]
    [InlineData(0xE2, "ICC_PROFILE\0")]
    [InlineData(0xED, "Photoshop 3.0\0")]
    [InlineData(0xFE, "")]
    public async Task Metadata_of_a_JPEG_is_dropped_wherever_it_is(byte marker, string start)
    {
        // A thumbnail has an end marker of its own.
        var metadata = Segment(marker, [.. Encoding.ASCII.GetBytes(start), .. Photos.Place, .. Baseline]);
        var clean = await CleanAsync(Progressive);
        foreach (var at in (int[])[2, AfterJfif, LastScan, Progressive.Length - 2])
            Assert.Equal(clean, await CleanAsync(Insert(Progressive, at, metadata)));
    }

    [Fact]
    public async Task A_PNG_loses_its_metadata_and_keeps_its_transparency()
    {
        Assert.Equal(await CleanAsync(Photos.PlainPng), await CleanAsync(Photos.PngWithPosition));
        var logo = Camera.Take(8, 8, canvas => Fill(canvas, new(0, 0, 4, 8), SKColors.Red), SKEncodedImageFormat.Png);
        using var shown = SKBitmap.Decode(await CleanAsync(logo));
        Assert.Equal(SKColors.Red, shown.GetPixel(3, 0));
        Assert.Equal(0, shown.GetPixel(4, 0).Alpha);
    }

    /// <summary>EXIF defines each value by the sides on which the first row and the first column belong.</summary>
    [Theory]
    [InlineData(1, 64, "RGBK")]
    [InlineData(2, 64, "GRKB")]
    [InlineData(3, 64, "KBGR")]
    [InlineData(4, 64, "BKRG")]
    [InlineData(5, 32, "RBGK")]
    [InlineData(6, 32, "BRKG")]
    [InlineData(7, 32, "KGBR")]
    [InlineData(8, 32, "GKRB")]
    public async Task A_photo_is_turned_upright(byte orientation, int width, string corners)
    {
        var photo = Camera.Take(64, 32, canvas =>
        {
            Fill(canvas, new(0, 0, 32, 16), SKColors.Red);
            Fill(canvas, new(32, 0, 64, 16), SKColors.Lime);
            Fill(canvas, new(0, 16, 32, 32), SKColors.Blue);
        });
        var tiff = Convert.FromHexString($"4D4D002A00000008000101120003000000010{orientation:000}000000000000");

        var clean = await CleanAsync(Insert(photo, AfterJfif, Segment(0xE1, [.. "Exif\0\0"u8, .. tiff])));

        using var shown = SKBitmap.Decode(clean);
        var pixels = from y in new[] { 0, shown.Height - 1 }
                     from x in new[] { 0, shown.Width - 1 }
                     select shown.GetPixel(x, y);
        Assert.Equal(width, shown.Width);
        Assert.Equal(corners, string.Concat(pixels.Select(LetterOf)));
        Assert.Equal(-1, clean.AsSpan().IndexOf("Exif"u8));
    }

    [Theory]
    [InlineData(SKEncodedImageFormat.Jpeg)]
    [InlineData(SKEncodedImageFormat.Png)]
    public async Task Colours_of_another_profile_look_the_same_without_it(SKEncodedImageFormat format)
    {
        using var wide = SKColorSpace.CreateRgb(SKColorSpaceTransferFn.Srgb, SKColorSpaceXyz.DisplayP3);
        var photo = Camera.Take(16, 16, canvas => canvas.Clear(new SKColor(220, 40, 40)), format, wide);

        using var codec = SKCodec.Create(new MemoryStream(await CleanAsync(photo)));

        Assert.True(codec.Info.ColorSpace.IsSrgb);
        using var shown = SKBitmap.Decode(codec);
        Assert.InRange(shown.GetPixel(8, 8).Red, 217, 223);
        Assert.InRange(shown.GetPixel(8, 8).Green, 37, 43);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Stray_bytes_a_missing_end_marker_and_a_second_picture_change_nothing(bool isProgressive)
    {
        var photo = isProgressive ? Progressive : Baseline;
        var clean = await CleanAsync(photo);
        Assert.Equal(clean, await CleanAsync(Insert(photo, AfterJfif, [0, 0])));
        Assert.Equal(clean, await CleanAsync(photo[..^2]));
        Assert.Equal(clean, await CleanAsync([.. photo, .. Photos.JpegWithPosition]));
    }

    [Theory]
    [InlineData(SKEncodedImageFormat.Jpeg)]
    [InlineData(SKEncodedImageFormat.Png)]
    public async Task A_picture_that_is_cut_short_is_refused(SKEncodedImageFormat format)
    {
        var whole = Camera.Noise(64, 48, format);
        for (var length = 8; length < whole.Length - 32; length += 37)
            Assert.Contains("damaged or incomplete", await RefusalAsync(whole[..length]));
    }

    [Fact]
    public async Task A_progressive_JPEG_that_ends_inside_a_scan_is_refused()
    {
        var whole = Camera.ProgressiveNoise;
        Assert.Equal(await CleanAsync(whole), await CleanAsync(whole[..^2]));
        // These are the long scans, from the end of each header to twelve bytes before the next table.
        int[] lengths = [.. Between(188, 214), .. Between(281, 420), .. Between(477, 630), .. Between(692, 847)];
        foreach (var length in lengths)
            Assert.True(await Record.ExceptionAsync(() => CleanAsync(whole[..length])) is RefusedError, $"{length}");

        static IEnumerable<int> Between(int start, int end) => Enumerable.Range(start, end - start);
    }

    [Fact]
    public async Task Endless_scans_are_refused()
    {
        byte[] scans = [.. Enumerable.Repeat(Progressive[LastScan..^2], 100).SelectMany(scan => scan)];
        Assert.Contains("damaged", await RefusalAsync(Insert(Progressive, Progressive.Length - 2, scans)));
    }

    /// <summary>These files have no data for their size, so decoding them would give another refusal.</summary>
    [Theory]
    [InlineData(8192, 6144, "damaged")]
    [InlineData(8192, 6145, "50 megapixels")]
    [InlineData(65_500, 65_500, "50 megapixels")]
    public async Task The_size_in_pixels_is_checked_before_decoding(ushort width, ushort height, string refusal)
    {
        var file = Baseline[..^2];
        var frame = file.AsSpan(file.AsSpan().IndexOf((byte[])[0xFF, 0xC0]) + 5);
        BinaryPrimitives.WriteUInt16BigEndian(frame, height);
        BinaryPrimitives.WriteUInt16BigEndian(frame[2..], width);
        Assert.Contains(refusal, await RefusalAsync(file));
        Assert.Equal(refusal == "damaged", Picture.OfStored(file) is not null);
    }

    [Fact]
    public void A_stored_picture_is_taken_as_it_is_and_no_other_file_is()
    {
        Assert.Equal(Photos.JpegWithPosition, Picture.OfStored(Photos.JpegWithPosition)!.Bytes);
        Assert.Equal("image/png", Picture.OfStored(Photos.PlainPng)!.MediaType);
        Assert.Null(Picture.OfStored([.. "<svg/>"u8]));
    }

    [Theory]
    [InlineData(SKEncodedImageFormat.Jpeg)]
    [InlineData(SKEncodedImageFormat.Png)]
    public async Task A_picture_is_scaled_down_until_it_is_within_both_limits(SKEncodedImageFormat format)
    {
        var photo = Camera.Noise(600, 400, format);
        Assert.Equal(new(300, 200), SKBitmap.DecodeBounds(await CleanAsync(photo, new(300 * 200, 1_000_000))).Size);
        Assert.InRange((await CleanAsync(photo, new(600 * 400, 20_000))).Length, 5_000, 20_000);
    }

    [Theory]
    [InlineData(SKEncodedImageFormat.Jpeg)]
    [InlineData(SKEncodedImageFormat.Png)]
    public async Task A_very_long_picture_is_drawn_to_its_end(SKEncodedImageFormat format)
    {
        var strip = Camera.Take(60_000, 8, canvas => canvas.Clear(SKColors.Red), format);
        foreach (var pixelsMax in (int[])[1_000, 1_000_000])
        {
            using var shown = SKBitmap.Decode(await CleanAsync(strip, new(pixelsMax, 1_000_000)));
            Assert.Equal('R', LetterOf(shown.GetPixel(shown.Width - 1, 0)));
        }
    }

    /// <summary>A card of 86 mm fills half of the photo's width, and its finest print has strokes of 0.1 mm.</summary>
    [Theory, Slow]
    [InlineData(4032, 3024, 2)]
    [InlineData(8160, 6120, 4)]
    public async Task The_small_print_of_an_identity_card_stays_legible(int width, int height, int stroke)
    {
        var photo = Camera.Take(width, height, canvas =>
        {
            canvas.Clear(SKColors.White);
            for (var line = 0; line < 100; line++)
                Fill(canvas, SKRect.Create(2 * stroke * line + 1, 0, stroke, height), SKColors.Black);
        });

        using var shown = SKBitmap.Decode(await CleanAsync(photo));

        var row = Enumerable.Range(0, shown.Width).Select(x => shown.GetPixel(x, 100).Green).ToList();
        var shades = row.Where(shade => shade is < 80 or > 175).Select(shade => shade < 80).ToList();
        Assert.Equal(100, Enumerable.Range(1, shades.Count - 1).Count(at => shades[at - 1] && !shades[at]));
    }

    private static async Task<byte[]> CleanAsync(byte[] file, PictureLimits? limits = null) =>
        (await Picture.CleanAsync(Camera.Sent(file), limits ?? Upload.Limits))!.Bytes;

    private static async Task<string> RefusalAsync(byte[] file) =>
        (await Assert.ThrowsAsync<RefusedError>(() => CleanAsync(file))).Refusal.Message;

    private static void Fill(SKCanvas canvas, SKRect area, SKColor colour)
    {
        using var paint = new SKPaint { Color = colour };
        canvas.DrawRect(area, paint);
    }

    private static char LetterOf(SKColor pixel) =>
        pixel.Red > 200 ? 'R' : pixel.Green > 200 ? 'G' : pixel.Blue > 200 ? 'B' : 'K';

    private static byte[] Insert(byte[] file, int at, byte[] added) => [.. file[..at], .. added, .. file[at..]];

    private static byte[] Segment(byte marker, byte[] body) =>
        [0xFF, marker, (byte)((body.Length + 2) >> 8), (byte)((body.Length + 2) & 0xFF), .. body];

    private static int LastScan => Progressive.AsSpan().LastIndexOf((byte[])[0xFF, 0xDA]);

    private const int AfterJfif = 20;
}
