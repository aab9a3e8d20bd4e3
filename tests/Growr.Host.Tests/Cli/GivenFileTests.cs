using System.Text;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Cli;

public sealed class GivenFileTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public static TheoryData<string> Encodings => ["utf-8", "utf-16", "utf-16BE"];

    [Theory]
    [MemberData(nameof(Encodings))]
    public void A_text_is_read_without_its_byte_order_mark(string encoding)
    {
        var file = Path.Combine(_folder.Path, "file.json");
        File.WriteAllText(file, "{\"é\":1}", Encoding.GetEncoding(encoding));
        Assert.Equal("{\"é\":1}"u8.ToArray(), GivenFile.Text(file));
    }

    [Fact]
    public void A_file_that_is_not_there_is_said_not_to_be_there()
    {
        var missing = Path.Combine(_folder.Path, "none.json");
        Assert.Equal($"There is no file {missing}.", Assert.Throws<UserError>(() => GivenFile.Text(missing)).Message);
    }

    public void Dispose() => _folder.Dispose();
}
