using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Web.Portals.ImportedOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>A list is sent once, asked about, shown, and imported.</summary>
public sealed class ImportPageTests(LendingHouse house)
{
    private const string Head = "Member number,Loan amount,Date issued,Term,Next due date,";
    private const string Row = "\nM-001,24000,2025-06-15,12,2026-01-15,";
    private const string Right = "Grace Atieno|15 Jan 2026|–|15 Jun 2026|591.00|72.00|12,500.00";

    private static Task<ImportedOffice>? _unchanged;

    [Fact]
    public async Task A_repaired_list_counts_the_members_who_are_updated_apart_from_the_new_ones()
    {
        var office = await OpenAsync(house, "Repaired");
        const string list = "M/No.,Name,Phone\n0045,Rose Auma,0722558001\n0046,Eve Moraa,0722558002";
        var asked = await office.Admin.UploadAsync(Members, "import", list);
        await office.TakeAsync(Members, await office.ExplainAsync(Members, asked, "Something else"));

        asked = await office.Admin.UploadAsync(Members, "import", $"{list}\n0047,Ann Wekesa,0722558003");
        var preview = await office.ExplainAsync(Members, asked, "The member number");

        Assert.Matches(@"To import\s*1\s*To update\s*2", preview.Text);
        preview.Says("Import 1 and update 2");
    }

