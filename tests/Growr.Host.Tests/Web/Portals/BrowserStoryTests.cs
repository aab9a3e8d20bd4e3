using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>From the setup code to the last repayment, with nothing but a browser.</summary>
[Collection(typeof(InBrowser))]
public sealed class BrowserStoryTests(Chromium chromium) : IAsyncLifetime
{
    private const string Password = ApiClient.Password, Pin = ApiClient.Pin;
    private const string Typed = "Kofi Ahero Growers Grace Wanjiru Halima Njeri Lakeside Fund Goats Feed Dairy Kenya"
        + " Baraka Drought";

    private PortalNode _node = null!;
    private Visitor _operator = null!, _admin = null!, _agent = null!, _borrower = null!, _investor = null!;
    private Visitor _secondAdmin = null!;
    private string _project = "", _loan = "";
    private byte[] _adminsKey = [];

    public async ValueTask InitializeAsync() => _node = await PortalNode.StartAsync();

    public async ValueTask DisposeAsync()
    {
        Visitor?[] all = [_operator, _admin, _secondAdmin, _agent, _borrower, _investor];
        foreach (var visitor in all.OfType<Visitor>())
            await visitor.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Fact]
    public Task The_whole_story_works_without_scripts() => TellAsync("en", hasScripts: false);

    [Fact]
    public Task Every_state_of_the_story_is_accessible_and_translated() => TellAsync("sw", hasScripts: true);

    private async Task TellAsync(string language, bool hasScripts)
    {
        var inspector = hasScripts ? new Inspector(Typed) : null;
        (_operator, _admin, _agent) = (await ComeAsync(), await ComeAsync(), await ComeAsync());
        (_borrower, _investor, _secondAdmin) = (await ComeAsync(), await ComeAsync(), await ComeAsync());
        await SetUpAsync();
        await InviteAsync();
        await OpenProjectAsync();
        await InvestAsync();
        await BorrowAsync();
        await RepayAsync();
        await PayInvestorAsync();
        await SignInAgainAsync();
        Assert.Equal("", _node.Log.Faults);
        inspector?.Report("story");

        Task<Visitor> ComeAsync() => Visitor.ComeAsync(chromium, _node, language, inspector, hasScripts);
    }

    private static Money Kes(string amount) => Money.Parse(amount, Currency.Parse("KES"));

    private static async Task TourAsync(Visitor visitor, string places)
    {
        foreach (var place in places.Split(' '))
            Assert.Equal((place, 200, place), (place, await visitor.GoAsync(place), visitor.Place));
    }

    private static async Task JoinAsync(Visitor visitor, Visitor host, string contact, string secret)
    {
        await visitor.GoAsync($"join/{await host.ReadAsync("[data-code]")}");
        await visitor.SendAsync("join", $"contact={contact}", $"secret={secret}", "again=other");
        await visitor.IsRefusedAsync("again");
        await visitor.SendAsync("join", $"secret={secret}", $"again={secret}");
        await visitor.SeesAsync("Sign out");
    }

    private string CodeOf(byte[] key) => Totp.Code(key, Totp.StepAt(_node.Clock.GetUtcNow()));

    private async Task SetUpAsync()
    {
        await TourAsync(_operator, "impact impact/how sign-in join forgot setup");
        await _operator.FollowAsync("We lend");
        await _operator.FollowAsync("Back");
        await _operator.FollowAsync("We host");
        string[] secret = [$"secret={Password}", $"again={Password}"];
        await _operator.SendAsync("setup", ["setupCode=wrong", "name=Kofi", "email=kofi@node.example", .. secret]);
        await _operator.IsRefusedAsync();
        await _operator.SendAsync("setup", [$"setupCode={_node.Api.SetupCode}", .. secret]);
        await _operator.ProtectAsync(_node.Clock);
        await _operator.SeesAsync("There is no automatic backup yet.");
        await TourAsync(_operator, "node/backups node/backups/recovery-key");
        await TourAsync(_operator, "node/network node/keys node/jobs node/settings node/audit node/organizations");
        await _operator.SendAsync("create", "name=Ahero Growers", "legalName=Ahero Growers", "country=KE",
            "currency=cows", "adminName=Grace", "email=grace@ahero.example");
        await _operator.IsRefusedAsync("currency");
        await _operator.SendAsync("create", "currency=kes");
        await JoinAsync(_admin, _operator, "grace@ahero.example", Password);
        _adminsKey = await _admin.ProtectAsync(_node.Clock);
        await _admin.SeesAsync("Make your first project");
        await TourAsync(_admin, "office/loans office/loans/declined office/projects office/money office/reports "
            + "office/settings office/credentials office/people/import");
        await _operator.FollowAsync("Ahero Growers");
    }

