using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Guarantors with plain phones. With SCREENSHOTS, what they read is kept in that folder.</summary>
[Requires(Need.Node)]
public sealed partial class GuaranteeStoryTests(PhoneHouse house) : IClassFixture<PhoneHouse>
{
    private readonly StringBuilder _told = new();

    [Fact]
    public async Task Two_guarantors_sign_are_warned_pay_and_get_their_money_back()
    {
        var lender = await house.Lender.WithGuaranteesAsync();
        var halima = await lender.BorrowerAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var beth = await lender.BorrowerAsync("Beth Akinyi");
        Assert.DoesNotContain("Guarantees", (await house.DialAsync(amina)).Screen);
        var loan = await lender.DraftAsync(halima);
        await DialAsync(halima, "can now dial and sign", "1", "5", amina.Phone, "3000");
        await lender.NameAsync(loan, beth, "1800");
        await ReadAsync(amina, "asks you to guarantee a loan of KES 6,000.00. You would pay at most KES 3,000.00");
        await DialAsync(amina, "You guarantee at most KES 3,000.00 for Halima N.", "1", Pin);
        await DialAsync(beth, "Signed.", "1", Pin);
        await lender.PayOutAsync(loan, halima);
        await ReadAsync(amina, "is paid out");

        await PassAsync(40);
        await ReadAsync(amina, "your share, now KES 1,030.00");
        Assert.Empty(await lender.AskAsync(new ListGuaranteeTasks()));
        await PassAsync(25);
        await lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        await ReadAsync(amina, "please pay KES 2,060.00");

        var code = Account().Match(await DialAsync(amina, "Pay KES 2,060.00 to paybill", "7", "1", "1", "1")).Value;
        await ReadAsync(amina, code);
        await PayAsync(amina, 2060, code);
        await ReadAsync(amina, "received KES 2,060.00 from you");
        await ReadAsync(halima, "a guarantor has paid KES 2,060.00");
        await DialAsync(beth, "you owe KES 1,236.00 now", "2");
        await PayCashAsync(loan, beth);
        await PassAsync(7);
        await ReadAsync(amina, "You have nothing to pay now. You guarantee at most KES 3,000.00. We may ask you later");

        await lender.PayOffAsync(loan);
        await ReadAsync(halima, "You still owe your guarantors KES 3,296.00");
        await ReadAsync(amina, "has ended");
        await DeclinedAsync(halima, "you still owe your guarantors");
        await DialAsync(amina, "Owed to you KES 2,060.00", "7", "1");
        code = Account().Match(await DialAsync(halima, "Pay KES 3,296.00 to paybill", "1", "1", "1", "1")).Value;
        await PayAsync(halima, 3296, code);
        await ReadAsync(amina, "Collect KES 2,060.00 at the office");
        await RefundAsync(loan, amina);
        await BounceAsync(loan, amina, halima);

        Assert.Equal((LoanStatus.Repaid, null), ((await lender.LoanAsync(loan)).Status,
            (await lender.LoanAsync(loan)).GuarantorClaims));
        Assert.Equal(Kes("0"), await lender.BalanceAsync(LedgerAccount.Credit));
        Assert.Equal("", house.Portal.Log.Errors);
        if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
            await File.WriteAllTextAsync(Path.Combine(folder, "guarantee-story.txt"), _told.ToString());
    }

    private async Task PayAsync(Member payer, int amount, string reference) => await house.ArrivalAsync(
        await house.PayAsync(new { @ref = reference, amount = $"{amount}", msisdn = payer.Phone }),
        ArrivalStatus.Booked);

