using System.Text;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Guests;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Ledgers;

/// <summary>An investor with an account at the lender.</summary>
public sealed class LocalLedgerTests(LendingHouse house)
{
    private PageClient _investor = null!, _office = null!;
    private string _project = "", _intent = "";

    private string Own => $"invest/projects/{_project}/intent";

    private string Investors => $"office/projects/{_project}/investors";

    [Fact]
    public async Task The_page_asks_for_money_only_after_both_have_signed_and_until_it_is_sent()
    {
        await SignAsync("waits");
        var early = await _investor.GetAsync(Own);
        early.Says("Do not pay yet.");
        Assert.DoesNotContain("Send the money", early.Text, StringComparison.Ordinal);

        await _office.DoAsync(Investors, "sign:");
        (await _investor.GetAsync(Own)).Says("Send the money");

        var sent = await _investor.DoAsync(Own, "paid", "amount=5000", "on=2026-01-12", "reference=FT 77");
        Assert.DoesNotContain("Send the money", sent.Text, StringComparison.Ordinal);
        (await _investor.GetAsync("invest/portfolio")).Says("On its way");
    }

    [Fact]
    public async Task A_noted_payment_fills_the_offices_form_and_a_dispute_waits_there_until_it_is_confirmed()
    {
        await SignAsync("notes");
        await _investor.DoAsync(Own, "paid", "amount=5000", "on=2026-01-05", "reference=FT 78");
        (await _investor.GetAsync("invest/portfolio")).Says("The lender has not posted a payment");
        (await _office.GetAsync("office")).Says("Fund notes has sent");
        var card = await _office.GetAsync(Investors);
        Assert.All((string[])["FT 78", "2026-01-05"], value => Assert.Contains($"value=\"{value}\"", card.Html));
        await _office.DoAsync(Investors, "noted:", "amount=5000", "proof=FT 78", "valueDate=2026-01-05");
        await house.ConfirmFundingAsync(_project, await house.PayBackAsync(_project, _intent, "2000"));
        (await _investor.GetAsync("invest/portfolio")).Says("that you have not confirmed");

        await _investor.DoAsync(Own, "dispute:", "reason=Nothing on our account");
        (await _office.GetAsync("office")).Says("Fund notes disputes an entry of");
        (await _office.GetAsync(Investors)).Says("Nothing on our account");
        await _investor.DoAsync(Own, "received:", "amount=1700", "tax=300", "on=2026-01-12");

        Assert.DoesNotContain("Fund notes", (await _office.GetAsync("office")).Text.Replace(
            "Sign the contract with Fund notes", "", StringComparison.Ordinal), StringComparison.Ordinal);
        (await _office.GetAsync(Investors)).Says("Confirmed");
        Assert.DoesNotContain("Needs your attention", (await _investor.GetAsync("invest/portfolio")).Text);
        (await _investor.GetAsync("invest/statements/2026")).Says("Withheld tax");
    }

    [Fact]
    public async Task A_note_that_may_count_twice_is_named_and_only_intents_with_notes_are_read_for_the_office()
    {
        await SignAsync("twice");
        var (lender, key) = (new Lender(house.Gate, new(house.Organization)), new ProjectKey(_project));
        await lender.DoAsync(new Fund(key, new()
        {
            SourceId = "own",
            Amount = Lender.Kes("5000"),
            IntentId = _intent,
            Proof = "FT 84",
            ValueDate = new(2026, 1, 5),
        }));
        Assert.DoesNotContain((new IntentId(_intent), key), Noted());

        await _investor.DoAsync(Own, "paid", "amount=5000", "on=2026-01-12", "reference=OURS 1");

        (await _investor.GetAsync("invest/portfolio")).Says("may count twice");
        Assert.Contains((new IntentId(_intent), key), Noted());
        (await _investor.DoAsync(Own, "paid:", "amount=5000", "on=2026-01-12", "reference=FT 84"))
            .Says("The two days are further apart");

        IEnumerable<(IntentId, ProjectKey)> Noted() =>
            IntentRows.WithLines(house.Node.BooksOf(lender.Tenant).Read("funding"))
                .Select(one => (one.Id, one.Project));
    }

