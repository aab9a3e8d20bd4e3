using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Operating;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

[Slow]
public sealed class DateInDoubtTests
{
    private readonly MachineClock _machine = new();

    [Fact]
    public async Task A_start_with_a_clock_that_is_a_year_ahead_leaves_no_trace()
    {
        await using var portal = await PortalNode.StartAsync(_machine.Host, clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate);
        var (member, invited) = (await lender.BorrowerAsync(), await lender.InviteAsync("Amina"));
        var loan = await lender.LendAsync(member);
        await portal.Node.IdleAsync();
        var events = portal.Node.Journal.NewestOffset();

        await using (await RestartAsync(daysAhead: 365))
        {
            Assert.Equal(events, portal.Node.Journal.NewestOffset());
            Assert.Contains("shows 2027-01-12, but the last accepted date is 2026-01-12", portal.Log.Errors);
            await lender.DoAsync(new LoginByPhone(member.Phone, Lender.Pin), Caller.Public);
            Assert.True(await lender.AskAsync(new IsDateInDoubt()));
            Assert.Equal(portal.Clock.Today, await portal.Node.TodayAsync(lender.Tenant));
            Assert.True((await RefusalAsync(lender.DoAsync(new AddDisbursement(loan)))).Retryable);
            Assert.Equal(PaymentStatus.Pending, (await RepayAsync(lender, loan)).Status);
            Assert.Equal(Codes.Duplicate, (await RefusalAsync(RepayAsync(lender, loan))).Code);
            await portal.Node.IdleAsync();
            Assert.Empty((await lender.LoanAsync(loan)).Payments);
            Assert.Equal("today", (await RefusalAsync(lender.DoAsync(new ConfirmDate(portal.Clock.Today)))).Field);
        }

        await using var days = await RestartAsync(daysAhead: 0);
        Assert.Equal(0, (await lender.LoanAsync(loan)).DaysPastDue);
        Assert.Equal(portal.Clock.Today, Assert.Single((await lender.LoanAsync(loan)).Payments).On);
        await lender.RegisterAsync(invited);

        async Task<IAsyncDisposable> RestartAsync(int daysAhead)
        {
            await portal.RestartAsync(() => _machine.DaysAhead = daysAhead);
            lender = new(portal.Api.Gate, lender.Tenant);
            var started = DayJob.StartAll(portal.Node);
            await portal.Node.IdleAsync();
            return started;
        }
    }

    [Fact]
    public async Task A_jump_of_three_days_closes_no_day_until_it_is_confirmed_even_after_a_restart()
    {
        await using var portal = await PortalNode.StartAsync(_machine.Host, clock: new TestClock());
        var tenant = (await Lender.FoundAsync(portal.Api.Gate, hasProject: false)).Tenant;
        _machine.DaysAhead = 3;
        await portal.Node.Get<DateCheck>().RunNowAsync(default);
        Assert.True(portal.Node.Settings.Clock.IsInDoubt);

        await portal.RestartAsync(() => { });
        await using var days = DayJob.StartAll(portal.Node);
        await portal.Node.IdleAsync();
        Assert.Equal(portal.Clock.Today, await portal.Node.TodayAsync(tenant));

        await new Lender(portal.Api.Gate, tenant).DoAsync(new ConfirmDate(_machine.Today));
        Assert.Equal(_machine.GetUtcNow(), portal.Node.Now);
    }

