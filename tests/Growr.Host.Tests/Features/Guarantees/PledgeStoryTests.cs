using System.Text;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>The manual's steps on pages and phones. With SCREENSHOTS, what people read is kept in that folder.
/// </summary>
public sealed class PledgeStoryTests
{
    private const string Mine = "my/guarantees";

    private readonly StringBuilder _read = new();
    private readonly string? _folder = Environment.GetEnvironmentVariable("SCREENSHOTS");
    private PhoneHouse _house = null!;
    private Scene _scene = null!;
    private int _pages;

    private Lender Lender => _scene.Lender;

    [Fact]
    public async Task Five_pledge_one_stops_paying_two_pay_at_a_meeting_and_she_repays_them()
    {
        await PlayAsync(new());
        if (_folder is { Length: > 0 })
            await File.WriteAllTextAsync(Path.Combine(_folder, "pledge-story.txt"), _read.ToString());
    }

    /// <summary>Dora has no phone. Chebet leaves, and Esther takes her place.</summary>
    internal async Task PlayAsync(FormWalk walk)
    {
        await using var house = _house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        _scene = await new Scene(walk, house.Portal, await house.Lender.WithGuaranteesAsync(cover: 100)).OpenAsync();
        var halima = await Lender.BorrowerAsync();
        var amina = await Lender.BorrowerAsync("Amina Yusuf");
        var beth = await Lender.BorrowerAsync("Beth Akinyi");
        var chebet = await Lender.BorrowerAsync("Chebet Rono");
        var dora = await Lender.JoinAsync(await Lender.DoAsync(Cards.Of("Dora Wanjiku")));
        var group = $"office/groups/{(await Lender.GroupAsync("", halima, amina, beth, chebet, dora)).Id}";
        await _scene.SendAsync(_scene.Admin, group, "askForPledges", "total=6000");
        await TextAsync(amina, "asks you to pledge for its loans. You would pay at most KES 6,000.00");
        await DialAsync(amina, "You pledge at most KES 6,000.00", "7", "1", "1", Pin);
        await TextAsync(amina, "you have pledged at most KES 6,000.00");
        await SeeAsync("my", "Your group asks you to pledge up to KES 6,000.00", beth);
        await SeeAsync(Mine, "you pay up to KES 6,000.00 in all", beth);
        foreach (var member in (Member[])[halima, beth, chebet, dora])
            await _scene.SendAsync(member.Caller, Mine, "signPledge", "read=yes", $"pin={Pin}");

        var loan = await Lender.DraftAsync(halima);
        var page = $"office/loans/{loan}";
        await TextAsync(amina, "you guarantee at most KES 2,000.00 of Halima N");
        await SeeAsync("office/inbox", "Confirm the pledge with Dora Wanjiku");
        await SeeAsync(group, "Signed with a card");
        await _scene.SendAsync(_scene.Admin, group, "confirmPledge", "asked=yes");
        await house.PassAsync(TimeSpan.FromMinutes(1));
        await _scene.SendAsync(_scene.Admin, page, "takePledges");
        await TextAsync(amina, "you guarantee at most KES 1,500.00 of Halima N");
        await SeeAsync(page, "Their pledge covers this loan");
        await DialAsync(amina, $"last due {house.Portal.Clock.Today.AddMonths(3):dd.MM.yy}.\n1 Withdraw", "7", "1");
        await SeeAsync(Mine, "Last payment of the loan", amina);
        await _scene.SendAsync(_scene.Admin, page, "told");
        await Lender.PayOutAsync(loan, halima);
        await TextAsync(amina, "is paid out");
        await ReplaceAsync(loan, chebet);

        await PassAsync(40);
        await TextAsync(amina, "your share, now KES 515.00");
        await Lender.TellAllAsync(loan);
        await PassAsync(25);
        await Lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        await TextAsync(amina, "please pay KES 1,030.00");
        await SeeAsync(Mine, "Asked to pay now", amina);
        await MeetAsync(group, "Amina Yusuf, as guarantor for Halima Njeri", ("Amina", 1030), ("Dora", 1030));
        await TextAsync(amina, "received KES 1,030.00 from you for Halima N");
        await TextAsync(beth, "nothing from you was recorded for Halima N");
        await TextAsync(halima, "a guarantor has paid KES 1,030.00");
        await _scene.SendAsync(dora.Caller, Mine, "endClaim", $"pin={Pin}");
        await SeeAsync("office/inbox", "Ask Dora Wanjiku whether they give up KES 1,030.00");
        await _scene.SendAsync(_scene.Admin, page, "keepClaim");

        await PassAsync(25);
        await MeetAsync(group, "Halima Njeri", ("Halima", 4120));
        await TextAsync(halima, "You still owe your guarantors KES 2,060.00");
        await DialAsync(amina, "Owed to you KES 1,030.00", "7", "1");
        await PassAsync(7);
        await MeetAsync(group, "2,060.00", ("Halima", 2060));
        await TextAsync(amina, "Collect KES 1,030.00 at the office");
        await SeeAsync(Mine, "The office holds KES 1,030.00 for you", amina);
        await RefundAsync(loan);
        await RefundAsync(loan);
        await TextAsync(amina, "we have paid you back KES 1,030.00 for Halima N");
        await SeeAsync("office/money", "Refund (Guarantor), Cash");
        await SeeAsync(Mine, "Paid back to the guarantor", amina);
        Assert.Null((await Lender.LoanAsync(loan)).GuarantorClaims);
        Assert.Equal(Kes("0"), await Lender.BalanceAsync(LedgerAccount.Credit));

        await DialAsync(amina, "has ended", "7", "1", "2");
        await DialAsync(amina, "You have refused", "7", "1", "2");
        await _scene.SendAsync(beth.Caller, Mine, "endPledge");
        await _scene.SendAsync(beth.Caller, Mine, "declinePledge");
        await _scene.SendAsync(_scene.Admin, group, "endPledge", $"userId={dora.Id}");
        Assert.Equal("", house.Portal.Log.Errors);

        async Task RefundAsync(LoanKey key)
        {
            await _scene.SendAsync(_scene.Admin, page, "guarantorRefund");
            var payment = (await Lender.LoanAsync(key)).PayoutUnderWay!.Value;
            var code = await Lender.AskAsync(new ListMyCodes(), dora.Caller) is [var shown]
                ? shown.Code
                : await house.Inbox.CodeAsync(amina.Phone);
            await Lender.DoAsync(new ConfirmReturn(payment, code), Lender.SecondAdmin);
        }
    }

