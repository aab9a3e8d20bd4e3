using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>What people do to forms: press twice, go back, wait too long, and type what they like.</summary>
public sealed class FormTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    [Fact]
    public async Task A_whole_loan_takes_nothing_but_forms()
    {
        var borrower = PageClient.Of(await house.KeptBorrowerAsync("+254761000099", "Zawadi"));
        var (admin, agent) = (PageClient.Of(house.Admin), PageClient.Of(house.Agent));
        var offer = $"my/offers/{house.Project}";
        var quote = (await borrower.PostAsync(offer, "quote", "amount=20000", "duration=6")).Location!;
        var own = (await borrower.PostAsync(quote, "apply", "consent=yes")).Location!.Split('?')[0];
        var key = own.Split('/')[^1];
        var loan = $"office/loans/{key}";
        await DoneAsync(admin.PostAsync(loan, "approve"));
        await DoneAsync(borrower.PostAsync($"my/sign/{key}", "sign", "read=yes", $"pin={ApiClient.Pin}"));
        await DoneAsync(admin.PostAsync(loan, "payout"));
        await ConfirmAsync();
        (await admin.GetAsync(loan)).Says("On time");
        await DoneAsync(agent.PostAsync(loan, "cash", "amount=20000"));
        await ConfirmAsync();
        (await borrower.GetAsync(own)).Says("Repaid");

        async Task ConfirmAsync() =>
            await DoneAsync(agent.PostAsync(loan, "confirm:", $"code={(await borrower.GetAsync("my")).Code}"));

        static async Task DoneAsync(Task<PageClient.Shown> sent) =>
            Assert.True((await sent).Status == 303, (await sent).Text);
    }

    [Fact]
    public async Task A_transfer_that_is_sent_twice_at_once_and_again_later_is_booked_once()
    {
        var (loan, admin) = (await RunningAsync("+254761000001"), PageClient.Of(house.Admin));
        var form = await admin.FillAsync(loan, "transfer", "amount=1,000", "rail=Bank", "proof=TWICE-1",
            "valueDate=2026-01-12");
        var answers = await Task.WhenAll(admin.PostAsync(loan, form), admin.PostAsync(loan, form));
        Assert.Equal([303, 303, 303], answers.Append(await admin.PostAsync(loan, form)).Select(one => one.Status));
        (await admin.GetAsync(loan)).Says("Paid KES 1,000.00 of");
        // Going back loads the page anew, with another token, and the browser fills in what was typed.
        foreach (var rail in (string[])["Bank", "MobileMoney"])
            Assert.Equal(422, (await admin.PostAsync(loan, "transfer", "amount=1000", $"rail={rail}", "proof=twice 1",
                "valueDate=2026-01-12")).Status);
        (await admin.GetAsync(loan)).Says("Paid KES 1,000.00 of");
    }

    [Fact]
    public async Task An_application_that_is_sent_twice_makes_one_loan()
    {
        var person = await house.KeptBorrowerAsync("+254761000002", "Akinyi Twice");
        var (borrower, offer) = (PageClient.Of(person), $"my/offers/{house.Project}?amount=20000&duration=6");
        var form = await borrower.FillAsync(offer, "apply", "consent=yes");
        var answers = await Task.WhenAll(borrower.PostAsync(offer, form), borrower.PostAsync(offer, form));
        var again = await borrower.PostAsync(offer, form);
        Assert.All(answers.Append(again),
            one => Assert.True(one.Status == 303 && one.Location == again.Location, one.Text));
        Assert.Equal(1, (await person.DataAsync("{ loans { totalCount } }")).GetProperty("loans")
            .GetProperty("totalCount").GetInt32());
    }

    [Fact]
    public async Task A_form_of_another_person_or_browser_or_without_a_token_does_nothing()
    {
        var (borrower, person) = await house.BorrowerAsync("+254761000003");
        var (loan, admin) = ($"office/loans/{await house.AppliedAsync(borrower, person)}", PageClient.Of(house.Admin));
        var others = await PageClient.Of(house.SecondAdmin).FillAsync(loan, "approve");
        var elsewhere = await PageClient.Of(house.Admin).FillAsync(loan, "approve");
        foreach (var form in (Dictionary<string, string>[])[others, elsewhere, new() { ["form"] = "approve" }])
            (await admin.PostAsync(loan, form)).Says("This form is out of date, and nothing was done.");
        (await admin.GetAsync(loan)).Says("Waits for a decision");
    }

    [Fact]
    public async Task A_form_survives_the_end_of_its_token_and_the_loss_of_the_renewal()
    {
        var borrower = PageClient.Of(await house.MemberAsync("BORROWER", "+254761000004"));
        var form = await borrower.FillAsync("my/help", "ask", "kind=Question");
        borrower.Cookies.Remove("__Host-growr");
        var renewal = await borrower.PostAsync("my/help", form);
        await new PageClient(house.Public.Endpoint) { Cookies = new(borrower.Cookies) }.PostAsync(renewal.Location!,
            form);
        var back = await borrower.PostAsync(renewal.Location!, form);
        Assert.Equal((307, 307, "/my/help"), (renewal.Status, back.Status, back.Location));
        Assert.Equal(303, (await borrower.PostAsync(back.Location!, form)).Status);
        (await borrower.GetAsync("my/help")).Says("You asked for a call");
    }

    [Theory]
    [InlineData("//other.example")]
    [InlineData("/\\other.example")]
    [InlineData("/\t/other.example")]
    [InlineData("https://other.example")]
    public async Task Signing_in_leads_to_no_other_site(string to) =>
        Assert.Equal("/", (await PageClient.Of(house.Admin).GetAsync($"sign-in?to={Uri.EscapeDataString(to)}"))
            .Location);

    [Fact]
    public async Task What_people_type_stays_text_in_pages_and_spreadsheets()
    {
        const string name = "=1+1<script>'&{0}";
        var (loan, admin) = (await RunningAsync("+254761000005", name), PageClient.Of(house.Admin));
        foreach (var place in (string[])[loan, "office/loans", "office/people",
            $"office/people?search={Uri.EscapeDataString(name)}"])
        {
            var page = await admin.GetAsync(place);
            page.Says(name);
            Assert.DoesNotContain("<script>", page.Html, StringComparison.Ordinal);
        }
        Assert.Contains("\"'=1+1<script>", (await admin.GetAsync("office/loans?as=csv")).Html,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_corrects_an_amount_of_cash_by_himself()
    {
        var (loan, agent) = (await RunningAsync("+254761000006"), PageClient.Of(house.Agent));
        await agent.PostAsync(loan, "cash", "amount=5000");
        await agent.PostAsync(loan, "cash", "amount=500");
        var page = await agent.GetAsync(loan);
        page.Says("KES 500.00");
        Assert.DoesNotContain("KES 5,000.00", page.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_payment_on_the_wrong_loan_is_moved_by_two_admins()
    {
        var (wrong, right) = (await RunningAsync("+254761000007"), await RunningAsync("+254761000008"));
        var (one, other) = (PageClient.Of(house.Admin), PageClient.Of(house.SecondAdmin));
        string[] transfer = ["amount=700", "rail=Bank", "proof=MOVED-1", "valueDate=2026-01-12"];
        await one.PostAsync(wrong, "transfer", transfer);
        var key = (await house.Admin.DataAsync("""{ payments(search: "MOVED-1") { edges { node { key } } } }"""))
            .GetProperty("payments").GetProperty("edges")[0].GetProperty("node").GetProperty("key");
        var payment = $"office/money/payments/{key}";
        string[] reversal = ["reason=Wrong loan", "enteredWrongly=yes"];
        (await one.DoAsync(payment, "reverse", reversal)).Says("Another person must confirm it.");
        await other.PostAsync(payment, "reverse", reversal);
        Assert.Equal(303, (await one.PostAsync(right, "transfer", transfer)).Status);
        (await one.GetAsync(wrong)).Says("Paid KES 0.00 of");
    }

    [Fact]
    public async Task A_statement_gives_no_money_to_a_namesake_and_books_no_cash_twice()
    {
        const string page = "office/money/statement";
        var (loan, admin) = (await RunningAsync("+254761000009", "Mary Achieng"), PageClient.Of(house.Admin));
        var (namesake, person) = await house.BorrowerAsync("+254761000010", name: "Mary Achieng");
        await house.AppliedAsync(namesake, person);
        await CollectAndDepositAsync("+254761000011", "1234");
        var found = await admin.UploadAsync(page, "upload", """
            :20:S
            :25:1
            :60F:C260112KES0,00
            :61:2601120112C900,00NTRFLOAN-17//BANK-0001
            :61:2601120112C1234,00NTRFCASH//BANK-0002
            :62F:C260112KES2134,00
            """);
        found.Says("Probably cash that an agent has brought to the bank");
        var form = found.Form("settle", "who1=Mary Achieng", "rail=Bank");
        Assert.Equal(("1", "BANK-0001"), (form["entries"], form["proof1"]));
        var refused = await admin.PostAsync(page, form);
        refused.Says("Not exactly one running loan fits.");
        (await admin.PostAsync(page, refused.Form("settle", "who1=0761 000 009", "rail=Bank")))
            .Says("1 entry is settled.");
        (await admin.GetAsync(loan)).Says("Paid KES 900.00 of");
        (await admin.UploadAsync(page, "upload", "Date,Amount,Reference\n2026-01-02,900.00,BANK-0001\n"))
            .Says("The same reference is posted for 12 Jan 2026");
    }

    [Fact]
    public async Task A_statement_is_settled_only_after_its_unread_columns_were_looked_at()
    {
        const string page = "office/money/statement";
        var loan = await RunningAsync("+254761000071");
        var admin = PageClient.Of(house.Admin);
        var found = await admin.UploadAsync(page, "upload", "Date,Reference,Amount,Excise\n2026-01-12,DUTY-71,700,20");
        found.Says("These columns have figures that were not read: Excise");

        var refused = await admin.PostAsync(page, found.Form("settle", "who1=0761 000 071", "rail=Bank", "leftOut="));

        Assert.Equal(422, refused.Status);
        (await admin.GetAsync(loan)).Says("Paid KES 0.00 of");
        await admin.PostAsync(page, refused.Form("settle", "who1=0761 000 071", "rail=Bank", "leftOut=yes"));
        (await admin.GetAsync(loan)).Says("Paid KES 700.00 of");
    }

    [Fact]
    public async Task The_office_enters_cash_that_it_draws_from_the_bank_and_brings_back()
    {
        const string page = "office/money/deposit";
        var admin = PageClient.Of(house.Admin);
        var drawn = await admin.PostAsync(
            "office/money/withdrawal", "withdraw", "amount=700", "reference=CHQ-1", "valueDate=2026-01-12");
        Assert.Equal(303, drawn.Status);
        (await admin.PostAsync(page, "bringBack", "amount=701", "reference=BACK-1")).Says("Give at most KES 700.00");
        Assert.Equal(303, (await admin.PostAsync(page, "bringBack", "amount=700", "reference=BACK-1")).Status);
    }

    [Fact]
    public async Task A_list_of_people_is_checked_first_and_then_taken()
    {
        const string page = "office/people/import", list = "Name,Phone\nZawadi Listed,0761000012\nNobody,12\n";
        var admin = PageClient.Of(house.Admin);
        var shown = await admin.UploadAsync(page, "import", list);
        shown.Says("Line 3:");
        (await admin.GetAsync("office/people?search=Zawadi")).Says("Nobody fits.");
        await admin.PostAsync(page, shown.Form("take"));
        (await admin.GetAsync("office/people?search=Zawadi")).Says("Zawadi Listed");
        (await admin.UploadAsync(page, "import", new string('a', 21 * 1024 * 1024))).Says("A file can have 20 MB.");
    }

    [Fact]
    public async Task Settings_and_a_draft_are_changed_only_from_what_was_seen_last()
    {
        const string days = "office/settings/days";
        var admin = PageClient.Of(house.Stranger);
        var stale = await admin.FillAsync("office/settings", "save", "name=Old", "legalName=Old");
        Assert.Equal(303, (await admin.PostAsync(days, "holiday", "holiday=Jamhuri", "on=2026-12-12",
            "isYearly=yes")).Status);
        Assert.Equal(422, (await admin.PostAsync("office/settings", stale)).Status);
        Assert.Equal(303, (await admin.PostAsync("office/settings", "save", "name=Nakuru", "legalName=Nakuru Ltd"))
            .Status);
        Assert.Equal(303, (await admin.PostAsync(days, "days", "dueOnDayOff=Next", "Sunday=yes")).Status);
        (await admin.GetAsync(days)).Says("Jamhuri");
        await admin.PostAsync(days, "remove:");
        Assert.DoesNotContain("Jamhuri", (await admin.GetAsync(days)).Text, StringComparison.Ordinal);
    }

    private async Task CollectAndDepositAsync(string phone, string amount)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var (key, agent) = (await house.AppliedAsync(borrower, person), PageClient.Of(house.Agent));
        await house.PaidOutAsync(borrower, key);
        await agent.PostAsync($"office/loans/{key}", "cash", $"amount={amount}");
        var form = await agent.FillAsync($"office/loans/{key}", "confirm:");
        form["code"] = await LendingHouse.CodeAsync(borrower, form["form"].Split(':')[1]);
        await agent.PostAsync($"office/loans/{key}", form);
        Assert.DoesNotMatch("name=\"amount\"[^>]* value=\"[0-9]", (await agent.GetAsync("office/money")).Html);
        Assert.Equal(303, (await agent.PostAsync("office/money", "deposit:", $"amount={amount}", "reference=SLIP-9"))
            .Status);
    }

    private async Task<string> RunningAsync(string phone, string name = "Some One")
    {
        var (borrower, person) = await house.BorrowerAsync(phone, name: name);
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        return $"office/loans/{loan}";
    }
}
