using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Documents;

namespace Growr.Host.Tests.Features.Documents;

public sealed class DocumentStoreTests : IDisposable
{
    private static readonly TenantId Tenant = new("ahero");
    private readonly TestFolder _folder = new();
    private readonly SignableDocument _document = DocumentSamples.Agreement();

    [Fact]
    public void A_document_is_kept_once_with_its_first_signatures_also_after_a_restart()
    {
        Store.Keep(Tenant, _document, () => ["first"]);
        Store.Keep(Tenant, _document, () => ["second"]);
        var found = Store.Find(Tenant, _document.Hash)!;
        Assert.Equal(_document.Content, found.Content);
        Assert.Equal(["first"], found.Signatures);
        Assert.Null(Store.Find(new TenantId("bomet"), _document.Hash));
        Assert.Null(Store.Find(Tenant, new string('0', 64)));
    }

    [Fact]
    public void A_signature_is_added_once_and_the_document_stays_what_it_was()
    {
        Store.Keep(Tenant, _document, () => ["first"]);
        for (var i = 0; i < 2; i++) Store.Add(Tenant, _document.Hash, "second");
        var found = Store.Find(Tenant, _document.Hash)!;
        Assert.Equal(_document.Content, found.Content);
        Assert.Equal(["first", "second"], found.Signatures);
    }

    [Fact]
    public void What_was_cut_short_is_made_again()
    {
        Directory.CreateDirectory(Path.Combine(_folder.Path, "ahero"));
        File.WriteAllText(Path.Combine(_folder.Path, "ahero", $"{_document.Hash}.json.new"), "{");
        Store.Keep(Tenant, _document, () => []);
        Assert.NotNull(Store.Find(Tenant, _document.Hash));
    }

    [Theory]
    [InlineData("{")]
    [InlineData("null")]
    [InlineData("""{"title":"t","content":"AAAA","signatures":[]}""")]
    public void A_damaged_file_is_not_passed_off_as_what_was_signed(string text)
    {
        Store.Keep(Tenant, _document, () => []);
        File.WriteAllText(Path.Combine(_folder.Path, "ahero", $"{_document.Hash}.json"), text);
        Assert.Throws<InvalidDataException>(() => Store.Find(Tenant, _document.Hash));
    }

    public void Dispose() => _folder.Dispose();

    private DocumentStore Store => new(_folder.Path);
}
