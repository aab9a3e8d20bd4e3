using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;

namespace Growr.Actors.Tests.Identity.Sessions;

public sealed class SessionTokenTests
{
    private static readonly EntityId Session = SessionGateway.IdOf(new TenantId("coop"), "s-1");

    [Fact]
    public void A_token_is_read_as_it_was_written()
    {
        var token = SessionToken.New(Session);
        Assert.True(SessionToken.TryParse(token.Reveal(), out var read));
        Assert.Equal((token.Session, token.Hash), (read.Session, read.Hash));
    }

    [Fact]
    public void Two_tokens_of_a_session_have_nothing_in_common() => Assert.NotEqual(SessionToken.New(Session).Hash, SessionToken.New(Session).Hash);

    [Fact]
    public void A_token_that_is_printed_by_mistake_shows_no_secret()
    {
        var token = SessionToken.New(Session);
        Assert.DoesNotContain(token.Reveal().Split('~')[2], $"{token}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("a~b")]
    [InlineData("a~b~c")]
    [InlineData("a/b~c~AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("a~b~AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=")]
    public void What_is_no_token_is_not_read(string text) => Assert.False(SessionToken.TryParse(text, out _));

    [Fact]
    public void Any_text_may_come() => Gen.String.ForAll(text => { SessionToken.TryParse(text, out _); });
}
