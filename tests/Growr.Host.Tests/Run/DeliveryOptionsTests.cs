using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Run;

public sealed class DeliveryOptionsTests
{
    [Theory]
    [InlineData("smtp://127.0.0.1:2525", "127.0.0.1", 2525, false, null)]
    [InlineData("smtp://node@mail.example.org", "mail.example.org", 587, false, "node")]
    [InlineData("smtps://node%40example.org@mail.example.org", "mail.example.org", 465, true, "node@example.org")]
    public void A_mail_server_is_read(string text, string host, int port, bool isTls, string? user) =>
        Assert.Equal((host, port, isTls, user, "node@example.org"), DeliveryOptions.Smtp(text, "node@example.org") is var read ? (read.Host, read.Port, read.IsTls, read.User, read.From) : default);

    [Theory]
    [InlineData("http://mail.example.org", "node@example.org", "--smtp does not name a mail server")]
    [InlineData("smtp://", "node@example.org", "--smtp does not name a mail server")]
    [InlineData("smtp://node:secret@mail.example.org", "node@example.org", "must not contain a password")]
    [InlineData("smtp://mail.example.org", "nobody", "is not an e-mail address")]
    public void What_is_no_mail_server_is_refused_without_repeating_secrets(string text, string from, string message)
    {
        var refused = Assert.Throws<UserError>(() => DeliveryOptions.Smtp(text, from));
        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://login.example/token", null, "a secret", "OAuth needs")]
    [InlineData(null, "growr", "a secret", "OAuth needs")]
    [InlineData("https://login.example/token", "growr", null, "OAuth needs")]
    [InlineData("http://login.example/token", "growr", "a secret", "needs an address with HTTPS")]
    public void OAuth_needs_all_its_parts_and_sends_no_secret_in_plain(
        string? tokenUrl, string? clientId, string? secret, string message)
    {
        var server = DeliveryOptions.Smtp("smtp://mail.example.org", "node@example.org") with { Password = secret };
        var refused = Assert.Throws<UserError>(() => DeliveryOptions.WithOAuth(server, tokenUrl, clientId));
        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://sms.example.org/send")]
    [InlineData("ftp://127.0.0.1/send")]
    [InlineData("https://user:secret@sms.example.org/")]
    [InlineData("send")]
    public void Text_messages_go_nowhere_in_plain(string text) => Assert.Contains("--sms does not name a gateway", Assert.Throws<UserError>(() => SmsOptionsTests.Read($"--sms {text}")).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("http://127.0.0.1:8081/send")]
    [InlineData("https://sms.example.org/send")]
    public void A_gateway_is_read(string text) => Assert.Equal(new Uri(text), SmsOptionsTests.Read($"--sms {text}").Url);

    [Fact]
    public async Task A_mail_server_needs_an_address_mails_are_from()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync("run", "--data", Path.Combine(folder.Path, "data"), "--http", "127.0.0.1:0", "--smtp", "smtp://127.0.0.1:2525");
        Assert.Contains("need each other", refused.Error(UserError.Usage), StringComparison.Ordinal);
    }
}
