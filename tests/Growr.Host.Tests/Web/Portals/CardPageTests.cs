using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Loans;
using static Growr.Host.Tests.Web.Portals.ImportedOffice;

namespace Growr.Host.Tests.Web.Portals;

public sealed class CardPageTests(LendingHouse house)
{
    private const string List = """
        Name,Phone,Member number
        John Otieno,0722555001,C-1
        Mary Otieno,0722555001,C-2
        Rose Ng’ang’a,none,C-3
        Jane Auma,,
        John Otieno,0722555001,C-1
        """;

    [Fact]
    public async Task Rows_without_a_phone_get_cards_once_the_admin_says_so_and_only_once()
    {
        var office = await OpenAsync(house, "Cards");
        var asked = await office.Admin.UploadAsync(Members, "import", List);
        asked.Says("3 rows have no phone number of their own.");
        Assert.Equal(["John Otieno|C-1|–|+254722555001"], RowsOf(asked)[1..]);

        var preview = await office.Admin.PostAsync(Members, asked.Form("answer"));
        Assert.Equal(
            ["Mary Otieno|C-2|–|No phone", "Rose Ng’ang’a|C-3|–|No phone", "Jane Auma|–|–|No phone"],
            RowsOf(preview)[2..]);
        (await office.TakeAsync(Members, preview)).Says("4 members of this list are here now. 1 row was left out.");

        var again = await ConfirmedAsync(office, "Name,Phone\nMary Otieno,0722555001\nJane Auma,-");
        Assert.DoesNotContain("data-name=\"take\"", again.Html, StringComparison.Ordinal);
        NewOffice.Lacks(again, "Left out");
        NewOffice.Lacks(await ConfirmedAsync(office, List), "Import th");
        (await ConfirmedAsync(office, "Name,Phone\nJohn Otieno,-")).Says("then needs a member number");
        (await office.Admin.UploadAsync(Members, "import", "Name,Phone,Member number\nEve Moraa,-,C-3"))
            .Says("Member C-3 is Rose");
        (await office.CheckAsync("""
            Name,Phone,Loan amount,Date issued,Term,Next due date,Principal owed
            Mary Otieno,0722555001,24000,2025-06-15,12,2026-01-15,12500
            """)).Says("belongs to John Otieno, and \"Mary Otieno\" has no phone");
        foreach (var typed in (string[])["Nganga", "Ng'ang'a", "ang’a"])
            (await office.Admin.GetAsync($"office/people?search={typed}")).Says("Rose Ng’ang’a");
    }

    [Fact]
    public async Task The_refusal_of_a_shared_phone_names_the_card()
    {
        var pages = (await NewOffice.OpenAsync(house, "Sharing")).Pages;
        string[] fields = ["type=Borrower", "phone=0722555009", "locale=en"];
        await pages.PostAsync("office/people", "invite", [.. fields, "name=John Otieno"]);
        (await pages.PostAsync("office/people", "invite", [.. fields, "name=Rose Otieno"]))
            .Says("an admin adds the second as a member without a phone, with a card.");
    }

    [Fact]
    public async Task An_admin_makes_a_card_and_prints_it_in_the_language_of_its_member()
    {
        var pages = (await NewOffice.OpenAsync(house, "Printers")).Pages;
        var made = await pages.PostAsync("office/people/cards", "card", "name=Mary Akinyi", "locale=sw");
        Assert.Matches("^[0-9]{6}$", made.Code);

        var card = await pages.GetAsync(Regex.Match(made.Html, "office/people/[0-9a-f-]{36}/card").Value);

        card.Says(Assert.Single(Regex.Matches(made.Text, "G [0-9]{3} [0-9]{3} [0-9]{4}")).Value);
        card.Says("Namba ya kadi");
        NewOffice.Lacks(card, made.Code);
    }

    private static async Task<PageClient.Shown> ConfirmedAsync(ImportedOffice office, string list) =>
        await office.Admin.PostAsync(Members, (await office.Admin.UploadAsync(Members, "import", list)).Form("answer"));
}
