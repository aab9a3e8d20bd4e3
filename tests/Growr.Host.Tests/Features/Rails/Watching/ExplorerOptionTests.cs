using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Watching;

public sealed class ExplorerOptionTests
{
    [Fact]
    public void A_link_names_the_transaction_without_its_output() => Assert.Equal(
        "https://a.example/?tx=ab12",
        ExplorerOption.Parse("bitcoin=https://a.example/?tx={tx}").UrlOf("BITCOIN", "ab12:3"));

    [Theory]
    [InlineData("https://a.example/{tx}")]
    [InlineData("BITCOIN=https://a.example/tx")]
    [InlineData("BITCOIN=javascript:{tx}")]
    [InlineData("LIQUID=https://a.example/{tx}")]
    [InlineData("BITCOIN=https://a.example/{tx} BITCOIN=https://b.example/{tx}")]
    public void What_is_not_a_network_with_one_link_is_refused(string typed) =>
        Assert.Throws<UserError>(() => ExplorerOption.Parse(typed.Split(' ')));
}
