using Growr.Features.Accounts.Delivery;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.SmsGatewaySim;

namespace Growr.Host.Tests.Run;

/// <summary>Options are only read here: nothing is sent.</summary>
public sealed class SmsOptionsTests
{
    [Theory]
    [InlineData(AfricasTalking, "api.africastalking.com")]
    [InlineData("africastalking:sandbox", "api.sandbox.africastalking.com")]
    [InlineData($"{Twilio} --sms-from A", "api.twilio.com")]
    public void A_name_stands_for_the_address_of_its_gateway(string gateway, string host) =>
        Assert.Equal($"https://{host}/", $"{Read($"--sms {gateway}").Url}");

    [Theory]
    [InlineData("--sms africastalking", Token, "needs your account")]
    [InlineData($"--sms twilio:{Token}", Token, "begins with AC")]
    [InlineData($"--sms vonage:{Token}", Token, "africastalking:USERNAME or twilio:ACCOUNT_SID")]
    [InlineData($"--sms {AfricasTalking}", null, "GROWR_SMS_TOKEN")]
    [InlineData($"--sms {AfricasTalking}", $"{Token}\r", "without spaces")]
    [InlineData($"--sms {Twilio}", Token, "needs a sender")]
    [InlineData($"--sms {AfricasTalking} --sms-api http://sms.example.org", Token, "needs an https address")]
    [InlineData("--sms https://sms.example.org --sms-codes-from A", Token, "only with a named gateway")]
    public void A_mistake_is_named_without_the_token(string options, string? token, string said)
    {
        var error = Assert.Throws<UserError>(() => Read(options, token)).Message;
        Assert.Contains(said, error);
        Assert.DoesNotContain(Token, error);
    }

    [Theory]
    [InlineData("A", "https://node.example.org", "--sms-codes-from")]
    [InlineData("B", "https://umbrel.local:4974", "--public-url")]
    [InlineData("B", NodeSettings.PublicUrlDefault, "--public-url")]
    [InlineData("B", "https://node.example.org", "^$")]
    public void Twilio_with_one_sender_or_without_a_public_address_gets_a_warning(string codes, string url, string said)
    {
        var settings = Read($"--sms {Twilio} --sms-from A --sms-codes-from {codes} --sms-replies {Handset.Secret}");
        Assert.Matches(said, SmsOptions.Warnings(settings with { SendsNews = true }, url).SingleOrDefault(""));
    }

    internal static SmsSettings Read(string options, string? token = Token) => SmsOptions.Read(
        name => options.Split(' ').Chunk(2).FirstOrDefault(pair => pair[0] == name)?[1], () => token)!;
}
