using System.Text.Json.Nodes;
using Growr.Features.Accounts.Social;

namespace Growr.Host.Tests.Features.Accounts.Social;

public sealed class SocialTokensTests
{
    [Theory]
    [InlineData("k2")]
    [InlineData(null)]
    public async Task People_come_in_after_their_provider_has_changed_its_key(string? name)
    {
        await using var provider = await FakeProvider.OpenAsync();
        using var client = provider.Client();
        if (name is null)
            provider.ChangeKey(null);
        Assert.Equal("s1", (await ExchangeAsync(client)).Subject);
        provider.ChangeKey(name);
        Assert.Equal("s1", (await ExchangeAsync(client)).Subject);
    }

    [Fact]
    public async Task What_a_provider_said_counts_for_a_day_while_it_is_away()
    {
        await using var provider = await FakeProvider.OpenAsync();
        using var client = provider.Client();
        provider.IsAway = true;
        Assert.True((await Assert.ThrowsAsync<SocialException>(() => client.KnownAsync())).IsOurs);
        provider.IsAway = false;
        provider.Clock.Now += TimeSpan.FromSeconds(5);
        var known = await client.KnownAsync();
        provider.IsAway = true;
        provider.Clock.Now += TimeSpan.FromHours(23);
        Assert.Same(known, await client.KnownAsync());
        provider.Clock.Now += TimeSpan.FromHours(1);
        await Assert.ThrowsAsync<SocialException>(() => client.KnownAsync());
    }

    [Theory]
    [InlineData("""{ "sub": "s1", "email": "a@funds.example", "email_verified": true }""", "a@funds.example")]
    [InlineData("""{ "sub": "s1", "email": "a@funds.example", "email_verified": "true" }""", "a@funds.example")]
    [InlineData("""{ "sub": "s1", "email": "a@funds.example", "email_verified": false }""", null)]
    [InlineData("""{ "sub": "s1", "email": "a@funds.example" }""", null)]
    [InlineData("""{ "sub": "s1" }""", null)]
    public async Task An_address_that_is_not_in_the_ID_token_is_asked_for(string told, string? expected)
    {
        await using var provider = await FakeProvider.OpenAsync();
        using var client = provider.Client();
        provider.UserInfo = JsonNode.Parse(told)!.AsObject();
        var person = await ExchangeAsync(client);
        Assert.Null(person.Email);
        Assert.Equal(expected, (await client.AskForEmailAsync(person))?.Value);
    }

    [Theory]
    [InlineData("email_verified", true, true)]
    [InlineData("email_verified", "yes", false)]
    [InlineData("xms_edov", true, true)]
    [InlineData("xms_edov", "1", true)]
    [InlineData("xms_edov", false, false)]
    public async Task An_address_in_the_ID_token_counts_when_its_provider_has_verified_it(
        string claim,
        object value,
        bool counts
    )
    {
        await using var provider = await FakeProvider.OpenAsync();
        using var client = provider.Client();
        (provider.Claims["email"], provider.Claims[claim]) = ("a@funds.example", value);
        Assert.Equal(counts ? "a@funds.example" : null, (await ExchangeAsync(client)).Email?.Value);
    }

    [Theory]
    [InlineData("""{ "sub": "s2", "email": "a@funds.example", "email_verified": true }""")]
    [InlineData("""{ "email": "a@funds.example", "email_verified": true }""")]
    public async Task An_address_of_somebody_else_lets_nobody_in(string told)
    {
        await using var provider = await FakeProvider.OpenAsync();
        using var client = provider.Client();
        provider.UserInfo = JsonNode.Parse(told)!.AsObject();
        var person = await ExchangeAsync(client);
        Assert.False((await Assert.ThrowsAsync<SocialException>(() => client.AskForEmailAsync(person))).IsOurs);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("""["client_secret_post", "client_secret_basic"]""", true)]
    [InlineData("""["client_secret_post", "private_key_jwt"]""", false)]
    public async Task The_client_proves_itself_as_the_provider_takes_it(string? methods, bool isInHeader)
    {
        await using var provider = await FakeProvider.OpenAsync();
        if (methods is not null)
            provider.More["token_endpoint_auth_methods_supported"] = JsonNode.Parse(methods);
        using var client = provider.Client();
        await ExchangeAsync(client);
        var (header, form) = provider.LastClient;
        Assert.Equal(isInHeader, header?.StartsWith("Basic ", StringComparison.Ordinal) == true);
        Assert.Equal(
            !isInHeader,
            form.Contains("client_id=growr&client_secret=client+secret", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_provider_may_compress_what_it_says_and_end_its_name_with_a_slash()
    {
        await using var provider = await FakeProvider.OpenAsync();
        provider.Compresses = true;
        using var client = provider.Client($"{provider.Issuer}/");
        Assert.Equal("s1", (await ExchangeAsync(client)).Subject);
    }

    private static Task<SocialPerson> ExchangeAsync(SocialTokens client) =>
        client.ExchangeAsync("code", "http://127.0.0.1:9/signed-in", "verifier", FakeProvider.Nonce);
}