    private async Task InviteAsync()
    {
        await _admin.GoAsync("office/people");
        await _admin.SendAsync("invite", "type=OriginatorAgent", "name=Wanjiru", "phone=12");
        await _admin.IsRefusedAsync("phone");
        await _admin.SendAsync("invite", "phone=0712 000 001");
        await JoinAsync(_agent, _admin, "0712000001", Pin);
        await _admin.SendAsync("invite", "type=Borrower", "name=Halima Njeri", "phone=0712 000 002");
        await JoinAsync(_borrower, _admin, "+254712000002", Pin);
        await _borrower.SeesAsync("You have no loan yet.");
        await TourAsync(_borrower, "my/record my/offers my/help");
        await _admin.FollowAsync("Halima Njeri");
        await _admin.SendAsync("assign", "agentId=Wanjiru");
        await _admin.GoAsync("office/credentials");
        await _admin.SendAsync("offers", "kyc=", "community-membership=yes");
    }

    private async Task AddSecondAdminAsync()
    {
        await _admin.GoAsync("office/people");
        await _admin.SendAsync("invite", "type=OriginatorAdmin", "name=Baraka", "phone=baraka@ahero.example");
        await JoinAsync(_secondAdmin, _admin, "baraka@ahero.example", Password);
        await _secondAdmin.ProtectAsync(_node.Clock);
        await _operator.GoAsync("node/organizations");
        await _operator.FollowAsync("Ahero Growers");
        await _operator.SendAsync("confirm:", "spoken=yes");
        // Grace has seen the codes of the agent and of the member, so neither is her second person for cash yet.
        await _secondAdmin.GoAsync("office/people?role=OriginatorAgent");
        await _secondAdmin.FollowAsync("Wanjiru");
        await _secondAdmin.SendAsync("confirm:", "spoken=yes");
    }

    private async Task OpenProjectAsync()
    {
        await _admin.GoAsync("office/projects/new");
        await _admin.SendAsync("project", "name=Goats", "isPublic=yes", "amount=500,000", "loanMinAmount=30000",
            "loanMaxAmount=20000", "periodUnit=Week", "loanMinDuration=2", "loanMaxDuration=4", "interestRate=26",
            "kyc=", "community-membership=yes", "sector=Dairy", "sdg=1, 2");
        await _admin.IsRefusedAsync();
        var form = await _admin.FillAsync("project", "loanMinAmount=1000");
        await _admin.LeaveByAsync(form.Locator("[name=preview]"), "preview");
        await _admin.SeesAsync("{0} payments", 4);
        await _admin.SendAsync("project");
        _project = _admin.Place;
        await TourAsync(_admin, $"{_project}/edit/eligibility {_project}/edit/publishing {_project}/edit/terms");
        await _admin.SendAsync("terms", "lateFee=50");
        await _admin.SeesAsync("A late payment costs {0} more.", Kes("50"));
        await _admin.GoAsync(_project);
        await _admin.SendAsync("activate");
        await _admin.FollowAsync("Enter capital");
        await _admin.SendAsync("fund", "amount=5000", "proof=OWN 1");
        await _admin.SendAsync("source", "id=senior", "interestRate=9", "fundingMinAmount=1000",
            "fundingMaxAmount=50000",
            "account=0110 2233 4455");
        await _admin.SeesAsync("Junior capital: {0} of {1}", Kes("5000"), Kes("5000"));
    }