    [Fact]
    public async Task An_investor_without_a_contract_disputes_and_confirms_and_the_office_sees_it()
    {
        var client = await house.MemberAsync("INVESTOR", "loose@ledgers.example", "Fund loose");
        (_project, _investor, _office) =
            (await house.ProjectAsync("Ledger loose"), PageClient.Of(client), PageClient.Of(house.Admin));
        var (lender, key) = (new Lender(house.Gate, new(house.Organization)), new ProjectKey(_project));
        var investor = new Caller(Role.Investor, new(await Deals.IdAsync(client)), MembershipRules.Node, "test");
        var entry = await lender.DoAsync(new Fund(key, new()
        {
            SourceId = "own",
            Amount = Lender.Kes("5000"),
            InvestorRef = investor.User.Value,
            Proof = "FT 90",
            ValueDate = house.Clock.Today,
        }));

        await _investor.DoAsync(Own, "dispute:", "reason=We sent 6,000");
        (await _office.GetAsync("office")).Says("Fund loose disputes an entry of");
        (await _office.GetAsync(Investors)).Says("We sent 6,000");
        await _investor.DoAsync(Own, "paid", "amount=1000", "on=2026-01-12", "reference=FT 91");
        await _office.DoAsync(Investors, "noted:", "amount=1000", "proof=FT 91", "valueDate=2026-01-12");

        var own = Assert.Single((await lender.AskAsync(new ListLedgers(), investor)).Edges).Node;
        Assert.Equal([ItemState.Booked, ItemState.Disputed],
            own.Ledger.Items.OrderBy(item => item.Amount.MinorUnits).Select(item => item.State));
        Assert.Equal(LedgerWarnings.Disputed, Assert.Single(own.Ledger.Warnings).Code);
        Assert.Empty((await lender.AskAsync(new ListIntents(key))).Edges);
        var stranger = investor with { User = new(await Deals.IdAsync(house.Investor)) };
        var refused = await Assert.ThrowsAsync<RefusedError>(() =>
            lender.DoAsync(new DisputeEntry(own.LedgerId!.Value, entry.Row.Key, "Not mine"), stranger));
        Assert.Equal(Codes.NotFound, refused.Refusal.Code);
    }

    [Fact]
    public async Task Only_the_investor_writes_a_line_and_a_repeated_command_writes_no_second()
    {
        var investor = await SignAsync("repeats");
        await investor.DataAsync(Noting("once", 100));
        await investor.DataAsync(Noting("once", 100));

        Assert.Equal(Codes.Conflict, await investor.CodeAsync(Noting("once", 200)));
        Assert.Equal(Codes.Duplicate, await investor.CodeAsync(Noting("twice", 100)));
        foreach (var day in (string[])["2026-01-04", "2026-01-14"])
            Assert.Equal(Codes.Validation, await investor.CodeAsync(Noting("dated", 300).Replace("2026-01-12", day)));
        Assert.Equal(Codes.NotFound, await house.Investor.CodeAsync(Noting("other", 100)));
        Assert.Equal(Codes.Forbidden, await house.Admin.CodeAsync(Noting("office", 100)));
        var asked = $$"""
            { investorNotes(projectKey: "{{_project}}") { edges { node { ledger { onItsWay { amount } } } } } }
            """;
        Assert.Equal("100.00", LendingHouse.TextOf(
            Assert.Single((await house.Admin.DataAsync(asked)).GetProperty("investorNotes").Nodes()),
            "ledger", "onItsWay", "amount"));
        foreach (var other in (ApiClient[])[house.Stranger, house.Investor])
            Assert.Empty((await other.DataAsync(asked)).GetProperty("investorNotes").Nodes());

        string Noting(string command, int amount) => $$"""
            mutation { notePayment(commandId: "{{command}}", intentId: "{{_intent}}", on: "2026-01-12",
              reference: "FT 79", amount: { amount: "{{amount}}", currency: "KES" }) { projectKey } }
            """;
    }

