using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Running;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Demo;

/// <summary>
/// What visitors see who sign in to a served demo after it has gone on for a while. Signing in stops the calendar, on
/// which the readers of <see cref="ServedStory"/> wait, so these tests have a node of their own.
/// </summary>
public sealed partial class HealthyCooperativeTests(HealthyCooperativeTests.Served demo)
    : IClassFixture<HealthyCooperativeTests.Served>
{
    [Fact]
    public void The_first_year_has_some_fifty_loans() => Assert.InRange(demo.LoansOfFirstYear, 45, 55);

    [Fact]
    public async Task Many_loans_run_some_are_repaid_and_a_few_are_asked_for()
    {
        var admin = await AsAsync("Grace Atieno");
        Assert.Equal((19, 3), (await CountAsync(admin, "repaid"), await CountAsync(admin, "applied")));
        (await admin.GetAsync("office")).Says("41 loans");
    }

    [Theory]
    [InlineData("Grace", 6)]
    [InlineData("Wanjiru", 5)]
    public async Task Every_figure_on_Today_opens_the_rows_that_add_up_to_it(string name, int figures)
    {
        var sums = await TodaysRows.AddUpAsync(await AsAsync(name));
        Assert.Equal((figures, true), (sums.Count, sums.Count(sum => sum.Value > 0) >= figures - 2));
    }

    [Fact]
    public async Task The_trend_of_what_is_owed_begins_at_the_last_closed_month()
    {
        var admin = await AsAsync("Grace");
        var trend = Regex.Match((await admin.GetAsync("office")).Text, @"(Up|Down) from KES ([\d,]+) on 28 Feb 2027");
        var month = Regex.Match((await admin.GetAsync("office/month?month=2027-02")).Text, @"\(principal\)\s*[\d,.]+");
        Assert.InRange(ShownTable.AmountIn(trend.Value) - ShownTable.AmountIn(month.Value), -1, 1);
        Assert.True(trend.Success);
    }

    [Theory]
    [InlineData("Loan,", true)]
    [InlineData("Loan,", false)]
    [InlineData("Applied on", true)]
    public async Task A_heading_sorts_all_pages_of_the_loans_and_their_totals_stay(string column, bool isDown)
    {
        var admin = await AsAsync("Grace");
        var (title, place) = (column.Replace(",", ", KES", StringComparison.Ordinal), "office/loans?sort=Borrower");
        for (var press = isDown ? 1 : 2; press > 0; press--)
            place = ShownTable.LinkOf(await admin.GetAsync(place), title)!;
        var loans = await ShownTable.ReadAsync(admin, place);
        var values = loans.Column(column).ConvertAll(text => column == "Applied on"
            ? DateOnly.Parse(text, CultureInfo.InvariantCulture).DayNumber
            : ShownTable.AmountIn(text));
        Assert.Equal(isDown ? values.OrderDescending() : values.Order(), values);
        Assert.Equal(("Total of all 63", 63), (loans.Total![0], loans.Column("Number").Distinct().Count()));
        Assert.All(["Loan,", "Overdue", "Left to repay"], one => Assert.True(loans.SumOf(one) > 0));
    }

    [Fact]
    public async Task Paging_leads_back_through_the_same_pages()
    {
        var admin = await AsAsync("Grace");
        var pages = new List<PageClient.Shown> { await admin.GetAsync("office/money/payments?sort=-Amount") };
        while (pages.Count < 4)
            pages.Add(await admin.GetAsync(ShownTable.LinkOf(pages[^1], "Next page")!));
        var shown = pages[^1];
        shown.Says("Page 4");
        for (var back = 2; back >= 0; back--)
        {
            shown = await admin.GetAsync(ShownTable.LinkOf(shown, "Previous page")!);
            Assert.Equal(ShownTable.In(pages[back], "tbody"), ShownTable.In(shown, "tbody"));
        }
        Assert.Null(ShownTable.LinkOf(shown, "Previous page"));
    }

    [Fact]
    public async Task Money_has_the_balances_of_the_ledger_and_the_cash_books_add_up_to_its_cash()
    {
        var admin = await AsAsync("Grace");
        var ledger = (await admin.GetAsync("office/month?month=2027-03")).Text;
        var (money, boxes) = (await admin.GetAsync("office/money"), await admin.GetAsync("office/money/book"));
        Assert.Equal(After(ledger, "Bank"), After(money.Text, @"Bank\s*KES"));
        var cash = 0m;
        foreach (var box in (string[])["Cash of the office", "Wanjiru Kamau"])
        {
            var book = await ShownTable.ReadAsync(admin, ShownTable.LinkOf(boxes, box)!);
            var changes = book.Column("Money in")
                .Zip(book.Column("Money out"), (one, other) => ShownTable.AmountIn(one + other));
            var balance = 0m;
            Assert.Equal(changes.Reverse().Select(one => balance += one),
                book.Column("Balance").Select(ShownTable.AmountIn).Reverse());
            Assert.Equal(balance, After(money.Text, box == "Wanjiru Kamau" ? "holds KES" : @"office\s*KES"));
            Assert.True(book.Rows.Count > 50);
            cash += balance;
        }
        Assert.Equal(After(ledger, "Cash"), cash);

        static decimal After(string text, string label) =>
            ShownTable.AmountIn(Assert.Single(Regex.Matches(text, $@"{label}\s*-?\d[\d,.]*").Take(1)).Value);
    }

    [Fact]
    public async Task An_investor_reads_the_newest_loans_first()
    {
        var investor = await AsAsync("Lakeside");
        var project = ShownTable.LinkOf(await investor.GetAsync("invest"), "Dairy goats in Nyando")!;
        var months = (await ShownTable.ReadAsync(investor, project)).Column("Paid out").ConvertAll(month =>
            month == "–" ? DateOnly.MaxValue : DateOnly.Parse($"1 {month}", CultureInfo.InvariantCulture));
        Assert.Equal(months.OrderDescending(), months);
        Assert.InRange(months.Distinct().Count(), 3, 20);
    }

    [Fact]
    public async Task Projects_are_sorted_by_the_day_on_which_their_capital_returns() => Assert.Matches(
        "(?s)Nets and.*due by 3 Sep 2027.*Sewing.*due by 3 Nov 2027.*Dairy goats.*No date stated",
        (await (await AsAsync(null)).GetAsync("projects?sort=Term")).Text);

    [Theory]
    [InlineData("Sewing machines", "8 % a year.*3 Nov 2027.*4 of 4.*own word.*monthly, and the capital on 3 Nov")]
    [InlineData("Nets and cool boxes", "3 of 4.*own word.*A payment is overdue")]
    [InlineData("Dairy goats in Nyando", "No date stated.*No due date has passed yet.*states no due dates")]
    public async Task A_project_has_four_figures_and_its_terms_above_the_form_and_one_chart(string name, string top)
    {
        await AsAsync("Juma");
        var guest = await AsAsync(null);
        var page = await guest.GetAsync(ShownTable.LinkOf(await guest.GetAsync("impact"), name)!);
        Assert.Matches($"(?s){top}.*Ask to invest.*Published loans up to each month.*All terms", page.Text);
        Assert.Equal(1, Regex.Count(page.Html, "class=\"chart"));
        Assert.All([name, "Paid investors on time"], (await guest.GetAsync(page.LinkTo("lenders/"))).Says);
    }

    [Fact]
    public async Task An_investor_sees_a_project_as_guests_do_with_the_due_dates_of_their_own_ledger()
    {
        var investor = await AsAsync("Lakeside");
        var page = await investor.GetAsync(ShownTable.LinkOf(await investor.GetAsync("invest"), "Sewing machines")!);
        page.Reads("8 % a year", "4 of 4", "by your own ledger", "monthly, and the capital on 3 Nov",
            "Your investment", "Published loans up to each month", "All terms", "What the borrowers owe");
    }

    [Fact]
    public async Task Without_a_witness_the_marketplace_has_no_scores_and_the_highest_yield_comes_first()
    {
        var market = (await (await AsAsync(null)).GetAsync("projects")).Text;
        Assert.Matches("(?s)Nets and.*Dairy goats.*Sewing", market);
        Assert.DoesNotContain("core", market);
    }

    [Theory]
    [InlineData("projects")]
    [InlineData("impact")]
    public async Task Only_the_card_of_a_lender_that_is_behind_says_so(string place)
    {
        await AsAsync("Juma");
        var cards = (await (await AsAsync(null)).GetAsync(place)).Html.Split("<section");
        Assert.Contains("Nets and cool boxes", Assert.Single(cards, card => card.Contains("A payment is overdue")));
    }

    [Fact]
    public async Task The_portfolio_shows_what_is_due_until_the_last_date_and_each_lenders_share()
    {
        var page = await (await AsAsync("Lakeside")).GetAsync("invest/portfolio");
        page.Says("Still due until 3 Nov 2027");
        var left = Regex.Matches(page.Text.Split("Still due until")[1].Split("When the")[0], @"KES ([\d,.]+\.\d\d)")
            .Select(point => ShownTable.AmountIn(point.Groups[1].Value)).ToList();
        Assert.Equal(left.OrderDescending().Distinct(), left);
        Assert.InRange(left[0], 195_000, 210_000);
        Assert.InRange(left[^2], 135_000, 136_000);
        var shares = Regex.Matches(page.Html, "<progress max=\"100\" value=\"(\\d+)\"")
            .Select(share => int.Parse(share.Groups[1].Value, CultureInfo.InvariantCulture));
        Assert.Equal([46, 34, 20], shares);
    }

    [Fact]
    public async Task Cash_is_collected_in_whole_shillings()
    {
        var payments = (await (await AsAsync("Miriam")).GetAsync("office/money/payments")).Text;
        Assert.Equal([".00"], Regex.Matches(payments, @"\.\d\d").Select(cents => cents.Value).Distinct());
    }

    [Fact]
    public async Task Exactly_one_loan_is_late() => Assert.Equal(1, await CountAsync(await AsAsync("Grace"), "late"));

    [Fact]
    public async Task Everybody_has_a_given_name_and_a_family_name()
    {
        var people = Person().Matches((await (await AsAsync("Grace")).GetAsync("office/people")).Html);
        Assert.True(people.Count >= 50, $"{people.Count} people");
        Assert.All(people, person => Assert.Matches("^[A-Z][a-z]+ [A-Z][a-z]+$", person.Groups[1].Value));
    }

    // Two accounts with one name would count as one person, and the second application would be declined.
    [Fact]
    public void No_name_comes_twice_while_the_demo_is_served() =>
        Assert.Distinct(Enumerable.Range(0, 1100).Select(Names.Of));

    [Fact]
    public async Task The_agent_holds_no_more_than_the_cash_of_this_morning()
    {
        var held = Held().Match((await (await AsAsync("Grace")).GetAsync("office/money")).Text);
        Assert.InRange(decimal.Parse(held.Groups[1].Value, CultureInfo.InvariantCulture), 1, 15_000);
    }

    [Theory]
    [InlineData("Grace Atieno", "office office/loans office/projects office/money office/reports")]
    [InlineData("Wanjiru Kamau", "office office/loans office/money")]
    [InlineData("Halima Njeri", "my my/offers")]
    [InlineData("Juma Omondi", "my/offers")]
    [InlineData("Lakeside Fund", "invest invest/portfolio")]
    [InlineData(null, "impact impact/KE")]
    public async Task Each_portal_shows_sums_of_money(string? name, string places)
    {
        var visitor = await AsAsync(name);
        foreach (var place in places.Split(' '))
            Assert.Matches(@"[1-9]\d*,\d{3}", (await visitor.GetAsync(place)).Text);
    }

    [Theory]
    [InlineData("Grace Atieno", "office")]
    [InlineData("Lakeside Fund", "invest/portfolio")]
    [InlineData("Kofi Mensah", "node")]
    [InlineData(null, "impact")]
    public async Task No_headline_figure_is_missing(string? name, string place)
    {
        var figures = Figure().Matches((await (await AsAsync(name)).GetAsync(place)).Html);
        Assert.True(figures.Count >= (place == "node" ? 2 : 3), $"{figures.Count} figures");
        Assert.All(figures, figure => Assert.Matches(@"^(KES\S* ?)?\d", figure.Groups[1].Value));
    }

    [Theory]
    [InlineData(null, "impact")]
    [InlineData("Lakeside Fund", "invest")]
    public async Task A_card_has_yield_cover_lateness_losses_and_record(string? name, string place)
    {
        await AsAsync("Juma");
        Assert.All(["Yield 9 % a year", "required 25 %", "at risk 0 %", "Written off 0 %", "record 14 months"],
            (await (await AsAsync(name)).GetAsync(place)).Says);
    }

    [Fact]
    public async Task A_card_has_a_picture_progress_and_a_button_and_signed_figures_name_their_month_once()
    {
        var page = await (await AsAsync(null)).GetAsync("impact");
        Assert.Matches("(?s)class=\"land.*<progress.*keyfacts checked.*button[^>]*>See the project", page.Html);
        Assert.Contains("figures thirds checked", page.Html);
        Assert.Equal(1, Regex.Count(page.Text, "As of "));
    }

    [Fact]
    public async Task The_cash_that_is_paid_out_was_drawn_from_the_bank()
    {
        var month = await (await AsAsync("Grace")).GetAsync("office/month");
        month.Says("Balance sheet");
        Assert.DoesNotMatch(@"Cash-\d", month.Text);
    }

    [Theory]
    [InlineData("2026-12")]
    [InlineData("2027-02")]
    public async Task The_office_earns_more_than_its_capital_costs(string month)
    {
        var page = await (await AsAsync("Grace")).GetAsync($"office/month?month={month}");
        Assert.Matches(@"Result of earlier periods\s*\d[\d,.]*\s*Result of this period\s*\d", page.Text);
    }

    [Fact]
    public async Task Two_admins_have_closed_the_past_months()
    {
        var admin = await AsAsync("Grace");
        (await admin.GetAsync("office/month?month=2027-02")).Says("Closed by David Ouko and Grace Atieno.");
        Assert.DoesNotMatch("only admin|work alone", (await admin.GetAsync("office")).Text);
    }

    [Fact]
    public async Task A_request_of_the_other_admin_waits_in_the_inbox() => Assert.All(
        ["Asked by David Ouko", "The borrower was in hospital."],
        (await (await AsAsync("Grace")).GetAsync("office/inbox")).Says);

    [Fact]
    public async Task The_borrower_has_an_instalment_to_pay_today() =>
        (await (await AsAsync("Halima")).GetAsync("my")).Says("Due today");

    [Fact]
    public async Task The_agent_has_the_sheet_of_a_group_to_fill_in()
    {
        var agent = await AsAsync("Wanjiru");
        (await agent.GetAsync(ShownTable.LinkOf(await agent.GetAsync("office/groups"), "Tumaini")!))
            .Reads("Tumaini", "To collect", "Cash counted", "Send the sheet");
    }

    [Fact]
    public async Task Nobody_is_signed_out_or_finds_a_dead_end_a_false_warning_or_a_negative_balance()
    {
        await AsAsync("Juma");
        var faults = await DemoVisit.FaultsAsync(demo.Node.Pages, "overdue");
        Assert.True(faults is [], string.Join('\n', faults));
    }

    [Fact]
    public async Task The_authenticator_of_somebody_whom_a_visitor_invites_is_checked_by_the_real_time()
    {
        var factors = demo.Node.Api.Gate.Get<SecondFactors>();
        var fund = demo.Node.Api.Gate.Get<PortalFront>().Demo!.People.Single(one => one.Name == "Lakeside Fund");
        var app = (await factors.BeginAsync(fund.Id, code: null, new("app"))).OrThrow();
        (await factors.ConfirmAsync(
            fund.Id, Totp.Code(Totp.Secret(app.Secret), Totp.StepAt(TimeProvider.System.GetUtcNow())))).OrThrow();
        Assert.True(await factors.HasAsync(fund.Id));
    }

    [Fact]
    public async Task Only_the_demos_own_people_are_told_its_secret()
    {
        const string Hint = "Your PIN or password in this demo";
        (await (await AsAsync("Halima")).GetAsync("my")).Says(Hint);

        var listed = Person().Match((await (await AsAsync("Grace")).GetAsync("office/people")).Html);
        var session = (await demo.Node.Api.Gate.Get<Logins>()
            .BeginAsync(new(listed.Value.Split('/', '"')[3]), Proof.Registration, Attempt.New())).Shown();
        var pages = PageClient.Of(new(demo.Node.Api.Endpoint, session.AccessToken, session.RefreshToken));
        var page = await pages.GetAsync("my");
        page.Says("Try another role");
        page.Omits(Hint);
    }

    [Fact]
    public async Task Counts_have_no_currency() =>
        Assert.DoesNotContain("Borrowers, KES", (await (await AsAsync(null)).GetAsync("impact/how")).Text);

    [Fact]
    public async Task The_regular_borrower_has_guaranteed_a_loan() => Assert.All(
        ["Elijah Koech", "16,000"], (await (await AsAsync("Halima")).GetAsync("my/guarantees")).Says);

    [Fact]
    public async Task The_operator_finds_nothing_wrong() =>
        (await (await AsAsync("Kofi")).GetAsync("node")).Omits("To do");

    [Fact]
    public async Task The_calendar_stands_still_from_the_first_visitor_on()
    {
        await AsAsync("Juma");
        Assert.False(await demo.Node.GoOnWithDemoAsync());
        Assert.Equal(new DateOnly(2027, 3, 8), demo.Node.Clock.Today);
    }

    private async Task<PageClient> AsAsync(string? name)
    {
        var visitor = new PageClient(demo.Node.Pages);
        if (name is null)
            return visitor;
        var person = demo.Node.Api.Gate.Get<PortalFront>().Demo!.People.Single(
            one => one.Name.StartsWith(name, StringComparison.Ordinal));
        Assert.Equal(303, (await visitor.PostAsync("sign-in", $"as:{person.Id}")).Status);
        return visitor;
    }

    private static async Task<int> CountAsync(PageClient admin, string kind) =>
        Loan().Count((await admin.GetAsync($"office/loans?show={kind}")).Html);

    [GeneratedRegex("href=\"office/loans/[0-9a-f-]{36}\"")]
    private static partial Regex Loan();

    [GeneratedRegex("href=\"office/people/[0-9a-f-]{36}\"[^>]*>([^<]*)")]
    private static partial Regex Person();

    [GeneratedRegex(@"Wanjiru Kamau holds KES ([\d,.]+)")]
    private static partial Regex Held();

    [GeneratedRegex("class=\"figure[ \"].*?<b\\b[^>]*>([^<]*)", RegexOptions.Singleline)]
    private static partial Regex Figure();

    /// <summary>A demo that was served for half a minute before anybody came.</summary>
    public sealed class Served : IAsyncLifetime
    {
        internal PortalNode Node { get; private set; } = null!;

        public int LoansOfFirstYear { get; private set; }

        public async ValueTask InitializeAsync()
        {
            Node = await PortalNode.StartAsync();
            await Node.PlayDemoAsync();
            LoansOfFirstYear = Node.Node.BooksOf(Node.Node.Organizations[0].Id).Read("loans").Rows("l/").Count();
            for (var weeks = 0; weeks < 6; weeks++)
                Assert.True(await Node.GoOnWithDemoAsync());
        }

        public ValueTask DisposeAsync() => Node.DisposeAsync();
    }
}
