using System.Net;
using System.Net.Sockets;
using System.Web;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Delivery.Gateways;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Microsoft.AspNetCore.Http;
using static Growr.Host.Tests.Support.SmsGatewaySim;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class GatewayPostTests : IAsyncLifetime
{
    private const string Phone = "+254711000091", Text = "5 + 5 & é = 100%";
    private SmsGatewaySim _sim = null!;

    public async ValueTask InitializeAsync() => _sim = await StartAsync();

    public ValueTask DisposeAsync() => _sim.DisposeAsync();

    [Theory, InlineData(AfricasTalking), InlineData(Twilio)]
    public async Task News_and_codes_go_out_from_their_own_senders(string gateway)
    {
        using var post = _sim.Settings(gateway).Open(null);
        Assert.Equal(("id1", "id2"), (await SendAsync(post, isNews: true), await SendAsync(post)));
        Assert.Equal(
            [(Phone, Text, "NEWS"), (Phone, Text, "CODES")], _sim.Got.Select(one => (one.To, one.Text, one.From)));
    }

    [Fact]
    public async Task Twilio_is_told_the_messaging_service_and_where_to_report()
    {
        using var post = (_sim.Settings(Twilio) with { From = $"MG{Zeros}", CodesFrom = null })
            .Open("https://node.example.org");
        await SendAsync(post);
        var got = Assert.Single(_sim.Got);
        Assert.Equal((null, $"MG{Zeros}"), (got.From, got.Form["MessagingServiceSid"]));
        Assert.Equal($"https://node.example.org/sms/{Handset.Secret}", got.Form["StatusCallback"]);
    }

    [Theory]
    [InlineData(401, "RiskHold", "Rejected, final")]
    [InlineData(402, "InvalidSenderId", "WrongSettings")]
    [InlineData(403, "InvalidPhoneNumber", "InvalidNumber, final")]
    [InlineData(405, "InsufficientBalance", "NoCredit")]
    [InlineData(406, "UserInBlacklist", "Blocked, final")]
    [InlineData(501, $"No way to {Phone}", "GatewayUnavailable")]
    public async Task The_status_of_the_recipient_counts_and_not_the_201(int code, string status, string expected) =>
        Assert.Equal(expected, await FaultAsync(_sim.Settings(AfricasTalking), Recipient(code, status)));

    [Theory]
    [InlineData(400, 21610, "Blocked, final")]
    [InlineData(400, 21211, "InvalidNumber, final")]
    [InlineData(400, 21635, "InvalidNumber, final")]
    [InlineData(400, 21999, "Rejected, final")]
    [InlineData(404, 20404, "WrongSettings")]
    [InlineData(400, 21659, "WrongSettings")]
    [InlineData(400, 21601, "WrongSettings")]
    [InlineData(400, 21705, "WrongSettings")]
    [InlineData(400, 21408, "WrongSettings")]
    [InlineData(429, 20429, "GatewayUnavailable")]
    [InlineData(500, 20500, "Unconfirmed")]
    public async Task The_error_code_of_Twilio_decides(int status, int code, string expected) =>
        Assert.Equal(expected, await FaultAsync(_sim.Settings(Twilio), Error(status, code)));

    [Theory]
    [InlineData(AfricasTalking, 201, """{"SMSMessageData":{"Message":"InvalidSenderId","Recipients":[]}}""", "WrongSettings")]
    [InlineData(AfricasTalking, 201, """{"SMSMessageData":{"Recipients":[7]}}""", "Unconfirmed")]
    [InlineData(AfricasTalking, 504, "<html>", "Unconfirmed")]
    [InlineData(AfricasTalking, 503, "", "GatewayUnavailable")]
    [InlineData(Twilio, 200, "<html>", "Unconfirmed")]
    [InlineData(Twilio, 201, """{"sid":"SM1","status":"failed","error_code":30002}""", "NoCredit")]
    public async Task No_other_answer_counts_as_taken(string gateway, int status, string body, string expected) =>
        Assert.Equal(expected, await FaultAsync(_sim.Settings(gateway), Answer(status, body)));

    [Theory, InlineData(AfricasTalking), InlineData(Twilio)]
    public async Task A_wrong_token_can_be_fixed(string gateway) =>
        Assert.Equal("WrongSettings", await FaultAsync(_sim.Settings(gateway) with { Token = "another" }));

    [Fact]
    public async Task A_line_that_is_cut_leaves_a_doubt_and_the_client_does_not_repeat_by_itself()
    {
        using var post = _sim.Settings(Twilio).Open(null);
        await SendAsync(post);
        _sim.Instead = Cut;
        Assert.True((await Assert.ThrowsAsync<UndeliveredException>(() => SendAsync(post))).MayBeTaken);
        Assert.Equal(2, _sim.Got.Count);
    }

    [Fact]
    public async Task Without_a_connection_nothing_was_sent()
    {
        using var deaf = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        deaf.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Assert.Equal("GatewayUnavailable",
            await FaultAsync(_sim.Settings(Twilio) with { Url = new($"http://{deaf.LocalEndPoint}") }));
    }

    [Theory]
    [InlineData("id=1&phoneNumber=2&status=Buffered", "Progress")]
    [InlineData("id=1&phoneNumber=2&status=Expired", "PhoneUnreachable")]
    [InlineData("id=1&phoneNumber=2&status=Rejected&failureReason=UserDoesNotExist", "InvalidNumber")]
    [InlineData("id=1&phoneNumber=2&status=Failed&failureReason=InsufficientCredit", "Rejected")]
    [InlineData("id=1&phoneNumber=2&status=Success&from=2&text=STOP", "Reply")]
    [InlineData("MessageSid=1&From=2&MessageStatus=sent", "Progress")]
    [InlineData("MessageSid=1&From=2&MessageStatus=undelivered&ErrorCode=30003", "PhoneUnreachable")]
    [InlineData("MessageSid=1&From=2&MessageStatus=failed", "Rejected")]
    [InlineData("MessageSid=1&From=2&SmsStatus=received&Body=ACHA", "Reply")]
    [InlineData("phoneNumber=2", "")]
    public void A_callback_is_known_by_its_fields(string form, string expected)
    {
        var read = SmsCallback.Read(HttpUtility.ParseQueryString(form).Get);
        Assert.Equal(expected, read is SmsCallback.Report report ? $"{report.Problem}" : $"{read}");
    }

    private async Task<string> FaultAsync(SmsSettings settings, RequestDelegate? answer = null)
    {
        _sim.Instead = answer;
        using var post = settings.Open(null);
        var fault = await Assert.ThrowsAsync<UndeliveredException>(() => SendAsync(post));
        Assert.DoesNotContain(Phone[1..], fault.Message);
        return $"{fault.Problem}{(fault.IsFinal ? ", final" : "")}";
    }

    private static Task<string?> SendAsync(IPost post, bool isNews = false) => post.SendAsync(
        Contact.Phone(Phone)!, new("", Text) { IsNews = isNews }, "key", TestContext.Current.CancellationToken);
}