    [Fact, Slow]
    public async Task A_missed_day_gives_the_dues_and_warnings_of_a_fund_and_only_the_lenders_letter()
    {
        await using var mail = new MailInbox();
        await using var own = new LendingHouse { Mail = mail };
        var (lender, key) = (new Lender(own.Gate, new(own.Organization)), new ProjectKey(own.Project));
        var investor = new Caller(Role.Investor, new(await Deals.IdAsync(own.Investor)), MembershipRules.Node, "test");
        var (source, today) = ((await lender.AskAsync(new GetProject(key)))!.Funding[0].Source, own.Clock.Today);
        await lender.DoAsync(new AddProjectFunding(
            key, source with { Id = "senior", Tranche = Tranche.Senior, LeverageFactor = FactorE4.Parse("4") }));
        await lender.DoAsync(new SetSeniorTerms(key, new([new(today.AddDays(1), RateE4.OneHundredPercent)], 10)));
        var id = new IntentId(await own.InvitedAsync(own.Investor, own.Project));
        var contract = await lender.DoAsync(new AcceptInvitation(
            id, new() { Amount = Lender.Kes("5000"), SourceId = "senior", InvestorAddress = "0110 2233" }), investor);
        await lender.DoAsync(new SignContract(id, contract.Hash, ApiClient.Password), investor);
        var entry = await lender.DoAsync(new Fund(key, new()
        {
            SourceId = "senior",
            Amount = Lender.Kes("5000"),
            IntentId = id.Value,
            Proof = "FT 81",
            ValueDate = today,
        }));
        own.Clock.GoTo(today.AddDays(2));
        await new EndOfDay(own.Node, lender.Tenant).CloseAsync(today.AddDays(1));
        await own.Node.BooksOf(lender.Tenant).CaughtUpAsync();

        await own.Gate.Get<WarningJob>().RunNowAsync(lender.Tenant);

        Assert.Equal(await lender.AskAsync(new ListCapitalDues(id), investor),
            Assert.Single((await lender.AskAsync(new ListLedgers(), investor)).Edges).Node.Ledger.Dues);
        Assert.Equal(["OVERDUE", "BREACH"], own.Node.Journal.Read(MembershipRules.Node, 0, 10_000)
            .Select(one => one.Event).OfType<WarningRaised>().Select(one => one.Warning.Code));
        // The waiver's letter to the investor is the last one.
        await lender.DoAsync(new WaiveBreach(id, own.Clock.Today, ApiClient.Password), investor);
        var letters = new List<string>();
        while (!letters.Exists(one => one.Contains("go on lending")))
            if (await mail.NextAsync() is var letter && letter.Contains("To: investor@"))
                letters.Add(letter);
        Assert.Single(letters, one => one.Contains("Subject: A project of"));
        Assert.DoesNotContain(letters, one => one.Contains("needs your attention"));

        // A dispute that is cut short before its letter is stored sends it when it is repeated.
        var (store, dispute) = (own.Gate.Get<AccountsStore>(), new DisputeEntry(id, entry.Row.Key, "We paid more."));
        await store.WriteAsync(
            new Sql("CREATE TRIGGER full BEFORE INSERT ON dispatches BEGIN SELECT RAISE(ABORT, 'full'); END"));
        await Assert.ThrowsAnyAsync<Exception>(() => own.Gate.DoAsync(investor, "dispute", dispute));
        await store.WriteAsync(new Sql("DROP TRIGGER full"));
        await own.Gate.DoAsync(investor, "dispute", dispute);
        while (!letters[^1].Contains("An investor disputes an entry"))
            letters.Add(await mail.NextAsync());
    }

