using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Growr.Host.Tests.Support;

/// <summary>The analyzer silently ignores a ban whose symbol was renamed.</summary>
public sealed class BannedSymbolTests
{
    [Theory]
    [InlineData("BannedSymbols.txt")]
    [InlineData("tests/BannedSymbols.txt")]
    public void Every_ban_names_a_symbol_that_exists(string file)
    {
        var assemblies = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}"
            .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        var program = CSharpCompilation.Create(
            "bans", [], assemblies.Select(path => MetadataReference.CreateFromFile(path)));
        Assert.All(File.ReadLines(Path.Combine(Sources.Root, file)), ban =>
            Assert.NotEmpty(DocumentationCommentId.GetSymbolsForDeclarationId(ban.Split(';')[0], program)));
    }
}
