using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using CsCheck;
using Growr.Actors.Pictures;

namespace Growr.Actors.Tests.Pictures;

/// <summary>The places of metadata are those that other programs have been reported to miss.</summary>
public sealed class PictureTests
{
    private static readonly byte[] Jpeg = Photos.PlainJpeg;
    private static readonly byte[] Png = Photos.PlainPng;

    private static readonly byte[] InExif = [0, 0, 0, 1, 3, 6, 8, 0x12, 0xFF];

    // Big-endian TIFF with one entry: tag 0x0112, SHORT, 6.
    private static readonly byte[] Turned = Convert.FromHexString(
        "4D4D002A00000008" + "0001" + "011200030000000100060000" + "00000000");

    [Fact]
    public void A_photo_loses_its_position_and_keeps_its_picture_and_its_orientation()
    {
        var photo = Picture.Clean(Photos.JpegWithPosition)!;
        Assert.Equal((PictureFormat.Jpeg, 32, 16), (photo.Format, photo.Width, photo.Height));
        Assert.Equal(InJpeg(AfterJfif, Segment(0xE1, [.. "Exif\0\0"u8, .. Turned])), photo.Bytes);

        var drawing = Picture.Clean(Photos.PngWithPosition)!;
        Assert.Equal((PictureFormat.Png, 4, 2), (drawing.Format, drawing.Width, drawing.Height));
        Assert.Equal(InPng(BeforeData, Chunk("eXIf", Turned)), drawing.Bytes);
    }

    [Theory]
    [InlineData(0xE0, "JFXX\0")]
    [InlineData(0xE1, "Exif\0\0")]
    [InlineData(0xE1, "http://ns.adobe.com/xap/1.0/\0")]
    [InlineData(0xE1, "http://ns.adobe.com/xmp/extension/\0")]
    [InlineData(0xE2, "MPF\0")]
    [InlineData(0xE4, "")]
    [InlineData(0xEB, "JP")]
    [InlineData(0xED, "Photoshop 3.0\0")]
    [InlineData(0xFE, "")]
    public void Metadata_of_a_JPEG_is_dropped_at_its_start_between_its_scans_and_at_its_end(byte marker, string start)
    {
        // A thumbnail has an end marker of its own.
        var metadata = Segment(marker, [.. Encoding.ASCII.GetBytes(start), .. Photos.Place, .. Jpeg]);
        foreach (var at in (int[])[2, AfterJfif, Jpeg.AsSpan().LastIndexOf(Scan), Jpeg.Length - 2])
            Assert.Equal(Jpeg, Picture.Clean(InJpeg(at, [0xFF, 0xFF, .. metadata]))!.Bytes);
    }

    [Theory]
    [InlineData("tEXt")]
    [InlineData("zTXt")]
    [InlineData("iTXt")]
    [InlineData("eXIf")]
    [InlineData("tIME")]
    [InlineData("caBX")]
    [InlineData("fdAT")]
    [InlineData("gAMA")]
    public void Metadata_of_a_PNG_is_dropped_before_and_after_its_data(string type)
    {
        foreach (var at in (int[])[BeforeData, Png.Length - 12])
            Assert.Equal(Png, Picture.Clean(InPng(at, Chunk(type, Photos.Place)))!.Bytes);
    }

    [Fact]
    public void A_second_picture_or_a_film_behind_the_end_is_dropped()
    {
        Assert.Equal(Jpeg, Picture.Clean([.. Jpeg, .. Photos.JpegWithPosition])!.Bytes);
        Assert.Equal(Png, Picture.Clean([.. Png, .. Photos.PngWithPosition[8..]])!.Bytes);
    }

    [Fact]
    public void Colours_stay_but_a_thumbnail_and_the_name_of_a_profile_do_not()
    {
        byte[] colours = [.. Segment(0xE2, "ICC_PROFILE\0 red"u8), .. Segment(0xEE, "Adobe\0d\0\0\0\0\0"u8)];
        Assert.Equal(InJpeg(AfterJfif, colours), Picture.Clean(InJpeg(AfterJfif, colours))!.Bytes);
        var thumbnail = Segment(0xE0, [.. Jpeg[6..18], 1, 1, 7, 7, 7]);
        Assert.Equal(Jpeg, Picture.Clean([.. Jpeg[..2], .. thumbnail, .. Jpeg[AfterJfif..]])!.Bytes);
        Assert.Equal(
            InPng(BeforeData, Chunk("iCCP", "ICC\0\0red"u8)),
            Picture.Clean(InPng(BeforeData, Chunk("iCCP", "Ahero\0\0red"u8)))!.Bytes);
    }