    private async Task PayCashAsync(LoanKey loan, Member beth)
    {
        var lender = house.Lender;
        var tooMuch = new RequestPaymentCode(loan, Kes("1801"), Guarantee: 2);
        Assert.Contains("up to 1800.00 KES", (await lender.RefusalAsync(tooMuch)).Message);
        house.Inbox.Unread(beth.Phone);
        var cash = await lender.DoAsync(tooMuch with { Amount = Kes("1236") });
        await lender.DoAsync(new ConfirmRepayment(cash.Key, await house.Inbox.CodeAsync(beth.Phone)));
        Assert.Equal("Beth Akinyi", (await lender.AskAsync(new GetPaymentReceipt(cash.Key)))!.Guarantor);
    }

    private async Task RefundAsync(LoanKey loan, Member amina)
    {
        var lender = house.Lender;
        var refund = new AddReturn(loan, PaymentDirection.Refund, Kes("2060"));
        Assert.Contains("belong to the guarantors", (await lender.RefusalAsync(refund)).Message);
        var cash = await lender.DoAsync(refund with { Guarantee = 1 });
        await lender.DoAsync(new ConfirmReturn(cash.Key, await house.Inbox.CodeAsync(amina.Phone)), lender.SecondAdmin);
        var transfer = await lender.DoAsync(refund with { Amount = Kes("1236"), Guarantee = 2, IsTransfer = true });
        var confirm = new ConfirmReturn(transfer.Key, Proof: "HEIRS1");
        Assert.Equal("FORBIDDEN", (await lender.RefusalAsync(confirm)).Code);
        await lender.DoAsync(confirm, lender.SecondAdmin);
    }

    private async Task BounceAsync(LoanKey loan, Member amina, Member halima)
    {
        var lender = house.Lender;
        var paid = (await lender.LoanAsync(loan)).Payments.Single(payment => payment.Guarantee == 1);
        await lender.DoAsync(new ReversePayment(paid.PaymentKey, "Bounced", EnteredWrongly: false));
        await lender.DoAsync(new ReversePayment(paid.PaymentKey, "Bounced", EnteredWrongly: false), lender.SecondAdmin);
        await ReadAsync(amina, "so you owe us the refund of KES 2,060.00");
        await DialAsync(amina, "so you owe us the refund of KES 2,060.00", "2");
        Assert.Equal(Kes("2060"), (await lender.FiguresAsync(loan)).OwedBack);
        await PassAsync(30);
        await DeclinedAsync(amina, "you owe money as a guarantor");

        house.Inbox.Unread(halima.Phone);
        await lender.DoAsync(new AddRepayment(loan, Kes("2060"), PaymentRail.Bank, "BACK01", Guarantee: 1));
        await ReadAsync(amina, "received KES 2,060.00 from you. You now owe KES 0.00");
        Assert.Empty(house.Inbox.Unread(halima.Phone));
    }

    private async Task DeclinedAsync(Member member, string reason)
    {
        await Assert.ThrowsAsync<RefusedError>(() => house.Lender.DraftAsync(member));
        await ReadAsync(member, $"Reason: {reason}.");
    }

    private async Task<string> DialAsync(Member member, string expected, params string[] answers)
    {
        var phone = await house.DialAsync(member);
        _told.Append($"\n{phone.Screen}\n");
        foreach (var answer in answers)
            _told.Append($"> {answer}\n{await phone.TypeAsync(answer)}\n");
        Assert.True(phone.Screen.Contains(expected, StringComparison.Ordinal), $"{_told}");
        return phone.Screen;
    }

    private async Task PassAsync(int days)
    {
        await house.IdleAsync();
        await house.Portal.PassAsync(days);
        await house.PassAsync(TimeSpan.FromMinutes(1));
    }

    private async Task ReadAsync(Member member, string words)
    {
        await house.IdleAsync();
        var texts = house.Inbox.Unread(member.Phone);
        _told.Append(string.Concat(texts.Select(text => $"SMS: {text}\n")));
        Assert.True(texts.Exists(text => text.Contains(words, StringComparison.Ordinal)), $"{words}: {_told}");
    }

    [GeneratedRegex(@"GR\w{7}")]
    private static partial Regex Account();
}
