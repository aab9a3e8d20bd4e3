using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Each test spoils one thing in the evidence of a sound run.</summary>
public sealed class CheckerTests
{
    private static readonly Acknowledged Funding = new("ahero", "amina", 1, "fund", "f1", 6_000);

    private readonly Evidence _run = new()
    {
        Commands = [Funding],
        Events =
        [
            new("ahero/funding/goats", 1, "funding.announced", Funding.StoredId),
            new("ahero/funding/goats", 2, "funding.received", "f1:settled", 6_000),
        ],
        Books =
        [
            new("book", "ahero", IsPublic: false, ["aa", "bb"],
                [new("f/goats/1", JsonElement.Parse("""{"key": "f1", "status": "CONFIRMED"}"""))]),
        ],
        Heads = [new("ours", "book", 1, "aa"), new("JavaScript", "book", 2, "bb")],
        Balances = [new("ahero", 6_000, 0, 0)],
        SessionsGiven = [new("amina", 2, 1)],
        Sessions = [new("amina", 2, 1)],
        Invited = ["wanjiru"],
        Users = ["amina", "wanjiru"],
        LettersDue = ["+254711"],
        Letters = [new("key", "+254711", "code 1")],
        Invested = Invested(),
        AtFund = Invested(),
        AtLenders = Invested(),
        Warnings = [new("ahero", "UNCONFIRMED")],
        Backups = [new("first", 2)],
    };

    private List<Row> Rows => _run.Books[0].Rows;

    [Fact]
    public void A_sound_run_has_no_findings() => Assert.Empty(Checker.Check(_run));

    [Fact]
    public void A_command_without_its_event_is_lost() =>
        Finds(() => _run.Commands.Add(Funding with { Id = 2, Field = "issueVC" }), Harm.Lost);

    [Fact]
    public void A_gap_between_events_is_a_loss() =>
        Finds(() => _run.Events[1] = _run.Events[1] with { Number = 3 }, Harm.Lost);

    [Fact]
    public void A_command_without_its_row_is_lost() => Finds(Rows.Clear, Harm.Lost);

    [Fact]
    public void A_command_that_made_two_entities_is_doubled() =>
        Finds(() => _run.Events.Add(_run.Events[0] with { Entity = "ahero/funding/hens" }), Harm.Doubled);

    [Fact]
    public void A_step_taken_twice_is_doubled_and_invents_money() =>
        Finds(() => _run.Events.Add(_run.Events[1] with { Number = 3 }), Harm.Doubled, Harm.Unbalanced);

    [Theory]
    [InlineData("f/goats/1")]
    [InlineData("f/goats/2")]
    public void A_row_written_twice_is_doubled(string key) =>
        Finds(() => Rows.Add(Rows[0] with { Key = key }), Harm.Doubled);

    [Fact]
    public void A_row_in_the_book_of_another_organization_does_not_count() =>
        Finds(() => _run.Books[0] = _run.Books[0] with { Tenant = "busia" }, Harm.Lost, Harm.Doubled);

    [Theory]
    [InlineData(2, "cc", 0)]
    [InlineData(3, "bb", 0)]
    [InlineData(2, "bb", 1)]
    public void A_head_that_is_not_a_prefix_of_the_book_is_a_fork(int length, string hash, int fork) =>
        Finds(() => _run.Heads.Add(new Head("ours", "book", length, hash, fork)), Harm.Forked);

    [Fact]
    public void A_balance_that_is_one_cent_off_is_found() =>
        Finds(() => _run.Balances[0] = new Balances("ahero", 6_000.01m, 0, 0), Harm.Unbalanced);

    [Fact]
    public void A_second_session_is_doubled() => Finds(() => _run.Sessions.Add(new("amina", 1, 1)), Harm.Doubled);

    [Fact]
    public void A_second_account_is_doubled() => Finds(() => _run.Users.Add("amina-2"), Harm.Doubled);

    [Fact]
    public void A_person_who_was_added_and_has_no_account_is_lost() =>
        Finds(() => _run.Users.Remove("wanjiru"), Harm.Lost);