    [Fact]
    public void XMP_under_the_same_marker_does_not_undo_the_orientation()
    {
        var exif = Segment(0xE1, [.. "Exif\0\0"u8, .. Turned]);
        var xmp = Segment(0xE1, "http://ns.adobe.com/xap/1.0/\0"u8);
        Assert.Equal(InJpeg(AfterJfif, exif), Picture.Clean(InJpeg(AfterJfif, [.. xmp, .. exif, .. xmp]))!.Bytes);
    }

    [Fact]
    public void What_cannot_be_walked_to_its_end_is_refused_and_never_passed_on_as_it_is()
    {
        foreach (var whole in (byte[][])[Photos.JpegWithPosition, Photos.PngWithPosition])
            for (var length = 0; length < whole.Length; length++)
                Assert.Null(Picture.Clean(whole.AsSpan(0, length)));
        Assert.Null(Picture.Clean(InJpeg(AfterJfif, Segment(0xDB, [0, .. new byte[64], .. Photos.Place]))));
        Assert.Null(Picture.Clean(InJpeg(AfterJfif, Segment(0xC0, [8, 0, 1, 0, 1, 1, 1, 0x11, 0]))));
        var scan = Jpeg[Jpeg.AsSpan().LastIndexOf(Scan)..^2];
        Assert.Null(Picture.Clean(InJpeg(Jpeg.Length - 2, [.. Enumerable.Repeat(scan, 100).SelectMany(one => one)])));
        Assert.Null(Picture.Clean(InPng(BeforeData, Chunk("CgBI", []))));
        Assert.Null(Picture.Clean([.. Png[..(BeforeData + 9)], 0xAA, .. Png[(BeforeData + 10)..]]));
    }

    [Fact]
    public void Any_change_of_a_picture_is_refused_or_gives_one_that_is_clean()
    {
        var edit = Gen.Select(Gen.Int[0, 999], Gen.Int[0, 9], Gen.OneOf(Gen.Byte, Gen.Const((byte)0xFF)).Array[0, 4]);
        var accepted = 0;
        Gen.Select(Gen.Bool, edit.Array[1, 3]).ForAll((isJpeg, edits) =>
        {
            var file = isJpeg ? Photos.JpegWithPosition : Photos.PngWithPosition;
            foreach (var (place, cut, added) in edits)
            {
                var at = place % file.Length;
                file = [.. file[..at], .. added, .. file.Skip(at + (cut < 7 ? added.Length : cut))];
            }
            if (Picture.Clean(file) is not { } clean)
                return;
            accepted++;
            Assert.True(clean is { Width: > 0, Height: > 0 });
            Assert.Equal(clean.Bytes, Picture.Clean(clean.Bytes)!.Bytes);
            Assert.Equal(-1, clean.Bytes.AsSpan().IndexOf(Photos.Place));
        }, count: 20_000);
        Assert.True(accepted > 0, "The changes never got past the first checks.");
    }

    [Fact]
    public void Any_EXIF_leaves_at_most_an_orientation() =>
        Gen.Select(Gen.Bool, Gen.Int[0, 8].Select(at => InExif[at]).Array[0, 40]).ForAll((isBig, rest) =>
        {
            var exif = Segment(0xE1, [.. "Exif\0\0"u8, .. isBig ? "MM\0*"u8 : "II*\0"u8, .. rest]);
            Assert.Contains(Picture.Clean(InJpeg(AfterJfif, exif))!.Bytes.Length - Jpeg.Length, (int[])[0, 36]);
        }, count: 20_000);

    private static byte[] InJpeg(int at, byte[] added) => [.. Jpeg[..at], .. added, .. Jpeg[at..]];

    private static byte[] InPng(int at, byte[] added) => [.. Png[..at], .. added, .. Png[at..]];

    private static byte[] Segment(byte marker, ReadOnlySpan<byte> body) =>
        [0xFF, marker, .. Number((uint)body.Length + 2)[2..], .. body];

    /// <summary>A gzip file ends with the same checksum, so this one is not computed by the code under test.</summary>
    private static byte[] Chunk(string type, ReadOnlySpan<byte> body)
    {
        byte[] chunk = [.. Encoding.ASCII.GetBytes(type), .. body];
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
            gzip.Write(chunk);
        var crc = BinaryPrimitives.ReadUInt32LittleEndian(packed.ToArray().AsSpan(^8));
        return [.. Number((uint)body.Length), .. chunk, .. Number(crc)];
    }

    private static byte[] Number(uint value)
    {
        var bytes = new byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, value);
        return bytes;
    }

    private static ReadOnlySpan<byte> Scan => [0xFF, 0xDA];

    private const int AfterJfif = 20;
    private const int BeforeData = 49;
}
