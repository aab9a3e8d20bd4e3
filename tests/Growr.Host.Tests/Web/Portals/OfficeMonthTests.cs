using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>
/// From the setup code to a closed month, with nothing but a browser. Even the date is moved by a form, in a sandbox.
/// </summary>
[Collection(typeof(InBrowser))]
public sealed class OfficeMonthTests(Chromium chromium) : IAsyncLifetime
{
    private const string Password = ApiClient.Password;
    private const string Members = """
        Member number,Name,Phone,Member since
        M-1,Halima Njeri,0712 000 002,2021-05-20
        M-2,Peter Kamau,0712 000 003,2019-11-03
        """;
    private const string Loans = """
        Member number,Loan amount,Date issued,Term,Interest rate,Principal balance,Next due date
        M-2,24000,2025-06-15,12,18,12500,2026-01-15
        """;

    private readonly List<Visitor> _all = [];
    private PortalNode _node = null!;
    private Visitor _operator = null!, _admin = null!, _second = null!, _agent = null!, _borrower = null!;
    private string _loan = "";

    public async ValueTask InitializeAsync() => _node = await PortalNode.StartAsync();

    public async ValueTask DisposeAsync()
    {
        foreach (var visitor in _all)
            await visitor.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task An_office_runs_a_whole_month()
    {
        // Axe needs scripts, and takes three times as long.
        var inspector = Depth.Pick(null, null, new Inspector(""));
        while (_all.Count < 5)
            _all.Add(await Visitor.ComeAsync(chromium, _node, "en", inspector, hasScripts: inspector is not null));
        (_operator, _admin, _second, _agent, _borrower) = (_all[0], _all[1], _all[2], _all[3], _all[4]);

        await SetUpAsync();
        await ImportMembersAsync();
        await LendAsync();
        var (forms, people) = (_all.Sum(one => one.FormsSent), _all.Count(one => one.FormsSent > 0));
        await InviteStaffAsync();
        await ImportLoansAsync();
        await MoveDateAsync("2026-02-20");
        await WaiveAsync();
        await DoRoundAsync();
        await GiveBackAsync();
        await MoveDateAsync("2026-03-02");
        await CloseAsync();

        TestContext.Current.TestOutputHelper!.WriteLine($"portals: {forms} forms by {people} people to the first loan, "
            + $"{_all.Sum(one => one.FormsSent)} to a closed month");
        Assert.InRange(forms, 1, 19);
        Assert.Equal("", _node.Log.Faults);
        inspector?.Report("month");
    }

    private async Task SetUpAsync()
    {
        await _operator.GoAsync("setup?for=host");
        await _operator.SendAsync("setup", $"setupCode={_node.Api.SetupCode}", "name=Kofi", "email=kofi@node.example",
            $"secret={Password}", $"again={Password}");
        await _operator.ProtectAsync(_node.Clock);
        await _operator.GoAsync("node/organizations");
        await _operator.SendAsync("create", "name=Ahero Growers", "legalName=Ahero Growers", "country=KE",
            "adminName=Grace", "email=grace@ahero.example", "isSandbox=yes");
        await JoinAsync(_admin, _operator, "grace@ahero.example", Password);
        await _admin.ProtectAsync(_node.Clock);
        await _admin.SeesAsync("{0} of {1} are done", 0, 6);
    }

    private async Task ImportMembersAsync()
    {
        await _admin.GoAsync("office/people/import");
        await _admin.SendAsync("import", $"file={Members}");
        await _admin.SendAsync("take");
        await _admin.GoAsync("office/people");
        await _admin.FollowAsync("Halima Njeri");
        var member = _admin.Place;
        await _admin.SendAsync("resend");
        await JoinAsync(_borrower, _admin, "0712 000 002", ApiClient.Pin);
        await _admin.GoAsync($"{member}/issue");
        await _admin.SendAsync("issue", "birthdate=1988-04-02", "kyc_level=BASIC", "aml_clear=true", "standing=GOOD");
    }

    private async Task LendAsync()
    {
        await _admin.GoAsync("office");
        await _admin.FollowAsync("Make your first project");
        await _admin.SendAsync("project", "name=Goats", "amount=500,000", "loanMinAmount=1000", "loanMaxAmount=30000",
            "loanMinDuration=3", "loanMaxDuration=12", "interestRate=18", "lateFee=100", "open=yes",
            "capital=Ksh 100,000", "proof=OWN 1");
        await _borrower.GoAsync("my/offers");
        await _borrower.FollowAsync("See what it costs");
        await _borrower.SendAsync("quote", "amount=12000", "duration=6");
        await _borrower.SendAsync("apply", "consent=yes");
        await _admin.GoAsync("office");
        await _admin.FollowAsync("{0} asks for {1}", "Halima Njeri", Kes("12000"));
        _loan = _admin.Place;
        await _admin.SendAsync("approve");
        await _borrower.GoAsync("my");
        await _borrower.FollowAsync("Read and sign");
        await _borrower.SendAsync("sign", "read=yes", $"pin={ApiClient.Pin}");
        await _admin.GoAsync(_loan);
        await _admin.SendAsync("payout", "reference=CASH-1");
        await _borrower.GoAsync("my");
        await _borrower.SendAsync("confirm:");
        await _admin.GoAsync("office");
        Assert.DoesNotContain("Steps to your first loan", await _admin.TextAsync());
    }

    private async Task ImportLoansAsync()
    {
        await _admin.GoAsync("office/loans/import");
        await _admin.SendAsync("import", $"file={Loans}");
        await _admin.SendAsync("take");
        await _admin.IsRefusedAsync();
        await _second.GoAsync("office");
        await _second.FollowAsync("Loans that owe {0} are to be imported", Kes("12500"));
        await _second.SendAsync("import", $"file={Loans}");
        await _second.SendAsync("take");
        await _admin.GoAsync("office");
        await _admin.SeesAsync(_admin.Words.Round(Kes("24500")));
    }

    private async Task InviteStaffAsync()
    {
        await _admin.GoAsync("office/people");
        await _admin.SendAsync("invite", "type=OriginatorAdmin", "name=Baraka", "phone=baraka@ahero.example");
        await JoinAsync(_second, _admin, "baraka@ahero.example", Password);
        await _second.ProtectAsync(_node.Clock);
        await _admin.SendAsync("invite", "type=OriginatorAgent", "name=Wanjiru", "phone=0712 000 001");
        await JoinAsync(_agent, _admin, "0712 000 001", ApiClient.Pin);
        await _admin.GoAsync("office/people");
        await _admin.SendAsync("move", "agentId=Wanjiru");
        // Grace has seen Baraka's code, so a third person says that they are two.
        await _operator.GoAsync("node/organizations");
        await _operator.FollowAsync("Ahero Growers");
        await _operator.SendAsync("confirm:", "spoken=yes");
        await _admin.GoAsync("office/settings/approvals");
        await _admin.SendAsync("policy", "approvalPolicy=Strict");
    }

    private async Task WaiveAsync()
    {
        await _admin.GoAsync(_loan);
        await _admin.SeesAsync("{0} days late", 8);
        await _admin.SendAsync("waive", "reason=The bridge was flooded");
        await _second.GoAsync("office/inbox");
        await _second.SeesAsync("It is proposed to waive {0} of penalties:", Kes("100"));
        await _second.FollowAsync("Check and decide");
        await _second.SendAsync("accept");
    }

    private async Task DoRoundAsync()
    {
        await _agent.GoAsync("office/round");
        await _agent.SeesAsync("Peter Kamau");
        await _agent.LeaveByAsync(_agent.Page.Locator($".round a[href='{_loan}']"), "collecting");
        await _agent.SendAsync("cash");
        await ConfirmByCodeAsync();
        await _agent.SeesAsync("Posted {0} for {1}.", Kes("2106"), "Halima Njeri");
        await _agent.FollowAsync("Print the receipt");
        await _agent.GoAsync("office/round");
        Assert.DoesNotContain("Halima", await _agent.TextAsync());
    }

    private async Task GiveBackAsync()
    {
        await _admin.GoAsync(_loan);
        await _admin.SendAsync("transfer", "amount=11000", "proof=QX77");
        await _admin.IsRefusedAsync("amount");
        await _admin.SendAsync("transfer", "aboveOwed=yes");
        await _admin.SendAsync("refund");
        // The transfer can still bounce, so the agent cannot confirm its refund.
        await _second.GoAsync(_loan);
        await _borrower.GoAsync("my");
        await _second.SendAsync("confirm:", $"code={await _borrower.ReadAsync("[data-code]")}");
        // 10,074 were left, and 8 of 28 days at 1.5 % make 43.
        await _second.SeesAsync("{0} was paid back from the cash box of the office.", Kes("883"));
    }

    private async Task CloseAsync()
    {
        await _admin.SendAsync("propose:");
        await _second.GoAsync("office/inbox");
        await _second.FollowAsync("Check and decide");
        await _second.SendAsync("close:", "checked=yes");
        await _second.SeesAsync("Closed by {0} and {1}.", "Grace", "Baraka");
        // Only Peter's loan is left.
        Assert.Equal(_second.Words.Round(Kes("12500")), await _second.ReadAsync(".figure:nth-child(2) b"));
    }

    private async Task MoveDateAsync(string day)
    {
        // A sandbox finds the day of an event by its time, and this clock stands.
        _node.Clock.Advance(TimeSpan.FromSeconds(1));
        await _admin.GoAsync("office/month");
        await _admin.SendAsync("move", $"to={day}");
    }

    private async Task ConfirmByCodeAsync()
    {
        await _borrower.GoAsync("my");
        await _agent.SendAsync("confirm:", $"code={await _borrower.ReadAsync("[data-code]")}");
    }

    private static async Task JoinAsync(Visitor visitor, Visitor host, string contact, string secret)
    {
        await visitor.GoAsync($"join/{await host.ReadAsync("[data-code]")}");
        await visitor.SendAsync("join", $"contact={contact}", $"secret={secret}", $"again={secret}");
    }
}