    private async Task ReplaceAsync(LoanKey loan, Member leaving)
    {
        var esther = await Lender.BorrowerAsync("Esther Mutua");
        var number = Assert.Single(await Lender.AskAsync(new ListGuarantees(leaving.Id))).Number;
        await Lender.DoAsync(new NameGuarantor(loan, esther.Phone, Kes("1500"), number));
        await DialAsync(esther, "You guarantee at most KES 1,500.00", "1", Pin);
        await Lender.DoAsync(new ReleaseGuarantor(loan, number, "Moves away"));
        await SeeAsync($"office/loans/{loan}", "Chebet Rono is released, and Esther Mutua guarantees KES 1,500.00");
        await Lender.DoAsync(new ConfirmLoanChange(loan, 1), Lender.SecondAdmin);
    }

    private async Task MeetAsync(string group, string words, params (string Name, int Amount)[] paid)
    {
        var place = await _scene.SendAsync(_scene.Admin, group, "open");
        var lines = (await Lender.AskAsync(new GetSheet(place.Split('?')[0].Split('/')[^1])))!.Lines;
        Assert.All(lines.Where(line => line.Guarantee is not null), line => Assert.Equal(Kes("1030"), line.Due));
        await SeeAsync(place, words, Lender.Agent);
        await _scene.SendAsync(Lender.Agent.Caller, place, "sheet",
        [
            .. from payment in paid
               let line = lines.Single(line => line.Name!.StartsWith(payment.Name, StringComparison.Ordinal))
               select $"paid.{SheetAmount.KeyOf(line.LoanKey, line.Guarantee)}={payment.Amount}",
            $"total={paid.Sum(payment => payment.Amount)}",
        ]);
        await _house.IdleAsync();
        await SeeAsync(place, words);
    }

    private async Task SeeAsync(string place, string words, Member? member = null)
    {
        var shown = await (await _scene.BrowserAsync(member?.Caller)).GetAsync(place);
        if (_folder is { Length: > 0 })
            await File.WriteAllTextAsync(Path.Combine(_folder, $"pledge-{++_pages:D2}.html"), shown.Html);
        shown.Says(words);
    }

    private async Task DialAsync(Member member, string expected, params string[] answers)
    {
        var phone = await _house.DialAsync(member);
        _read.Append($"\n{phone.Screen}\n");
        foreach (var answer in answers)
            _read.Append($"> {answer}\n{await phone.TypeAsync(answer)}\n");
        Assert.True(phone.Screen.Contains(expected, StringComparison.Ordinal), $"{_read}");
    }

    private async Task TextAsync(Member member, string words)
    {
        await _house.IdleAsync();
        var texts = _house.Inbox.Unread(member.Phone);
        _read.Append(string.Concat(texts.Select(text => $"SMS to …{member.Phone[^2..]}: {text}\n")));
        Assert.True(texts.Exists(text => text.Contains(words, StringComparison.Ordinal)), $"{words}: {_read}");
    }

    private async Task PassAsync(int days)
    {
        await _house.IdleAsync();
        await _house.Portal.PassAsync(days);
        await _house.PassAsync(TimeSpan.FromMinutes(1));
    }
}
