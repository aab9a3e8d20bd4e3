using Growr.Features.Registers;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Loans;
using Growr.Node.Documents;

namespace Growr.Host.Tests.Web.Portals.Lending;

[Collection(typeof(InBrowser))]
public sealed class PaperTests(Chromium chromium, LendingHouse house)
{
    private const string Contact = "Market Road, Ahero, 0711 000 002";

    [Fact]
    public async Task Receipt_cover_and_statement_share_the_numbers_formats_and_language_of_the_pages()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var signed = await FileAsync(desk, "agreement");
        var settings = await desk.Admin.GetAsync("office/settings");
        await desk.Admin.PostAsync("office/settings", NewOffice.Whole(settings, "save", $"helpContact={Contact}"));
        await desk.Sandbox.MoveAsync(new(2026, 2, 12));
        var receipt = (await desk.CollectAsync("1500")).LinkTo("receipts/");
        var cover = (await desk.Admin.GetAsync(desk.Loan)).LinkTo("covers/");
        var loanNumber = ShortNumber.Of(desk.Key);
        var paymentNumber = ShortNumber.Of(NewOffice.KeyOf(receipt));

        (await desk.Admin.GetAsync(LoanDesk.PaymentOf(receipt))).Says(paymentNumber);
        (await desk.Admin.GetAsync(receipt)).Reads(Contact, $"Receipt {paymentNumber}", loanNumber);
        foreach (var reader in (PageClient[])[desk.Admin, desk.Agent, desk.Borrower])
            (await reader.GetAsync(cover)).Reads(Contact, "Chebet Koech", loanNumber, "KES 20,000.00",
                "Signed by the borrower on 12 Jan 2026", "Signed with PIN", signed.Hash);
        var neighbour = await house.MemberAsync("BORROWER", LoanDesk.NewPhone(), by: desk.Sandbox.Agent);
        foreach (var other in new[] { neighbour, house.Admin, house.Investor })
            Assert.Equal(404, (await PageClient.Of(other).GetAsync(cover)).Status);
        Assert.Equal(signed.Content, (await FileAsync(desk, "agreement?lang=fr")).Content);

        var statement = DocumentSamples.TextOf(await FileAsync(desk, "statement?lang=fr"));
        Assert.All([Contact, "Relevé de compte", loanNumber, paymentNumber, "20 000,00 KES", "12 févr"],
            text => Assert.Contains(text, statement, StringComparison.Ordinal));
        Assert.DoesNotContain(desk.Key, statement, StringComparison.Ordinal);

        var inspector = new Inspector("");
        await using var admin = await Visitor.AsAsync(chromium, desk.Admin, inspector);
        await admin.GoAsync(receipt);
        await admin.GoAsync(cover);
        inspector.Report("papers");
    }

    private static async Task<SignableDocument> FileAsync(LoanDesk desk, string kind)
    {
        using var http = new HttpClient { BaseAddress = desk.Admin.Node };
        http.DefaultRequestHeaders.Add("Cookie", $"__Host-growr={desk.Sandbox.Admin.Token}");
        return new("", await http.GetByteArrayAsync($"/loans/{desk.Key}/{kind}"));
    }
}
