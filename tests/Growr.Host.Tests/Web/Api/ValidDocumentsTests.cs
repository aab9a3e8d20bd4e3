using GraphQLParser;
using Growr.Web.Api;

namespace Growr.Host.Tests.Web.Api;

public sealed class ValidDocumentsTests
{
    [Theory]
    [InlineData(10, 300)]
    [InlineData(DocumentSize.CharactersMax, 32)]
    public void Documents_are_kept_up_to_a_number_and_a_total_length(int length, int kept)
    {
        var valid = new ValidDocuments();
        var texts = Enumerable.Range(0, kept + 1).Select(number => $"{{ a{number} }}".PadRight(length)).ToArray();
        foreach (var text in texts[..kept]) valid.Keep(text, Parser.Parse(text));
        Assert.All(texts[..kept], text => Assert.NotNull(valid.Find(text)));

        valid.Keep(texts[kept], Parser.Parse(texts[kept]));
        Assert.Equal([texts[kept]], texts.Where(text => valid.Find(text) is not null));
    }
}
