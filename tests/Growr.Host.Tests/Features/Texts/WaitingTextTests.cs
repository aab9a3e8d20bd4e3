using System.Net.Http.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Lending;
using Growr.Features.Credentials;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Network.Partners;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Texts;

/// <summary>A text that has waited for the morning says what is true then. The clock begins at noon.</summary>
public sealed class WaitingTextTests : IAsyncLifetime
{
    private PhoneHouse _house = null!;
    private Member _halima = null!;

    private Lender Lender => _house.Lender;

    public async ValueTask InitializeAsync()
    {
        _house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        _halima = await Lender.BorrowerAsync();
    }

    public ValueTask DisposeAsync() => _house.DisposeAsync();

    [Fact]
    public async Task Nobody_hears_of_a_request_guarantee_or_credential_that_has_ended_overnight()
    {
        await Lender.WithGuaranteesAsync();
        var amina = await Lender.BorrowerAsync("Amina Yusuf");
        var beth = await Lender.BorrowerAsync("Beth Akinyi");
        await NightfallAsync(amina, beth);
        await Lender.GroupAsync("6000", _halima, amina, beth);
        await Lender.PledgeAsync(_halima, amina, beth);
        var loan = await Lender.DraftAsync(_halima);
        await Lender.IssueAsync(amina, "SUSPENDED");
        await _house.IdleAsync();

        var given = Assert.Single(await Lender.AskAsync(new ListGuarantees(amina.Id)));
        await Lender.DoAsync(new WithdrawGuarantee(loan, given.Number), amina.Caller);
        var issued = (await Lender.AskAsync(new ListIssued(amina.Id))).Items().MaxBy(one => one.IssuedAt)!;
        await Lender.DoAsync(new RevokeVC(issued.Id, StatusReason.IssuedInError));

        Assert.Empty(await MorningAsync(amina));
        Assert.Contains("by your pledge you guarantee", string.Concat(_house.Inbox.Unread(beth.Phone)));
    }

