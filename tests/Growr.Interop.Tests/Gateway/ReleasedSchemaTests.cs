using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Gateway;

/// <summary>The API loses only what the changelog names. Compared by graphql-js.</summary>
public sealed class ReleasedSchemaTests
{
    [Fact]
    public async Task Only_what_the_changelog_names_is_gone_or_narrower()
    {
        await using var compare = JsProcess.Start(
            "breaking.mjs",
            Path.Combine(Repository.Root, "tests/Growr.Interop.Tests/Golden/schema-2.0.0.graphql"),
            Path.Combine(Repository.Root, "src/Growr.Web/Api/schema.graphql")
        );
        string[] named = [];

        var changes = (await compare.ReadAsync("compare", "the changes")).GetProperty("changes").EnumerateArray()
            .Select(change => $"{change.GetProperty("description")}");

        Assert.All(changes, change => Assert.True(named.Any(change.Contains), change));
        Assert.All(named, name =>
            Assert.Contains($"`{name}`", File.ReadAllText(Path.Combine(Repository.Root, "CHANGELOG.md"))));
    }
}