    [Theory]
    [InlineData("key", "code 2")]
    [InlineData("other key", "code 1")]
    public void A_letter_with_another_code_or_key_is_doubled(string key, string text) =>
        Finds(() => _run.Letters.Add(new Letter(key, "+254711", text)), Harm.Doubled);

    [Fact]
    public void A_letter_that_never_came_is_lost() => Finds(_run.Letters.Clear, Harm.Lost);

    [Fact]
    public void A_loan_that_the_provider_has_paid_twice_is_doubled() => Finds(() =>
    {
        _run.TransfersDue.Add(new("+254711", 5_000));
        _run.Transfers.AddRange(new("+254711", 5_000) { Receipt = "A" }, new("+254711", 5_000) { Receipt = "B" });
    }, Harm.Doubled);

    [Fact]
    public void A_payout_that_the_provider_has_not_got_is_lost() =>
        Finds(() => _run.TransfersDue.Add(new("+254711", 5_000)), Harm.Lost);

    [Fact]
    public void A_receipt_for_a_payment_that_was_not_made_is_doubled() =>
        Finds(() => _run.Letters.Add(new Letter("other key", "+254711", "we received 700")), Harm.Doubled);

    [Theory]
    [InlineData("l1", 20, 1)]
    [InlineData("l1", 20, 0, "Lost")]
    [InlineData("l1", 20, 2, "Doubled")]
    [InlineData("l2", 20, 1, "Lost", "Doubled")]
    [InlineData("l1", 21, 1, "Lost", "Doubled")]
    public void A_line_of_a_sheet_is_booked_once_on_its_loan(string loan, int amount, int times, params string[] harms)
    {
        _run.LinesDue.Add(new("l1", 20));
        for (var key = 0; key < times; key++)
            Rows.AddRange(
                new($"pay/{loan}/p{key}", JsonSerializer.SerializeToElement(
                    new { status = "CONFIRMED", method = "SHEET", amount })),
                new($"le/{loan}/{key}", JsonSerializer.SerializeToElement(
                    new { type = "REPAYMENT", data = new { paymentKey = $"p{key}" } })));
        Assert.Equal(harms, Checker.Check(_run)
            .Where(finding => finding.What.StartsWith("line", StringComparison.Ordinal)).Select(one => $"{one.Harm}"));
    }

    [Fact]
    public void Cash_that_an_agent_has_not_collected_is_found() =>
        Finds(() => _run.Balances[0] = _run.Balances[0] with { Held = 20 }, Harm.Unbalanced);

    [Theory, InlineData(true), InlineData(false)]
    public void A_payment_that_one_ledger_lacks_is_lost(bool atFund) => Finds(Side(atFund).Items.Clear, Harm.Lost);

    [Theory, InlineData(true), InlineData(false)]
    public void A_second_note_of_one_payment_is_doubled(bool atFund) =>
        Finds(() => Side(atFund).Items.Add(new(null, 6_000, 6_000)), Harm.Doubled);

    [Theory, InlineData(true), InlineData(false)]
    public void A_second_investment_is_doubled(bool atFund) =>
        Finds(() => Side(atFund).Projects.Add("goats"), Harm.Doubled);

    [Fact]
    public void A_lender_that_the_fund_holds_in_conflict_is_a_fork() =>
        Finds(() => _run.Warnings.Add(new("ahero", "CONFLICT")), Harm.Forked);

    [Fact]
    public void A_statement_that_goes_back_is_stale() =>
        Finds(() => _run.Warnings.Add(new("ahero", "BEHIND")), Harm.Stale);

    [Fact]
    public void A_run_without_a_backup_has_lost_it() => Finds(_run.Backups.Clear, Harm.Lost);

    [Fact]
    public void A_backup_that_fails_its_check_is_lost() =>
        Finds(() => _run.Backups.Add(new("second", 0, "It ends too early.")), Harm.Lost);

    private static Portfolio Invested() => new(["goats"], [new("f1", 6_000, 6_000)]);

    private Portfolio Side(bool atFund) => atFund ? _run.AtFund : _run.AtLenders;

    private void Finds(Action spoil, params Harm[] harms)
    {
        spoil();
        Assert.Equal(harms, Checker.Check(_run).Select(finding => finding.Harm));
    }
}
