using System.Text;
using CsCheck;
using Growr.Features.MemberFiles;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.MemberFiles;

public sealed class UploadTests
{
    [Theory]
    [InlineData("", "not a JPEG, PNG or PDF")]
    [InlineData("<svg xmlns=\"http://www.w3.org/2000/svg\"><script/></svg>", "not a JPEG, PNG or PDF")]
    [InlineData("<html>%PDF-1.4 %%EOF", "not a JPEG, PNG or PDF")]
    [InlineData("PK\u0003\u0004word/document.xml", "not a JPEG, PNG or PDF")]
    [InlineData("\0\0\0 ftypheic", "not a JPEG, PNG or PDF")]
    [InlineData("%PDF-1.7 and the connection broke", "damaged or incomplete")]
    [InlineData("\u00ff\u00d8\u00ff<html>", "damaged or incomplete")]
    public void Only_the_content_says_what_a_file_is(string content, string refusal) =>
        Assert.Contains(refusal, RefusalOf(Encoding.Latin1.GetBytes(content)));

    [Fact]
    public void A_file_can_have_5_MB_and_a_picture_what_a_camera_of_50_megapixels_takes()
    {
        var padding = Upload.BytesMax - FileSteps.Pdf("").Length;
        Assert.Equal(Upload.Pdf, Upload.Of(FileSteps.Pdf("", padding)).MediaType);
        Assert.Contains("larger than 5 MB", RefusalOf(FileSteps.Pdf("", padding + 1)));
        Assert.Equal("image/jpeg", Upload.Of(Sized(8192, 6144)).MediaType);
        Assert.Contains("50 megapixels", RefusalOf(Sized(8192, 6145)));
        Assert.Contains("50 megapixels", RefusalOf(Sized(65535, 65535)));
    }

    [Fact]
    public void Any_bytes_are_taken_or_refused_in_words()
    {
        byte[][] starts = [Photos.PlainJpeg, Photos.PlainPng, FileSteps.Pdf("")];
        Gen.Select(Gen.Int[0, 2], Gen.Int[0, 700], Gen.Byte.Array).ForAll((int kind, int length, byte[] rest) =>
            Record.Exception(() => Upload.Of([.. starts[kind].Take(length), .. rest]))
                is null or RefusedError { Refusal.Field: "file" });
    }

    [Theory]
    [InlineData("idNumber", "123")]
    [InlineData("idNumber", "2.84E+07")]
    [InlineData("birthDate", "2026-01-13")]
    [InlineData("birthDate", "0984-07-19")]
    [InlineData("nextOfKinPhone", "ask her")]
    [InlineData("address", null)]
    public void A_mistyped_detail_is_refused_at_its_field(string field, string? value)
    {
        FileDetails details = field switch
        {
            "idNumber" => new() { IdNumber = value },
            "birthDate" => new() { BirthDate = DateOnly.ParseExact(value!, "O") },
            "nextOfKinPhone" => new() { NextOfKinPhone = value },
            _ => new() { Address = new('a', 121) },
        };
        Assert.Equal(field, Assert.Throws<RefusedError>(() => details.Checked("KE", new(2026, 1, 12))).Refusal.Field);
    }

    private static string RefusalOf(byte[] file) => Assert.Throws<RefusedError>(() => Upload.Of(file)).Refusal.Message;

    private static byte[] Sized(ushort width, ushort height)
    {
        var file = Photos.PlainJpeg;
        var frame = file.AsSpan(file.AsSpan().IndexOf((byte[])[0xFF, 0xC2]) + 5);
        System.Buffers.Binary.BinaryPrimitives.WriteUInt16BigEndian(frame, height);
        System.Buffers.Binary.BinaryPrimitives.WriteUInt16BigEndian(frame[2..], width);
        return file;
    }
}
