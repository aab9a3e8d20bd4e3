using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Erasures;
using Growr.Features.Notifications;
using Growr.Features.Payments;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Portals;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Support.SmsGatewaySim;

namespace Growr.Host.Tests.Features.Texts;

/// <summary>A node that sends through Africa's Talking or Twilio.</summary>
[Slow]
public sealed class NamedGatewayTests(PostgresServer server) : IAsyncLifetime
{
    private const string Receipt = "We received KES 500.";
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });

    private SmsGatewaySim _sim = null!;
    private PortalNode _portal = null!;
    private Lender _lender = null!;
    private Member _member = null!;
    private Uri _node = null!;

    private string Phone => Uri.EscapeDataString(_member.Phone);
    private List<Message> Receipts => [.. _sim.Got.Where(one => one.Text == Receipt)];

    public async ValueTask InitializeAsync() => _sim = await StartAsync();

    public async ValueTask DisposeAsync()
    {
        if (_portal is not null)
            await _portal.DisposeAsync();
        await _sim.DisposeAsync();
    }

    [Fact]
    public async Task A_receipt_waits_for_credit_but_one_that_may_have_left_is_not_sent_again()
    {
        await OpenAsync(AfricasTalking);
        using var listener = Listen(out var counted);
        _sim.Instead = Recipient(405, "InsufficientBalance");
        await SendReceiptAsync();
        Assert.Equal((false, null, MessageProblem.NoCredit), await StatusAsync());
        Assert.Equal(MessageProblem.NoCredit, await _lender.AskAsync(new GetMessageProblem()));
        _sim.Instead = Cut;
        await PassAsync(minutes: 1);
        _sim.Instead = null;
        await PassAsync(minutes: 60);
        Assert.Equal(["NEWS", "NEWS"], Receipts.Select(one => one.From));
        Assert.Equal((false, null, MessageProblem.Unconfirmed), await StatusAsync());
        Assert.Equal(["no_credit", "unconfirmed"], counted);
        await _lender.InviteAsync("Grace Atieno");
        await _portal.Node.IdleAsync();
        Assert.Null(await _lender.AskAsync(new GetMessageProblem()));
    }

    [Fact]
    public async Task A_receipt_whose_node_ended_before_the_answer_is_not_sent_again()
    {
        await OpenAsync(Twilio);
        _sim.Instead = http => Task.Delay(Timeout.Infinite, http.RequestAborted);
        await _lender.Gate.Get<TextQueue>().AddAsync(await UserAsync(), "receipt", MessageKind.News, Receipt);
        await Wait.UntilAsync(() => Receipts.Count == 1);
        await _portal.RestartAsync(meanwhile: () => _sim.Instead = null);
        _lender = new(_portal.Api.Gate, _lender.Tenant);
        await PassAsync(minutes: 5);
        Assert.Single(Receipts);
        Assert.Equal((false, null, MessageProblem.Unconfirmed), await StatusAsync());
    }

    [Fact]
    public async Task A_receipt_is_kept_while_the_database_cannot_say_whether_it_was_sent()
    {
        await OpenAsync(Twilio);
        var store = _lender.Gate.Get<AccountsStore>();
        await store.WriteAsync(new Sql("ALTER TABLE delivery_reports RENAME TO away"));
        await SendReceiptAsync();
        Assert.Empty(Receipts);
        await store.WriteAsync(new Sql("ALTER TABLE away RENAME TO delivery_reports"));
        await PassAsync(minutes: 5);
        Assert.Single(Receipts);
    }

    [Fact]
    public async Task A_repeated_request_sends_its_code_again_only_if_it_was_not_delivered()
    {
        await OpenAsync(Twilio);
        var ask = new RequestPaymentCode(await _lender.LendAsync(_member), Lender.Kes("777"));
        await AskAsync();
        var code = Assert.Single(await AskAsync());
        Assert.Equal("CODES", code.From);
        await PostAsync($"MessageSid={code.Id}&MessageStatus=undelivered&ErrorCode=30003");
        Assert.Equal(2, (await AskAsync()).Count);
        Assert.Equal((true, null, null), await StatusAsync(MessageKind.CodeToConfirm));

        async Task<List<Message>> AskAsync()
        {
            await _lender.Gate.DoAsync(_lender.Agent.Caller, "cash", ask);
            return [.. _sim.Got.Where(one => one.Text.Contains("777.00", StringComparison.Ordinal))];
        }
    }

    [Fact]
    public async Task A_blocked_code_is_explained_to_the_caller_and_wrong_settings_to_the_operator()
    {
        await OpenAsync(Twilio);
        var cash = new RequestPaymentCode(await _lender.LendAsync(_member), Lender.Kes("777"));
        await PassAsync(minutes: 0);
        _sim.Instead = Error(400, 21610);
        Assert.Contains("replying START", await SignInAsync());
        Assert.Contains("replying START",
            (await Assert.ThrowsAsync<RefusedError>(() => _lender.DoAsync(cash, _lender.Agent.Caller))).Message);
        _sim.Instead = Error(400, 21408);
        Assert.Contains("could not be sent", await SignInAsync());
        Assert.Matches("a code was not delivered.*21408.*geo permissions", $"{_portal.Log}");
        _sim.Instead = Cut;
        Assert.Contains("Enter it too", await SignInAsync());

        async Task<string> SignInAsync() => (await Assert.ThrowsAsync<RefusedError>(() =>
            _lender.DoAsync(new LoginByPhone(_member.Phone, Lender.Pin), Caller.Public))).Message;
    }

    [Fact]
    public async Task Reports_count_once_in_any_order_are_shown_to_the_office_and_go_after_90_days()
    {
        await OpenAsync(AfricasTalking);
        using var listener = Listen(out var counted);
        await SendReceiptAsync();
        await ReportAsync("Sent");
        Assert.Equal((true, null, null), await StatusAsync());
        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => ReportAsync("Failed&failureReason=UserInBlackList")));
        Assert.Equal((true, false, MessageProblem.Blocked), await StatusAsync());
        var page = await (await AdminAsync()).GetAsync($"office/people/{_member.Id}");
        page.Says("Did not reach the phone");
        page.Says("Ask the borrower to allow them again.");
        foreach (var status in (string[])["Success", "Buffered", "Failed"])
            await ReportAsync(status);
        Assert.Equal((true, true, null), await StatusAsync());
        Assert.Equal(["growr.sms.sent", "blocked"], counted);
        _portal.Clock.Advance(SentRow.Kept);
        await _lender.Gate.Get<Retention>().CleanAsync();
        Assert.Equal(0, await _lender.Gate.Get<AccountsStore>().DoAsync(db => db.DeliveryReports.CountAsync()));

        Task ReportAsync(string status) =>
            PostAsync($"id={Receipts[0].Id}&status={status}&phoneNumber={Phone}&networkCode=63902");
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Another_cluster_member_takes_an_opt_out_and_a_report_that_overtakes_the_answer()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var home = await cluster.StartAsync(cluster.Settings("kisumu").With(Delivery(Twilio)));
        _node = (await cluster.StartAsync(cluster.Settings("busia", "gateway").With(Delivery(Twilio)))).Api.Pages;
        _sim.BeforeAnswer = message => PostAsync($"MessageSid={message.Id}&MessageStatus=delivered");
        _lender = await Lender.FoundAsync(home.Api.Gate, _sim.CodeAsync);
        _member = await _lender.BorrowerAsync();
        await SendReceiptAsync();
        Assert.Equal((true, true, null), await StatusAsync());
        await Wait.UntilAsync(async () => await StatusAsync(MessageKind.CodeToComeIn) == (true, true, null));
        Assert.EndsWith($"/sms/{Handset.Secret}", Receipts[0].Form["StatusCallback"]);
        Assert.False(await WantsRemindersAfterAsync($"From={Phone}&Body=STOP&MessageSid=SM1"));
    }

    [Fact]
    public async Task A_shared_short_code_has_its_keyword_and_an_opt_out_notice_stops_reminders()
    {
        await OpenAsync(AfricasTalking);
        await _lender.LendAsync(_member);
        await _portal.Node.IdleAsync();
        await _portal.PassAsync(days: 28);
        await PassAsync(minutes: 0);
        Assert.Contains("Reply LAKESIDE STOP", _sim.Got.Last().Text);
        Assert.True(await WantsRemindersAfterAsync($"from={Phone}&to=22384&text=Dont+stop"));
        Assert.False(await WantsRemindersAfterAsync($"from={Phone}&to=22384&text=Lakeside+STOP&networkCode=63902"));
        await PassAsync(minutes: 0);
        Assert.Contains("Reply LAKESIDE START", _sim.Got.Last().Text);
        Assert.True(await WantsRemindersAfterAsync($"from={Phone}&to=22384&text=LAKESIDE+start"));
        Assert.False(await WantsRemindersAfterAsync($"senderId=LAKESIDE&phoneNumber={Phone}"));
    }

    [Fact]
    public async Task Twilio_gets_empty_TwiML_and_what_it_has_stopped_itself_is_not_confirmed()
    {
        await OpenAsync(Twilio);
        var (reply, before) = ($"From={Phone}&To=%2B15005550006&MessageSid=SM1&Body=", _sim.Got.Count);
        foreach (var stop in (string[])["REVOKE", "optout", "BASTA&OptOutType=STOP"])
        {
            Assert.False(await WantsRemindersAfterAsync(reply + stop));
            Assert.True(await WantsRemindersAfterAsync($"{reply}YES&OptOutType=START"));
        }
        await PassAsync(minutes: 0);
        Assert.Equal(before, _sim.Got.Count);
        Assert.Equal("text/xml <Response/>", await PostAsync($"{reply}Thanks"));
        Assert.Equal("text/plain ok\n", await PostAsync($"from={Phone}&text=Thanks"));
    }

    private DeliverySettings Delivery(string gateway) =>
        new(null, _sim.Settings(gateway) with { SendsNews = true, Keyword = "LAKESIDE" });

    private async Task OpenAsync(string gateway)
    {
        _portal = await PortalNode.StartAsync(usual => usual.With(Delivery(gateway)));
        _node = _portal.Pages;
        _lender = await Lender.FoundAsync(_portal.Api.Gate, _sim.CodeAsync);
        _member = await _lender.BorrowerAsync();
        await _portal.Node.IdleAsync();
        Assert.True((await StatusAsync(MessageKind.CodeToComeIn)).IsTaken);
        await PassAsync(minutes: 0);
    }

    private async Task<PageClient> AdminAsync()
    {
        const string email = "grace@ahero.example", password = "nine goats under the tree";
        var (admin, invited) = (new PageClient(_node), await _lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = email })));
        await admin.PostAsync(
            "join", "join", $"otp={invited.Otp}", $"contact={email}", $"secret={password}", $"again={password}");
        return admin;
    }

    private async Task SendReceiptAsync()
    {
        await _lender.Gate.Get<TextQueue>().AddAsync(await UserAsync(), "receipt", MessageKind.News, Receipt);
        await RestAsync();
    }

    private Task PassAsync(int minutes)
    {
        _portal.Clock.Advance(TimeSpan.FromMinutes(minutes));
        return RestAsync();
    }

    private Task RestAsync() => _lender.Gate.Get<TextQueue>().RunNowAsync(_lender.Tenant);

    private async Task<User> UserAsync() => (await _lender.Gate.Get<UserAccounts>().FindAsync(_member.Id))!;

    private async Task<(bool IsTaken, bool?, MessageProblem?)> StatusAsync(MessageKind kind = MessageKind.News) =>
        (await _lender.AskAsync(new ListMessages(_member.Id))).Items().Where(one => one.Kind == kind)
        .Select(one => (one.IsTaken, one.IsDelivered, one.Problem)).SingleOrDefault();

    private async Task<bool> WantsRemindersAfterAsync(string form)
    {
        await PostAsync(form);
        return (await UserAsync()).WantsReminders;
    }

    private async Task<string> PostAsync(string form)
    {
        using var body = new StringContent(form, Encoding.UTF8, "application/x-www-form-urlencoded");
        using var answer = await Http.PostAsync(new Uri(_node, $"sms/{Handset.Secret}"), body);
        var content = answer.EnsureSuccessStatusCode().Content;
        return $"{content.Headers.ContentType} {await content.ReadAsStringAsync()}";
    }

    private MeterListener Listen(out ConcurrentQueue<string> counted)
    {
        var (meter, heard) = (_lender.Gate.Get<Outbox>().Metrics.Meter, counted = []);
        var listener = new MeterListener
        {
            InstrumentPublished = (instrument, own) =>
            {
                if (instrument.Meter == meter)
                    own.EnableMeasurementEvents(instrument);
            },
        };
        listener.SetMeasurementEventCallback<long>((instrument, _, tags, _) =>
            heard.Enqueue(tags is [var reason] ? $"{reason.Value}" : instrument.Name));
        listener.Start();
        return listener;
    }
}