    private async Task InvestAsync()
    {
        await _admin.GoAsync($"{_project}/investors");
        await _admin.SendAsync("invite", "name=Lakeside Fund", "email=fund@lakeside.example", "note=Goats");
        await JoinAsync(_investor, _admin, "fund@lakeside.example", Password);
        await TourAsync(_investor, "invest/portfolio invest/live invest/statements invest");
        await _investor.FollowAsync("Goats");
        await _investor.FollowAsync("Your investment");
        await _investor.SendAsync("accept", "amount=10k", "investorAddress=0220 3344 5566");
        await _investor.IsRefusedAsync("amount");
        await _investor.SendAsync("accept", "amount=10,000");
        await _investor.SendAsync("sign", "read=yes", "password=not my password");
        await _investor.IsRefusedAsync();
        await _investor.SendAsync("sign", $"password={Password}");
        await _investor.SeesAsync("Do not pay yet. {0} must sign the contract first.", "Ahero Growers");
        await AddSecondAdminAsync();
        await _secondAdmin.GoAsync("office");
        await _secondAdmin.FollowAsync("Sign the contract with {0}", "Lakeside Fund");
        await _secondAdmin.SendAsync("sign:");
        await _admin.GoAsync($"{_project}/investors");
        await _admin.SendAsync("fund:", "proof=FUND 1");
        await _admin.SeesAsync("Funded");
    }

    private async Task BorrowAsync()
    {
        await _borrower.GoAsync("my/offers");
        await _borrower.FollowAsync("See what it costs");
        await _borrower.SendAsync("quote", "amount=90000", "duration=2");
        await _borrower.IsRefusedAsync("amount");
        await _borrower.SendAsync("quote", "amount=10000");
        await _borrower.SendAsync("apply", "consent=yes");
        await _borrower.SeesAsync("You still need: {0}.", _borrower.Words.Name("community-membership"));
        await _borrower.GoAsync("my/offers");
        await _borrower.FollowAsync("Ask the office for it");
        await _borrower.SendAsync("wish", "category=community-membership");
        await _admin.GoAsync("office");
        await _admin.FollowAsync("Halima Njeri");
        await _admin.SendAsync("issue", "role=MEMBER", "member_since=2024-03-11", "standing=GOOD");
        await _borrower.GoAsync("my/offers");
        await _borrower.FollowAsync("See what it costs");
        await _borrower.SendAsync("quote", "amount=10000", "duration=2");
        await _borrower.SendAsync("apply", "consent=yes");
        await _borrower.SeesAsync("Waits for a decision");
        await _admin.GoAsync("office");
        await _admin.FollowAsync("{0} asks for {1}", "Halima Njeri", Kes("10000"));
        _loan = _admin.Place;
        await _admin.SendAsync("approve");
        await _borrower.GoAsync("my");
        await _borrower.FollowAsync("Read and sign");
        await _borrower.SendAsync("sign", "read=yes", "pin=1111");
        await _borrower.IsRefusedAsync();
        await _borrower.SendAsync("sign", $"pin={Pin}");
        await _admin.GoAsync(_loan);
        await _admin.SendAsync("payout", "cashFrom=later");
        await _agent.GoAsync("office/money");
        await _agent.FollowAsync("Halima Njeri");
        await ConfirmByCodeAsync("confirm:", "code");
        await _agent.SendAsync("deliver", "service=Feed");
        await ConfirmByCodeAsync("delivered:", "otp");
        await _agent.SeesAsync("On time");
    }

    private async Task ConfirmByCodeAsync(string form, string field)
    {
        await _borrower.GoAsync("my");
        var code = await _borrower.ReadAsync("[data-code]");
        await _agent.SendAsync(form, $"{field}={(code[0] == '1' ? '2' : '1')}{code[1..]}");
        await _agent.IsRefusedAsync();
        await _agent.SendAsync(form, $"{field}={code}");
        Assert.NotEmpty(await _agent.ReadAsync(".done"));
    }