    [Theory]
    [InlineData("loans-right", null, Right)]
    [InlineData("loans-principal-paid", null, "|87.00|15,000.00")]
    [InlineData("loans-two-balances", null, Right)]
    [InlineData("loans-monthly-rate", null, Right)]
    [InlineData("loans-processing-fee", "Something else.", Right)]
    [InlineData("loans-processing-fee", "The fees that are still owed.", "|552.00|12,500.00")]
    [InlineData("loans-no-break-space", null, "|150.25|12,500.50")]
    public async Task The_preview_shows_what_a_list_means(string list, string? answer, string firstRow)
    {
        var office = await UnchangedAsync();
        var shown = await office.CheckAsync(List(list));
        if (list == "loans-two-balances")
            shown = await office.ExplainAsync(Loans, shown, "Something else");
        shown = answer is null ? shown : await office.AnswerAsync(Loans, shown, answer);
        Assert.EndsWith(firstRow, RowsOf(shown)[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Term", "26 weeks")]
    [InlineData("Term (weeks)", "26")]
    public async Task Weeks_are_not_imported_as_months(string heading, string cell)
    {
        var list = List("loans-weeks").Replace("Term", heading).Replace("26 weeks", cell);
        var shown = await (await UnchangedAsync()).CheckAsync(list);
        shown.Says($"Line 2: The value \"{cell}\" under \"{heading}\" does not fit");
        Assert.DoesNotContain("data-name=\"take\"", shown.Html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("members-swahili", null, "Rehema Juma|–|–|+254722123416", 1)]
    [InlineData("members-digits", null, "Tom Odhiambo|–|–|+254722123412", 1)]
    [InlineData("members-dates", "5 Mar 2021", "Tom Odhiambo|–|11 Feb 2020|+254722123412", 2)]
    [InlineData("members-dates", "3 May 2021", "Tom Odhiambo|–|2 Nov 2020|+254722123412", 2)]
    public async Task Members_are_shown_as_they_were_read(string list, string? answer, string lastRow, int count)
    {
        var office = await UnchangedAsync();
        var shown = await office.Admin.UploadAsync(Members, "import", List(list));
        var rows = RowsOf(answer is null ? shown : await office.AnswerAsync(Members, shown, answer));
        Assert.Equal((count, lastRow), (rows.Count - 1, rows[^1]));
    }

    [Fact]
    public async Task Each_answer_counts_until_the_import()
    {
        var office = await OpenAsync(house, "Answers");
        var shown = await office.CheckAsync(
            $"{Head}Principal owed,Principal owed,Monthly interest,Processing fee{Row}14500,12.500,1.5,480");
        foreach (var answer in (string[])["owed: 12.500", "percent a month", "Something else.", "12500"])
            shown = await office.AnswerAsync(Loans, shown, answer);
        Assert.Equal(Right, RowsOf(shown)[1]);
        shown.Says("Processing fee Not used.");
        (await office.TakeAsync(Loans, shown)).Says("13,163.00");
    }

    [Fact]
    public async Task Nothing_is_imported_until_each_column_of_figures_is_explained()
    {
        var office = await OpenAsync(house, "Figures");
        var asked = await office.CheckAsync($"{Head}Principal owed,Fees owed,Ledger levy,Savings{Row}12500,30,700,90");
        Assert.All(["What is in these columns?", "Ledger levy", "Line 2 has “700” there.", "Savings"], asked.Says);
        var early = await office.Admin.PostAsync(Loans, asked.Form("answer", "form=take"));
        early.Says("What is in these columns?");
        (await office.Admin.GetAsync("office/loans")).Says("0 loans");
        var shown = await office.ExplainAsync(Loans, asked, "The fees that", "Something else");
        Assert.EndsWith("|802.00|12,500.00", RowsOf(shown)[1], StringComparison.Ordinal);
        (await office.TakeAsync(Loans, shown)).Says("13,893.00");
    }

    [Fact]
    public async Task A_list_is_imported_once_and_a_loan_that_is_here_is_named_without_its_key()
    {
        var office = await OpenAsync(house, "Twice");
        var shown = await office.CheckAsync(List("loans-total-row"));
        Assert.All(["Import these 3", "KES 38,901.25", "Line 5: This line was taken for a sum."], shown.Says);
        (await office.Admin.GetAsync("office/loans")).Says("0 loans");
        await office.TakeAsync(Loans, shown);
        var again = await office.TakeAsync(Loans, shown);
        Assert.All(["3 loans of this list are here now.", "Loans 3 loans"], again.Says);
        var same = await office.CheckAsync(List("loans-right"));
        same.Says("This is here already as the loan of");
        Assert.DoesNotMatch("[0-9a-f]{8}-", same.Text);
    }

    [Fact]
    public async Task A_row_that_is_refused_only_after_the_preview_stays_on_the_page()
    {
        var office = await OpenAsync(house, "Meanwhile");
        var shown = await office.CheckAsync(List("loans-total-row"));
        await office.Admin.PostAsync($"office/people/{await office.IdOfAsync("Peter")}/correct", "withdraw");
        Assert.All(["something had changed", "Line 3: No member"], (await office.TakeAsync(Loans, shown)).Says);
    }

    [Fact]
    public async Task A_file_waits_only_for_its_sender_until_the_next_one_or_an_erasure()
    {
        var office = await OpenAsync(house, "Waiting");
        var first = await office.Admin.UploadAsync(Members, "import", List("members-swahili"));
        var other = PageClient.Of(house.Stranger);
        (await other.PostAsync(Members, "import", "form=take", $"kept={first.Form("take")["kept"]}"))
            .Says("This file is no longer here.");
        var second = await office.Admin.UploadAsync(Members, "import", List("members-digits"));
        (await office.TakeAsync(Members, first)).Says("This file is no longer here.");
        (await office.Admin.DoAsync($"office/people/{await office.IdOfAsync("John")}", "erase", "sure=yes"))
            .Says("The person was erased.");
        (await office.TakeAsync(Members, second)).Says("This file is no longer here.");
        Assert.Equal(403, (await PageClient.Of(house.Agent).GetAsync(Members)).Status);
        Assert.Equal(404, (await other.GetAsync($"office/projects/{office.Project}/import")).Status);
    }

    [Theory]
    [InlineData("en")]
    [InlineData("es")]
    [InlineData("fr")]
    [InlineData("sw")]
    public async Task Each_column_of_a_template_is_read(string language)
    {
        var office = await UnchangedAsync();
        var loans = await office.CheckAsync(
            await TemplateAsync(Loans) + "M-001,24000,2025-06-15,12,12500,2026-01-15,30,4,18,L-1");
        loans.Says("Import this one");
        Assert.Equal(Right.Replace("72.00|12,500", "34.00|12,500"), RowsOf(loans)[1]);
        var members = await office.Admin.UploadAsync(
            Members, "import", await TemplateAsync(Members) + "Rose Auma,0722124000,N-1,2021-05-20,rose@a.example");
        Assert.Equal("Rose Auma|N-1|20 May 2021|+254722124000", RowsOf(members)[1]);
        Assert.DoesNotContain("Not used", loans.Text + members.Text, StringComparison.Ordinal);

        async Task<string> TemplateAsync(string place) =>
            (await PageClient.Of(office.Api).GetAsync($"{place}?as=template&lang={language}")).Html;
    }

    [Fact]
    public async Task A_long_list_makes_no_long_page()
    {
        var shown = await (await UnchangedAsync()).Admin.UploadAsync(Members, "import",
            "Name,Phone" + string.Concat(Enumerable.Range(100, 212).Select(row => $"\nSome One,0722124{row}")));
        Assert.All(["Import these 212", "192 more rows"], shown.Says);
        Assert.Equal(21, RowsOf(shown).Count);
    }

    [Fact, Slow]
    public async Task With_a_gateway_the_import_can_send_each_member_a_code()
    {
        await using var inbox = await TextInbox.OpenAsync();
        await using var texting = new LendingHouse { Inbox = inbox };
        var admin = PageClient.Of(texting.Admin);
        var shown = await admin.UploadAsync(Members, "import", List("members-swahili"));
        shown.Says("Text a code to each member");
        await admin.PostAsync(Members, shown.Form("take", "invite=yes"));
        Assert.Matches(@"^\d{6}$", await inbox.CodeAsync("+254722123416"));
    }

    private Task<ImportedOffice> UnchangedAsync() => _unchanged ??= OpenAsync(house, "Previews");
}
