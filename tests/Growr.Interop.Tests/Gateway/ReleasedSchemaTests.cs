using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Gateway;

/// <summary>The API only grows: programs written against a release go on working. Compared by graphql-js.</summary>
public sealed class ReleasedSchemaTests
{
    [Theory]
    [InlineData("1.0.0")]
    [InlineData("1.2.0")]
    [InlineData("1.3.0")]
    [InlineData("1.4.0")]
    public async Task Nothing_that_a_release_offered_is_gone_or_narrower(string release)
    {
        await using var compare = JsProcess.Start(
            "breaking.mjs",
            Path.Combine(Repository.Root, $"tests/Growr.Interop.Tests/Golden/schema-{release}.graphql"),
            Path.Combine(Repository.Root, "src/Growr.Web/Api/schema.graphql")
        );
        Assert.Equal("[]", (await compare.ReadAsync("compare", "the changes")).GetProperty("changes").GetRawText());
    }
}
