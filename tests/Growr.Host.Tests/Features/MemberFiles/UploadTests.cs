using System.Text;
using Growr.Features.MemberFiles;
using Growr.Host.Tests.Features.Core.Pictures;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.MemberFiles;

public sealed class UploadTests
{
    [Theory]
    [InlineData("", "is empty")]
    [InlineData("<svg xmlns=\"http://www.w3.org/2000/svg\"><script/></svg>", "not a JPEG, PNG or PDF")]
    [InlineData("<html>%PDF-1.4 %%EOF", "not a JPEG, PNG or PDF")]
    [InlineData("PK\u0003\u0004word/document.xml", "not a JPEG, PNG or PDF")]
    [InlineData("\0\0\0 ftypheic", "HEIC format")]
    [InlineData("\0\0\0 ftypmif1", "HEIC format")]
    [InlineData("\0\0\0 ftypavif", "AVIF format")]
    [InlineData("RIFF\0\0\0\0WEBPVP8 ", "WebP format")]
    [InlineData("II*\0", "TIFF format")]
    [InlineData("MM\0*", "TIFF format")]
    [InlineData("GIF89a", "GIF format")]
    [InlineData("BM6\0\0\0\0\0\0\06", "BMP format")]
    [InlineData("%PDF-1.7 and the connection broke", "damaged or incomplete")]
    [InlineData("\u00ff\u00d8\u00ff<html>", "damaged or incomplete")]
    public async Task Only_the_content_says_what_a_file_is(string content, string refusal) =>
        Assert.Contains(refusal, await RefusalAsync(Encoding.Latin1.GetBytes(content)));

    [Fact]
    public async Task A_PDF_can_have_5_MB_and_a_picture_30()
    {
        var padding = Upload.BytesMax - FileSteps.Pdf("").Length;
        Assert.Equal(Upload.Pdf, (await ReadAsync(FileSteps.Pdf("", padding))).MediaType);
        Assert.Contains("larger than 5 MB", await RefusalAsync(FileSteps.Pdf("", padding + 1)));
        var photo = Photos.PlainJpeg;
        Array.Resize(ref photo, 30 * 1024 * 1024);
        Assert.Equal("image/jpeg", (await ReadAsync(photo)).MediaType);
        Assert.Contains("larger than 30 MB", await RefusalAsync([.. photo, 0]));
    }

    [Fact]
    public async Task Any_change_of_a_file_is_refused_in_words_or_gives_one_without_its_place()
    {
        byte[][] files = [Photos.JpegWithPosition, Photos.PngWithPosition, FileSteps.Pdf("")];
        var dice = new Random(Depth.Seed);
        for (var round = 0; round < Depth.Pick(500, 5_000, 50_000); round++)
        {
            var file = files[round % files.Length];
            var at = dice.Next(file.Length);
            var added = new byte[dice.Next(5)];
            dice.NextBytes(added);
            var rest = file.Skip(at + (dice.Next(3) > 0 ? added.Length : dice.Next(file.Length)));
            var fault = await Record.ExceptionAsync(async () =>
                Assert.Equal(-1, (await ReadAsync([.. file[..at], .. added, .. rest])).Content.IndexOf(Photos.Place)));
            Assert.True(fault is null or RefusedError { Refusal.Field: "file" }, $"Round {round}: {fault}");
        }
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

    private static Task<Upload> ReadAsync(byte[] file) => Upload.ReadAsync(Camera.Sent(file));

    private static async Task<string> RefusalAsync(byte[] file) =>
        (await Assert.ThrowsAsync<RefusedError>(() => ReadAsync(file))).Refusal.Message;
}
