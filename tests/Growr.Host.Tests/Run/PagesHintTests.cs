using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Tests.Run;

public sealed class PagesHintTests
{
    [Theory]
    [InlineData("http://0.0.0.0:8080", "https://loans.example.org", true, "https://loans.example.org/setup")]
    [InlineData("http://127.0.0.1:8080", "https://loans.example.org/", false, "https://loans.example.org/")]
    [InlineData("http://127.0.0.1:8080", NodeSettings.PublicUrlDefault, true, "http://127.0.0.1:8080/setup")]
    [InlineData("https://[::]:8443", NodeSettings.PublicUrlDefault, false, "https://localhost:8443/")]
    public void People_get_an_address_that_a_browser_can_open(string at, string url, bool isNew, string shown) =>
        Assert.Equal($"Open {shown} in a browser.", PagesHint.Of(new(at), url, isNew));

    [Fact]
    public void A_node_without_pages_names_the_settings_that_turn_them_on() => Assert.Matches(
        "--http .* GROWR_HTTP=.* GROWR_HTTP_PROXY .* GROWR_PUBLIC_URL ",
        PagesHint.Of(null, NodeSettings.PublicUrlDefault, needsSetup: false));
}
