using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Growr.Host.Run;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Licences;

/// <summary>After a change of packages, run these tests with GROWR_APPROVE=1, and commit the new notices.</summary>
public sealed class ThirdPartyNoticeTests
{
    private static readonly List<ShippedPackage> Packages = ShippedPackage.ReadAll();

    [Fact]
    public void The_notices_are_up_to_date()
    {
        var path = Path.Combine(Sources.Root, "THIRD-PARTY-NOTICES.txt");
        var notices = ThirdPartyNotices.Generate(Packages);
        if (Environment.GetEnvironmentVariable("GROWR_APPROVE") == "1") File.WriteAllText(path, notices);
        Assert.True(File.ReadAllText(path) == notices, $"{path} is stale. Run this test with GROWR_APPROVE=1.");
    }

    [Theory]
    [InlineData("<license type='expression'>AGPL-3.0-only</license>")]
    [InlineData("<license type='expression'>MIT AND AGPL-3.0-only</license>")]
    [InlineData("<license type='file'>LICENSE</license>")]
    [InlineData("")]
    public void A_package_with_an_unknown_licence_is_refused(string licence)
    {
        using var folder = new TestFolder();
        folder.Write("sample.nuspec",
            $"<package><metadata><id>Sample</id><version>1</version>{licence}</metadata></package>");
        var refusal = Assert.Throws<InvalidDataException>(() => ThirdPartyNotices.Generate([new(folder.Path)]));
        Assert.StartsWith("Sample 1 has the unknown licence", refusal.Message);
    }

    [Fact]
    public void Each_version_of_a_native_library_lists_what_is_linked_into_it() =>
        AssertListed([.. Packages.Where(package => package.HasNativeCode).Select(package => package.Name)]);

    [Fact]
    public void Each_embedded_font_and_minified_file_is_listed() => AssertListed(
    [
        .. Composition.Features.Assemblies
            .SelectMany(assembly => assembly.GetManifestResourceNames())
            .Where(name => Regex.IsMatch(name, @"\.min\.|\.(ttf|otf|woff2?|wasm)$")),
    ]);

    private static void AssertListed(string[] names)
    {
        Assert.NotEmpty(names);
        Assert.All(names, name => Assert.True(
            ThirdPartyNotices.Bundled.Keys.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name)),
            $"Find out whose work {name} contains, and list it in bundled.yaml."));
    }
}