    [Fact]
    public async Task A_guarantor_gets_both_the_news_of_the_payout_and_the_request_to_sign_a_plan()
    {
        await Lender.WithGuaranteesAsync();
        var amina = await Lender.BorrowerAsync("Amina Yusuf");
        var loan = await Lender.DraftAsync(_halima);
        await Lender.GuaranteeAsync(loan, amina);
        await NightfallAsync(amina);
        await Lender.PayOutAsync(loan, _halima);
        await Lender.AgreeAsync(new RescheduleLoan(loan, (await Lender.LoanAsync(loan)).Terms, 6, "Drought"));

        Assert.Collection(await MorningAsync(amina),
            text => Assert.Contains("is paid out", text),
            text => Assert.Contains("new plan", text));
        Assert.Null(Assert.Single((await Lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees).Untold);
    }

    [Fact]
    public async Task The_news_of_a_reversal_has_the_balance_of_the_morning()
    {
        var loan = await Lender.LendAsync(_halima);
        var wrong = await Lender.DoAsync(new AddRepayment(loan, Kes("50"), PaymentRail.Bank, "WRONG1"));
        await NightfallAsync(_halima);
        var reversal = new ReversePayment(wrong.Key, "Mistyped", EnteredWrongly: true);
        await Lender.DoAsync(reversal);
        await Lender.DoAsync(reversal, Lender.SecondAdmin);
        await _house.IdleAsync();
        await Lender.DoAsync(new AddRepayment(loan, Kes("500"), PaymentRail.Bank, "RIGHT1"));

        var text = Assert.Single(await MorningAsync(_halima));
        var owed = (await Lender.LoanAsync(loan)).OutstandingAmount;
        Assert.Contains($"was taken back. To pay KES {owed.ToDecimalString()}", text.Replace(",", ""));
    }

    [Fact]
    public async Task A_waiver_or_plan_that_is_undone_overnight_is_not_announced()
    {
        var loan = await Lender.LendAsync(_halima);
        var free = (await Lender.LoanAsync(loan)).Terms with { InterestRate = default, Penalty = new() };
        await NightfallAsync(_halima);
        await Lender.AgreeAsync(new WaiveCharges(loan, WaivedCharge.Principal, Kes("100"), "Illness"));
        await Lender.AgreeAsync(new WaiveCharges(loan, WaivedCharge.Principal, Kes("200"), "Fire"));
        await _house.IdleAsync();
        await Lender.AgreeAsync(new UndoWaiver(loan, 1, "Wrong loan"));
        await Lender.AgreeAsync(new RescheduleLoan(loan, free, 6, "Drought"));
        await _house.IdleAsync();
        await Lender.AgreeAsync(new UndoPlan(loan, "Mistyped"));

        Assert.Collection(await MorningAsync(_halima),
            text => Assert.Contains("lowered by KES 200.00", text),
            text => Assert.Contains("a waiver of KES 100.00 was taken back", text),
            text => Assert.Contains("your earlier plan applies again", text));
    }

    [Fact]
    public async Task After_an_outage_only_a_pledge_that_still_stands_is_confirmed()
    {
        var amina = await Lender.BorrowerAsync("Amina Yusuf");
        await Lender.GroupAsync("6000", _halima, amina);
        await _house.OutageAsync(() => Lender.PledgeAsync(_halima, amina),
            () => Lender.DoAsync(new EndPledge(), amina.Caller));

        Assert.Contains("you have pledged", string.Concat(_house.Inbox.Unread(_halima.Phone)));
        Assert.DoesNotContain("you have pledged", string.Concat(_house.Inbox.Unread(amina.Phone)));
    }

    [Fact]
    public async Task After_an_outage_only_the_code_for_a_partner_that_still_works_is_sent()
    {
        var partner = await Partnering.FoundAsync(_house.Gate, _house.Inbox.CodeAsync);
        await Lender.DoAsync(new SetPartner(partner.Did));
        var home = new Membership(Lender, _halima);
        var code = "";
        await _house.OutageAsync(() => home.ShareAsync(partner),
            async () => code = (await home.ShareAsync(partner)).Code);

        Assert.Contains(code, Assert.Single(_house.Inbox.Unread(_halima.Phone), text => text.Contains("Enter code")));
    }

    [Fact]
    public async Task After_an_outage_only_the_last_choice_about_reminders_is_confirmed()
    {
        using var http = new HttpClient();
        await _house.OutageAsync(() => ReplyAsync("STOP"), () => ReplyAsync("START"));

        var texts = _house.Inbox.Unread(_halima.Phone).FindAll(text => text.Contains("reminders"));
        Assert.Contains("reminders again", Assert.Single(texts));

        async Task ReplyAsync(string text)
        {
            var url = new Uri(_house.Portal.Pages, $"sms/{Handset.Secret}");
            using var answer = await http.PostAsJsonAsync(url, new { from = _halima.Phone, text });
            answer.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task A_message_that_the_gateway_may_have_is_repeated_with_the_same_words()
    {
        var loan = await Lender.LendAsync(_halima);
        await _house.IdleAsync();
        _house.Inbox.LosesAnswers = true;
        await Lender.DoAsync(new AddRepayment(loan, Kes("50"), PaymentRail.Bank, "FIRST1"));
        await _house.IdleAsync();
        _house.Inbox.LosesAnswers = false;
        await Lender.DoAsync(new AddRepayment(loan, Kes("500"), PaymentRail.Bank, "SECOND1"));
        await _house.PassAsync(TimeSpan.FromMinutes(10));

        var tries = _house.Inbox.Taken.Where(one => one.Text.Contains("FIRST1", StringComparison.Ordinal)).ToList();
        Assert.Equal((2, 1), (tries.Count, tries.Distinct().Count()));
    }

    [Fact]
    public async Task A_member_is_not_told_that_nothing_was_recorded_once_her_sheet_has_come()
    {
        var loan = await Lender.LendAsync(_halima);
        var group = await Lender.GroupAsync("", _halima);
        await _house.Portal.PassAsync(31);
        var sheet = await Lender.DoAsync(new OpenSheet(group.Id, _house.Portal.Clock.Today));
        await NightfallAsync(_halima);
        _house.Portal.Clock.Advance(TimeSpan.FromDays(8));
        await new EndOfDay(_house.Portal.Node, Lender.Tenant).CloseAsync(_house.Portal.Clock.Today.AddDays(-1));
        await _house.IdleAsync();
        await Lender.DoAsync(new SubmitSheet(sheet.Id, [new(loan, Kes("2060"))], Kes("2060")), Lender.Agent.Caller);

        Assert.DoesNotContain("No payment was recorded", string.Concat(await MorningAsync(_halima)));
    }

    [Fact]
    public async Task Each_text_calls_a_loan_by_the_number_of_its_pages()
    {
        var loan = (await Lender.ApplyAsync(_halima, Lender.Project)).Key;
        var number = ShortNumber.Of(loan.Value);
        Assert.Contains(number, await _house.TextAsync(_halima, "approved"));
        var agreement = await Lender.AskAsync(new GetLoanAgreement(loan));
        await Lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), _halima.Caller);
        var payout = await Lender.DoAsync(new AddDisbursement(loan));
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "OUT0000001"), Lender.SecondAdmin);
        Assert.Contains(number, await _house.TextAsync(_halima, "paid out"));
        await Lender.PayOffAsync(loan);
        Assert.Contains($"loan {number} is", await _house.TextAsync(_halima, "fully repaid"));
    }

    private async Task NightfallAsync(params Member[] members)
    {
        await _house.PassAsync(TimeSpan.FromHours(10));
        foreach (var member in members)
            _house.Inbox.Unread(member.Phone);
    }

    private async Task<List<string>> MorningAsync(Member member)
    {
        await _house.IdleAsync();
        _house.Inbox.Unread(member.Phone);
        await _house.PassAsync(TimeSpan.FromHours(9));
        return _house.Inbox.Unread(member.Phone);
    }
}
