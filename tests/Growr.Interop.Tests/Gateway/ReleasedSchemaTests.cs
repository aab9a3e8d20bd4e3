using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Gateway;

/// <summary>The API only grows: programs written against a release go on working. Compared by graphql-js.</summary>
public sealed class ReleasedSchemaTests
{
    [Fact]
    public async Task Nothing_that_the_last_release_offered_is_gone_or_narrower()
    {
        await using var compare = JsProcess.Start(
            "breaking.mjs",
            Path.Combine(Repository.Root, "tests/Growr.Interop.Tests/Golden/schema-1.5.0.graphql"),
            Path.Combine(Repository.Root, "src/Growr.Web/Api/schema.graphql")
        );
        Assert.Equal("[]", (await compare.ReadAsync("compare", "the changes")).GetProperty("changes").GetRawText());
    }
}
