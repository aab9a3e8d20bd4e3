using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>Compares what MSBuild reads with what the Dockerfile copies. Only the deep run builds the image.</summary>
public sealed class ImageSourcesTests
{
    private static readonly string[] IgnoreRules =
        [.. File.ReadLines(Path.Combine(Sources.Root, ".dockerignore")).Where(line => line is not ([] or ['#', ..]))];

    // A file counts only if it has the same place in the image as in the checkout.
    private static readonly string[] Copied =
    [
        .. from line in DeployFile.Text("container/Dockerfile").Split('\n')
           where Regex.IsMatch(line, "^COPY [^-]")
           let words = line.Split(' ')
           from source in words[1..^1]
           where words[^1] == (Directory.Exists(Path.Combine(Sources.Root, source)) ? source : "./")
           select source,
    ];

    [Fact, Requires(Need.Build)]
    public async Task The_image_copies_all_that_its_program_is_built_from()
    {
        var inputs = (await Bash.RunAsync(ListInputs, Sources.Root)).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.All(
            [".cs", ".razor", ".ttf", ".csproj", "Directory.Packages.props", ".editorconfig", "LICENSE", "NOTICES.txt"],
            ending => Assert.Contains(inputs, file => file.EndsWith(ending, StringComparison.Ordinal)));
        Assert.All(inputs, file => Assert.True(IsInImage(file)));
        Assert.All(Copied, source => Assert.Contains(inputs, file => Covers(source, file)));
    }

    [Theory]
    [InlineData("deploy/compose/self-hosted/.env")]
    [InlineData("growr-data/primary.key")]
    [InlineData("src/Growr.Host/growr-data/primary.key")]
    [InlineData("src/Growr.Host/obj/project.assets.json")]
    public void Secrets_and_built_files_do_not_reach_the_engine(string file) => Assert.True(IsIgnored(file));

    private static bool IsInImage(string file) => !IsIgnored(file) && Copied.Any(source => Covers(source, file));

    private static bool IsIgnored(string file) =>
        IgnoreRules.LastOrDefault(rule => Covers(rule.TrimStart('!'), file)) is [not '!', ..];

    /// <summary>Whether one of Docker's patterns names the file or a folder above it.</summary>
    private static bool Covers(string pattern, string file) =>
        Regex.IsMatch(file, $"^{Regex.Escape(pattern).Replace(@"\*\*/", "(.*/)?").Replace(@"\*", "[^/]*")}(/|$)");

    // The items and imports of each project that are in the checkout, except those that a restore makes.
    private const string ListInputs = """
        echo global.json
        items=Compile,Content,EmbeddedResource,None,AdditionalFiles,EditorConfigFiles,ProjectReference
        for project in src/*/*.csproj; do
          dotnet msbuild "$project" -getItem:$items | sed -nE 's/^ *"FullPath": "(.*)",$/\1/p'
          dotnet msbuild "$project" -preprocess | tr -d '\r' | grep '^/'
        done | xargs -d '\n' realpath -m --relative-base=. | grep -vE '^/|/(obj|growr-data)/' | sort -u
        """;
}