    [Fact, Requires(Need.Node)]
    public async Task After_a_long_sleep_money_is_stored_and_is_booked_once_an_admin_confirms_the_date()
    {
        await using var house = await PhoneHouse.StartAsync(new() { Changed = _machine.Host });
        await using var days = DayJob.StartAll(house.Portal.Node);
        var (lender, member) = (house.Lender, await house.Lender.BorrowerAsync());
        var (loan, scene) = (await lender.LendAsync(member), await new Scene(new(), house.Portal, lender).OpenAsync());
        await house.IdleAsync();

        _machine.DaysAhead = 45;
        var paidOn = _machine.Today;
        // The second amount is so large that the provider is asked about it.
        string[] proofs = [await PayAsync(700), await PayAsync(20_000)];
        await house.ArrivalAsync(proofs[0], ArrivalStatus.Seen);
        Assert.False(CheckedClock.IsTooFar(
            house.Portal.Clock.GetUtcNow(), house.Portal.Node.Folder.Journal.NewestInstant()!.Value));
        var phone = await house.DialAsync(lender.Agent, "1", member.Phone, "300", "1");
        var code = TextInbox.CodeIn(await house.TextAsync(member, "300.00"));
        Assert.Contains("once the office has confirmed the date", await phone.TypeAsync(code));
        _machine.DaysAhead++;
        var byAgent = lender.DoAsync(new ConfirmDate(_machine.Today), lender.Agent.Caller);
        Assert.Equal(Codes.Forbidden, (await RefusalAsync(byAgent)).Code);
        await SetUpAuthenticatorAsync(lender, scene.Admin);
        var browser = await scene.BrowserAsync();
        (await browser.GetAsync("office")).Says("Changes wait until today's date is confirmed");
        (await browser.DoAsync($"office/loans/{loan}", "transfer", "rail=Bank", "amount=200", "proof=SLIP77",
            $"valueDate={paidOn:O}")).Says("The payment is stored, and will be posted");
        Assert.Empty((await lender.LoanAsync(loan)).Payments);
        (await browser.DoAsync("date", "date", $"today={_machine.Today:O}")).Says("The date is confirmed. Sign in");

        Assert.Equal(_machine.Today, (await RepayAsync(lender, loan)).Facts.On);
        foreach (var proof in proofs)
        {
            var key = (await house.ArrivalAsync(proof, ArrivalStatus.Booked, seconds: 5)).PaymentKey!.Value;
            Assert.Equal(paidOn, (await lender.AskAsync(new GetPayment(key)))!.Facts.On);
        }
        await house.UntilAsync(() => lender.AskAsync(new GetLoan(loan)),
            one => one.Payments.Count(paid => paid.On == paidOn) == 4, seconds: 5);

        Task<string> PayAsync(int amount) =>
            house.PayAsync(new { amount, msisdn = member.Phone, at = $"{paidOn:yyyyMMdd}110000" });
    }

    [Fact]
    public async Task Other_nodes_are_told_to_come_back_until_the_date_is_confirmed()
    {
        var stop = TestContext.Current.CancellationToken;
        await using var node = new TestNode(new TestClock()) { Changed = _machine.Host };
        var lender = await Lender.FoundAsync((await node.StartAsync()).Gate, hasProject: false);
        await using var stranger = await LonePeer.StartAsync();
        using var line = await stranger.Peers.DialAsync(node.Node.Endpoint, stop);
        _machine.DaysAhead = 45;

        Assert.Equal(Codes.Timeout, Assert.IsType<CallAnswer.Refused>(await AskAsync()).Refusal.Code);
        await lender.DoAsync(new ConfirmDate(_machine.Today));
        Assert.IsType<CallAnswer.Value>(await AskAsync());

        Task<CallAnswer> AskAsync() => line.CallAsync("heads", """{"organizations":[]}"""u8.ToArray(), stop);
    }

    [Theory]
    [InlineData(46, 45), InlineData(45, 45), InlineData(2, 0), InlineData(31, 0), InlineData(32, 32)]
    public void A_repayment_was_entered_on_the_day_of_the_clock_only_if_that_day_has_come(int today, int entered)
    {
        var row = new UndatedRow { Id = "payment", TenantId = "coop", NodeDay = 0, ClockDay = 45 };
        Assert.Equal(entered, row.EnteredOn(DateOnly.FromDayNumber(today)).DayNumber);
    }

    [Fact]
    public async Task Data_of_the_last_release_waits_until_the_operator_names_the_date_of_the_clock()
    {
        using var folder = ReleasedDataTests.Unpacked("format-3/office");
        var machine = new TestClock(new(2026, 5, 1, 9, 0, 0, TimeSpan.Zero));
        foreach (var today in (DateOnly[])[machine.Today.AddDays(-2), machine.Today])
        {
            var clock = new CheckedClock(machine) { Today = today };
            await using var node = await OwnNode.StartAsync(
                new NodeSettings { DataFolder = folder.Path, Clock = clock, Log = new TestLog() });
            Assert.Equal(today != machine.Today, clock.IsInDoubt);
        }
    }

    private async Task SetUpAuthenticatorAsync(Lender lender, Caller admin)
    {
        var secret = Totp.Secret((await lender.DoAsync(new BeginSecondFactor(), admin)).Secret);
        await lender.DoAsync(new ConfirmSecondFactor(Totp.Code(secret, Totp.StepAt(_machine.GetUtcNow()))), admin);
    }

    private static Task<PaymentView> RepayAsync(Lender lender, LoanKey loan) =>
        lender.DoAsync(new AddRepayment(loan, Lender.Kes("100"), PaymentRail.Bank, "QK1234"));

    private static async Task<Refusal> RefusalAsync(Task call) =>
        (await Assert.ThrowsAsync<RefusedError>(() => call)).Refusal;
}
