using System.CommandLine;
using Growr.Actors.Common;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary><c>growr sms test</c>: sends a text message as a node with the same settings would.</summary>
internal static class SmsCommand
{
    public static Command Build(TextWriter output)
    {
        var phone = new Option<string>("--phone")
        {
            Description = "The number that gets the message, with + and the country code.",
            HelpName = "NUMBER",
            Required = true,
        };
        var publicUrl = new Option<string?>("--public-url")
        {
            Description = "The node's public address, which Twilio must accept for delivery reports.",
            HelpName = "URL",
        };
        var test = new Command("test", "Send one test message from each sender.") { phone, publicUrl };
        SmsOptions.AddTo(test);
        test.SetAction(async (arguments, stop) =>
        {
            var to = Contact.Stored(UssdCommand.ReadPhone(arguments.GetValue(phone)!));
            var settings = SmsOptions.Read(arguments)
                ?? throw new UserError($"The gateway is missing. Add --sms {SmsOptions.Forms}.", UserError.Usage);
            using var post = settings.Open(OptionVariables.ValueOf(arguments, publicUrl.Name));
            await output.WriteLineAsync(await SendAsync(post, to, isNews: true, stop));
            if (settings.CodesFrom is not null)
                await output.WriteLineAsync(await SendAsync(post, to, isNews: false, stop));
            await output.WriteLineAsync("Now look at the phone: the mobile network can still drop a message.");
            return 0;
        });
        return new Command("sms", "Test the SMS gateway.") { test };
    }

    private static async Task<string> SendAsync(IPost post, Contact to, bool isNews, CancellationToken stop)
    {
        var what = isNews ? "test message" : "test message from the sender of codes";
        try
        {
            var letter = new Letter("", $"Growr: this is a {what}.") { IsNews = isNews };
            var id = await post.SendAsync(to, letter, Ids.NewRandom(), stop);
            return $"The gateway has taken the {what}{(id is null ? "" : $" as {Printable.Text(id)}")}.";
        }
        catch (UndeliveredException fault)
        {
            throw new UserError($"The {what} failed: {fault.Message}. {Remedy(fault.Problem)}");
        }
    }

    private static string Remedy(MessageProblem problem) => problem switch
    {
        MessageProblem.Blocked => "Allow the sender on that phone, or try another phone.",
        MessageProblem.InvalidNumber => "Check --phone.",
        MessageProblem.NoCredit => "Top up the account.",
        MessageProblem.WrongSettings => $"Compare --sms, the sender and {SmsOptions.TokenVariable} with your account.",
        MessageProblem.GatewayUnavailable => "Check this machine's way to the gateway, and try again.",
        _ => "Look for the message in the gateway's own log.",
    };
}
