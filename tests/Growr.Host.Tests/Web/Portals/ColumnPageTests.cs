using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Loans;
using static Growr.Host.Tests.Web.Portals.ImportedOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Each upload lets a person say what its columns are, without sending the file again.</summary>
public sealed class ColumnPageTests(LendingHouse house)
{
    [Fact]
    public async Task The_preview_of_loans_shows_every_value_and_takes_another_meaning_for_any_column()
    {
        var office = await OpenAsync(house, "LoanMeanings");
        var asked = await office.CheckAsync(
            "M/No.,Name,Loan Amount,Date Disbursed,Period,Principal Bal.,Next Due Date,Fees\n"
            + "45,Grace Atieno,24000,2025-06-15,12,12500,2026-01-15,30");
        var shown = await office.ExplainAsync(Loans, asked, "The number that the loan had");
        Says(shown, "Loan number 45", "Loan amount KES 24,000.00", "Payout date 15 Jun 2025",
            "Number of instalments 12", "Interest rate per year 18 %", "Fees owed KES 30.00");

        shown = await office.Admin.PostAsync(Loans, shown.Form("import:", "meaning-7=+penalty"));

        Says(shown, "Loan number 45", "Fees owed KES 0.00", "Penalties owed KES 30.00");
        (await office.TakeAsync(Loans, shown)).Says("1 loan of this list is here now.");
    }

    [Fact]
    public async Task A_list_of_members_without_a_known_heading_is_explained_column_by_column()
    {
        var admin = PageClient.Of((await house.OrganizationAsync("MemberMeanings")).Item2);
        var refused = await admin.UploadAsync(Members, "import", "Wer,Draht,Runde\nRose Auma,0722124555,Upendo");
        var shown = await admin.PostAsync(
            Members, refused.Form("import:", "meaning-0=Name", "meaning-1=Phone", "meaning-2=Group"));
        Says(shown, "Phone number +254722124555", "Group Upendo");

        shown = await admin.PostAsync(Members, shown.Form("import:", "meaning-2=-"));

        Assert.DoesNotContain("Upendo", shown.Text, StringComparison.Ordinal);
        Assert.Equal(303, (await admin.PostAsync(Members, shown.Form("take"))).Status);
    }

    [Fact]
    public async Task A_statement_is_read_again_with_the_meanings_that_were_chosen()
    {
        const string page = "office/money/statement";
        var admin = PageClient.Of(house.Admin);
        var refused = await admin.UploadAsync(page, "upload", "Wann,Brutto,Netto,Wofuer\n03/04/2025,900,880,ODD-7");
        refused = await admin.PostAsync(
            page, refused.Form("upload:", "meaning-0=Date", "meaning-1=Amount", "meaning-3=Reference"));
        var found = await admin.PostAsync(page, refused.Form("upload:", "dateOrder=MonthFirst"));
        found.Says("4 Mar 2025, KES 900.00");
        Assert.Matches("(?s)upload:columns.*?value=\"MonthFirst\" selected.*?data-name=\"upload\"", found.Html);

        found = await admin.PostAsync(
            page, found.Form("upload:", "meaning-1=-", "meaning-2=Amount", "dateOrder=MonthFirst"));

        found.Says("4 Mar 2025, KES 880.00");
    }

    private static void Says(PageClient.Shown page, params string[] texts) =>
        Assert.All(texts, (page with { Html = Regex.Replace(page.Html, @"\s+", " ") }).Says);
}