    [Fact, Slow]
    public async Task A_loss_is_in_the_year_of_its_write_off_and_not_in_the_year_before()
    {
        await using var own = new LendingHouse { Clock = new(new(2026, 12, 20, 9, 0, 0, TimeSpan.Zero)) };
        var (lender, project) = (new Lender(own.Gate, new(own.Organization)), new ProjectKey(own.Project));
        var investor = new Caller(Role.Investor, new(await Deals.IdAsync(own.Investor)), MembershipRules.Node, "test");
        var intent = await own.ContractedAsync(own.Investor, own.Project);
        await lender.DoAsync(new Fund(project, new()
        {
            SourceId = "own",
            Amount = Lender.Kes("5000"),
            IntentId = intent,
            Proof = "FT 80",
            ValueDate = own.Clock.Today,
        }));
        await RunningLoan.InAsync(own, own.Project);
        await lender.DoAsync(new NotePayment(new(intent), Lender.Kes("700"), own.Clock.Today, "FT 81"), investor);
        await own.NextMonthAsync();
        var loan = (await lender.AskAsync(new ListLoans())).Edges[0].Node;
        var proposed = await lender.DoAsync(new WriteOffLoan(loan.Key, "The borrower has died.", IsEarly: true));
        await lender.DoAsync(new ConfirmLoanChange(loan.Key, proposed.Proposal!.Number), lender.SecondAdmin);

        var stated = (await lender.AskAsync(new ListReturns(), investor)).Edges[0].Node;
        var (first, second) = (await YearAsync(2026), await YearAsync(2027));

        Assert.True(stated.Lost.IsPositive);
        Assert.Equal((Lender.Kes("0"), Lender.Kes("5700")), (first.Losses, first.Closing));
        Assert.Equal((first.Closing, stated.Lost, stated.Owed + Lender.Kes("700")),
            (second.Opening, second.Losses, second.Closing));
        var pdf = Encoding.Latin1.GetString(
            Convert.FromBase64String((await lender.AskAsync(new GetInvestorStatement(2027), investor)).Content));
        Assert.Contains($"-{stated.Lost.ToDecimalString()}", pdf, StringComparison.Ordinal);
        await own.Gate.Get<WarningJob>().RunNowAsync(lender.Tenant);
        Assert.Single(own.Node.Journal.Read(MembershipRules.Node, 0, 1_000),
            one => one.Event is WarningRaised { Warning.Code: "NOT_BOOKED" });
        Assert.Equal(["NOT_BOOKED", "AT_RISK"],
            (await lender.AskAsync(new ListLedgers(), investor)).Edges[0].Node.Ledger.Warnings.Select(one => one.Code));
        Assert.Equal(0, await ChangedAsync());
        await lender.DoAsync(new Fund(project, new()
        {
            SourceId = "own",
            Amount = Lender.Kes("1000"),
            Proof = "FT 83",
            ValueDate = own.Clock.Today,
        }));
        Assert.Equal(1, await ChangedAsync());
        await lender.DoAsync(new NotePayment(new(intent), Lender.Kes("1"), own.Clock.Today, "FT 82"), investor);
        Assert.Equal(1, await ChangedAsync());
        Assert.Equal(0, await ChangedAsync());

        ValueTask<int> ChangedAsync() => own.Gate.Get<WarningJob>().ChangedAsync(lender.Tenant, default).CountAsync();

        async Task<LedgerYear> YearAsync(int year) =>
            Assert.Single((await lender.AskAsync(new ListLedgerYears(year), investor)).Edges).Node.Figures;
    }

    private async Task<ApiClient> SignAsync(string name)
    {
        var investor = await house.MemberAsync("INVESTOR", $"{name}@ledgers.example", $"Fund {name}");
        _project = await house.ProjectAsync($"Ledger {name}");
        _intent = await house.ContractedAsync(investor, _project);
        (_investor, _office) = (PageClient.Of(investor), PageClient.Of(house.Admin));
        return investor;
    }
}
