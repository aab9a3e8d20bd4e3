using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Amina and Beth guarantee 3,000 each, are asked for 2,060 each, and meet on that day.</summary>
public sealed class DemandStoryTests
{
    private Lender _lender = null!;
    private Member _amina = null!;
    private Member _beth = null!;
    private LoanKey _loan;
    private string _sheet = "";

    [Fact]
    public async Task A_lapsed_demand_is_told_leaves_the_open_sheet_and_holds_money_that_comes_anyway()
    {
        await using var house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        await DemandAsync(house);
        await _lender.DoAsync(new AddRepayment(_loan, Kes("4120"), PaymentRail.Bank, "HALIMA1"));
        var open = (await _lender.AskAsync(new GetSheet(_sheet)))!;
        Assert.Equal([Kes("0"), Kes("0")], open.Lines.Where(one => one.Guarantee is not null).Select(one => one.Due));

        var sheet = await SubmitAsync(new SheetAmount(_loan, Kes("2060")) { Guarantee = 1 });
        await house.IdleAsync();

        Assert.Equal(SheetHold.AbovePayoff, Assert.Single(sheet.Holds));
        Assert.Equal(Kes("0"), (await _lender.FiguresAsync(_loan)).Paid);
        var browser = await (await new Scene(new(), house.Portal, _lender).OpenAsync()).BrowserAsync();
        (await browser.GetAsync($"office/sheets/{_sheet}")).Says("is more than the guarantor owes.");
        Assert.Contains("we are checking KES 2,060.00", string.Concat(house.Inbox.Unread(_amina.Phone)));
        Assert.Contains("no longer asked to pay", Assert.Single(house.Inbox.Unread(_beth.Phone)));
    }

    [Fact]
    public async Task A_guarantors_second_payment_is_not_approved_with_its_sheet()
    {
        await using var house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        await DemandAsync(house);
        await _lender.DoAsync(new AddRepayment(_loan, Kes("1400"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await SubmitAsync(new(_loan, Kes("1400")) { Guarantee = 1 }, new(_loan, Kes("2060")) { Guarantee = 2 });

        await _lender.DoAsync(new ApproveSheet(_sheet));
        await house.IdleAsync();

        var lines = (await _lender.AskAsync(new GetSheet(_sheet)))!.Lines;
        Assert.Contains("more than the guarantor owes", lines.Single(line => line.Guarantee == 1).Problem);
        Assert.Equal(Kes("1400"), (await _lender.FiguresAsync(_loan, 1)).Paid);
        Assert.Equal(Kes("2060"), (await _lender.FiguresAsync(_loan, 2)).Paid);
        await _lender.DoAsync(new ApproveSheet(_sheet));
        await house.IdleAsync();
        Assert.Equal(Kes("2800"), (await _lender.FiguresAsync(_loan, 1)).Paid);
    }

    [Fact]
    public async Task A_warning_states_todays_figure_while_the_days_of_a_downtime_are_being_closed()
    {
        await using var house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        var lender = house.Lender;
        lender.Project = await lender.ProjectAsync("Guaranteed", terms => terms with { InterestRate = RateE4.Zero },
            security: new(1, RateE4.FromPercent(50)));
        var (halima, amina) = (await lender.BorrowerAsync(), await lender.BorrowerAsync("Amina Yusuf"));
        var loan = (await lender.ApplyAsync(halima, lender.Project, "6576")).Key;
        await lender.GuaranteeAsync(loan, amina, "3288");
        await lender.PayOutAsync(loan, halima);
        await house.IdleAsync();
        var paidOutOn = house.Portal.Clock.Today;

        house.Portal.Clock.GoTo(paidOutOn.AddDays(65));
        await new EndOfDay(house.Portal.Node, lender.Tenant).CloseAsync(paidOutOn.AddDays(40));
        await house.PassAsync(TimeSpan.FromMinutes(1));

        Assert.Contains("now KES 2,192.00", await house.TextAsync(amina, "is behind with the loan"));
    }

    [Theory]
    [InlineData("2060", false)]
    [InlineData("2061", true)]
    public async Task A_sheet_waits_if_borrower_and_guarantor_pay_the_same_arrears(string borrowers, bool waits)
    {
        await using var house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        await DemandAsync(house);
        var sheet = await SubmitAsync(new(_loan, Kes(borrowers)), new(_loan, Kes("2060")) { Guarantee = 1 });
        Assert.Equal(waits, sheet.Status == SheetStatus.Waiting);
    }

    [Fact, Requires(Need.Node)]
    public async Task Beyond_her_amount_an_entry_is_refused_and_mobile_money_stays_unmatched()
    {
        await using var house = await PhoneHouse.StartAsync();
        await DemandAsync(house);
        var code = await _lender.DoAsync(new AnnouncePayment(_loan, Kes("2060"), Guarantee: 1));
        var entry = new AddRepayment(_loan, Kes("3001"), PaymentRail.Bank, "AMINA1", Guarantee: 1);
        Assert.Contains("at most 3000.00 KES", (await _lender.RefusalAsync(entry)).Message);
        await _lender.DoAsync(entry with { Amount = Kes("1000") });

        var proof = await house.PayAsync(new { @ref = code.Code, amount = "2060", msisdn = _amina.Phone });

        Assert.Equal(ArrivalDoubt.RefusedByLoan, (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Doubt);
        Assert.Equal(Kes("1000"), (await _lender.FiguresAsync(_loan)).Paid);
    }

    private Task<ShownSheet> SubmitAsync(params SheetAmount[] lines) => _lender.DoAsync(
        new SubmitSheet(_sheet, [.. lines], lines.Aggregate(Kes("0"), (sum, line) => sum + line.Amount)),
        _lender.Agent.Caller);

    private async Task DemandAsync(PhoneHouse house)
    {
        _lender = await house.Lender.WithGuaranteesAsync();
        var halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
        _beth = await _lender.BorrowerAsync("Beth Akinyi");
        var group = await _lender.GroupAsync("", halima, _amina, _beth);
        _loan = await _lender.DraftAsync(halima);
        await _lender.GuaranteeAsync(_loan, _amina);
        await _lender.GuaranteeAsync(_loan, _beth);
        await _lender.PayOutAsync(_loan, halima);
        foreach (var days in (int[])[40, 25])
        {
            await house.IdleAsync();
            await house.Portal.PassAsync(days);
            await house.PassAsync(TimeSpan.FromMinutes(1));
        }
        await _lender.AgreeAsync(new DemandGuarantees(_loan, "Does not answer"));
        var today = await house.Portal.Node.TodayAsync(_lender.Tenant);
        _sheet = (await _lender.DoAsync(new OpenSheet(group.Id, today))).Id;
        await house.IdleAsync();
        house.Inbox.Unread(_beth.Phone);
    }
}