    // The tokens of all sessions run out as the days pass, and are renewed by redirects alone.
    private async Task RepayAsync()
    {
        await _node.PassAsync(7);
        await _borrower.GoAsync("my");
        await _borrower.SeesAsync("Due today");
        await _borrower.FollowAsync("Pay");
        await _agent.SendAsync("cash", "amount=5100");
        await ConfirmByCodeAsync("confirm:", "code");
        await _admin.GoAsync("office/money");
        await _admin.SendAsync("deposit:", "amount=5100", "reference=880114");
        await _admin.SeesAsync("Nobody holds cash.");
        await _node.PassAsync(10);
        await _borrower.GoAsync("my/help");
        await _borrower.SendAsync("ask", "kind=CannotPay");
        await _agent.GoAsync("office");
        await _agent.SeesAsync("{0} days late", 3);
        await _agent.FollowAsync("Call {0}", "Halima Njeri");
        await _agent.SendAsync("called:");
        await DeclineNewPlanAsync();
        await _borrower.GoAsync("my");
        var due = string.Concat((await _borrower.ReadAsync("[data-due]"))
            .Where(one => char.IsDigit(one) || one == '.'));
        await _admin.GoAsync("office/money/statement");
        await _admin.SendAsync("upload", "file=nothing");
        await _admin.IsRefusedAsync();
        await _admin.SendAsync("upload",
            $"file=Date,Amount,Reference,Details\n2026-01-29,{due},QX77,Goats\n2026-01-29,-30.00,QX78,Feed\n");
        await _admin.SendAsync("settle", "who1=Halima");
        await _admin.IsRefusedAsync();
        await _admin.SendAsync("settle", "who1=Halima Njeri");
        await _admin.SeesAsync("{0} entry is settled.", 1);
        await _borrower.GoAsync("my");
        Assert.Equal(_borrower.Words["Repaid"], await _borrower.ReadAsync(".card .tag"));
    }

    private async Task DeclineNewPlanAsync()
    {
        await _admin.GoAsync(_loan);
        await _admin.SendAsync("plan", "duration=4", "reason=Drought");
        await _secondAdmin.GoAsync(_loan);
        await _secondAdmin.SendAsync("accept");
        await _borrower.GoAsync("my");
        await _borrower.FollowAsync("Read and sign");
        await _borrower.SendAsync("sign", "read=yes", "pin=1111");
        await _borrower.IsRefusedAsync();
        await _borrower.SendAsync("decline");
    }

    private async Task PayInvestorAsync()
    {
        await _admin.GoAsync($"{_project}/investors");
        await _admin.SendAsync("refund:", "kind=Principal", "amount=10000", "proof=BACK 1");
        await _admin.SeesAsync("{0} was entered as paid back.", Kes("10000"));
        await _investor.GoAsync("invest/portfolio");
        foreach (var (place, amount) in ((int, string)[])[(1, "10000"), (2, "0"), (3, "10000")])
            Assert.Equal(_investor.Words.Round(Kes(amount)),
                await _investor.ReadAsync($"h2 + .figures .figure:nth-child({place}) b"));
        await _investor.FollowAsync("Check the receipt");
        await _investor.SeesAsync("The signature is right. It was made by {0}.", "Ahero Growers");
    }

    private async Task SignInAgainAsync()
    {
        await _borrower.SendAsync("out");
        await _borrower.GoAsync("my/record");
        await _borrower.SendAsync("phone", "phone=0712 000 002", "pin=1111");
        await _borrower.IsRefusedAsync();
        await _borrower.SendAsync("phone", $"pin={Pin}");
        Assert.Equal("my/record", _borrower.Place);
        Assert.Equal(403, await _borrower.GoAsync("office"));
        Assert.Equal(404, await _borrower.GoAsync("my/loans/none"));
        await _admin.SendAsync("out");
        await _admin.FollowAsync("Sign in with an e-mail address");
        await _admin.SendAsync("email", "email=grace@ahero.example", $"password={Password}");
        await _admin.IsRefusedAsync();
        await _admin.SendAsync("email", $"password={Password}", $"secondFactor={CodeOf(_adminsKey)}");
        await _admin.SeesAsync("Nobody is late.");
    }
}
