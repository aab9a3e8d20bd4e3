using Growr.Actors.Common;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

public sealed class BounceFeeTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task A_borrower_signs_for_the_fee_is_charged_it_for_a_bounce_and_hears_when_it_goes()
    {
        var lender = house.Lender;
        var scene = await new Scene(new(), house.Portal, lender).OpenAsync();
        var member = await lender.BorrowerAsync();
        var key = (await lender.ApplyAsync(member, await ProjectAsync(lender))).Key;
        var paper = (await lender.AskAsync(new GetLoanAgreement(key)))!;
        Assert.Contains("we can charge you a fee of 500.00 KES",
            DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content))));
        var phone = await house.DialAsync(member);
        Assert.Contains("bounces can cost KES 500.00", phone.Screen);
        await phone.TypeAsync("1", "1", Pin);
        var payout = await lender.DoAsync(new AddDisbursement(key));
        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "OUT1"), lender.SecondAdmin);

        var mistyped = await lender.DoAsync(new AddRepayment(key, Kes("200"), PaymentRail.Bank, "000976"));
        await lender.ReverseAsync(mistyped.Key);
        Assert.Equal("payment", (await lender.RefusalAsync(new ChargeBounceFee(key, mistyped.Key, "Bounced"))).Field);
        var cheque = await lender.DoAsync(new AddRepayment(key, Kes("2000"), PaymentRail.Bank, "000977"));
        await lender.ReverseAsync(cheque.Key, enteredWrongly: false);
        await scene.SendAsync(scene.Admin, $"office/loans/{key}", "bounceFee", "reason=No funds");
        (await (await scene.BrowserAsync()).GetAsync($"office/loans/{key}")).Says("proposed to charge at most");
        await lender.DoAsync(new ConfirmLoanChange(key, 1), lender.SecondAdmin);
        Assert.Equal(Kes("500"), (await lender.LoanAsync(key)).Penalties);
        await house.TextAsync(member, "a fee of KES 500.00");

        await lender.DoAsync(new AddRepayment(key, Kes("2000"), PaymentRail.Bank, "CORRECTION1", IsSeparate: true));

        Assert.Equal(Kes("0"), (await lender.LoanAsync(key)).Penalties);
        await house.TextAsync(member, "lowered by KES 500.00");
        var page = await (await scene.BrowserAsync()).GetAsync($"office/loans/{key}");
        page.Says("because the payment counts again");
        Assert.DoesNotContain("Charge the fee for a bounced payment", page.Text);
    }

    /// <summary>Leads to the form that only a loan with a bounced payment has.</summary>
    internal static async Task PlayAsync(Scene scene)
    {
        var lender = scene.Lender;
        var key = await lender.LendAsync(await lender.BorrowerAsync(), await ProjectAsync(lender));
        var cheque = await lender.DoAsync(new AddRepayment(key, Kes("2000"), PaymentRail.Bank, "000977"));
        await lender.ReverseAsync(cheque.Key, enteredWrongly: false);
        await scene.SendAsync(scene.Admin, $"office/loans/{key}", "bounceFee", "reason=No funds");
    }

    private static Task<ProjectKey> ProjectAsync(Lender lender) =>
        lender.ProjectAsync("Cheques", terms => terms with { Penalty = new() { BounceFee = Kes("500") } });
}
