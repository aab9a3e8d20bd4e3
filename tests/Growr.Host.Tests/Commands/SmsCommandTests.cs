using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.SmsGatewaySim;

namespace Growr.Host.Tests.Commands;

[Slow]
public sealed class SmsCommandTests
{
    private const string Phone = "+254711000011";

    [Fact]
    public async Task Each_sender_of_the_environment_sends_a_message_and_a_refusal_says_what_to_do()
    {
        await using var sim = await StartAsync();
        var variables = new Dictionary<string, string>
        {
            ["GROWR_SMS"] = AfricasTalking,
            ["GROWR_SMS_TOKEN"] = Token,
            ["GROWR_SMS_CODES_FROM"] = "CODES",
        };
        string[] arguments = ["sms", "test", "--phone", Phone, "--sms-api", sim.Url];
        await using var taken = GrowrProcess.StartWith(variables, arguments);
        Assert.Equal("The gateway has taken the test message as id1.", await taken.LineAsync());
        Assert.Equal(0, (await taken.EndAsync()).ExitCode);
        Assert.Equal([(Phone, null), (Phone, "CODES")], sim.Got.Select(one => (one.To, one.From)));
        sim.Instead = Recipient(405, "InsufficientBalance");
        await using var refused = GrowrProcess.StartWith(variables, arguments);
        Assert.EndsWith("405 InsufficientBalance). Top up the account.",
            (await refused.EndAsync()).Error(UserError.Failure));
    }

    [Fact]
    public async Task A_node_warns_of_one_sender_and_shows_its_counters_before_the_first_failure()
    {
        await using var sim = await StartAsync();
        using var folder = new TestFolder();
        await using var node = GrowrProcess.StartWith("GROWR_SMS_TOKEN", Token, "run", "--json", "--data", folder.Path,
            "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--metrics", "127.0.0.1:0",
            "--sms", Twilio, "--sms-from", "NEWS", "--sms-api", sim.Url);
        await node.SaysAsync("--sms-codes-from");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        Assert.Matches("""growr_sms_failed_total\{.*reason="no_credit"\} 0""",
            await http.GetStringAsync((await node.JsonAsync()).GetProperty("metrics").GetString()));
    }

    [Fact]
    public async Task A_gateway_that_is_given_by_its_address_can_be_tried_too()
    {
        await using var inbox = await TextInbox.OpenAsync();
        await InProcess.RunAsync("sms", "test", "--phone", Phone, "--sms", $"{inbox.Url}");
        Assert.Equal(["Growr: this is a test message."], inbox.Unread(Phone));
    }
}
