using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Following;
using static Growr.Actors.Tests.Books.Coop;
using static Growr.Actors.Tests.Books.RebuildTests;

namespace Growr.Actors.Tests.Books;

public sealed class InvestorsBookTests
{
    internal static readonly BookKind Kind =
        InvestorsBook.KindOf(InvestorsBook.CoreNameOf(Ledger.Tenant, Public, "first"))!;

    [Fact]
    public void It_begins_when_an_investor_of_another_node_has_paid_into_this_project()
    {
        var coop = new Coop();
        coop.Lend(1, Shillings(10_000_00));
        Invest(coop, new ActorId("local"), Public);
        Invest(coop, GuestId.Of("elsewhere"), Private);
        Invest(coop, GuestId.Of("unpaid"), Public, cents: 0);
        Assert.Empty(RowsOf(coop));
        Invest(coop, GuestId.Of("first"), Public);
        Invest(coop, GuestId.Of("second"), Public);
        Assert.Single(RowsOf(coop));
    }

    [Fact]
    public void Earlier_loans_of_the_project_are_written_once_in_the_order_of_their_references()
    {
        var coop = History.Example();
        Invest(coop, GuestId.Of("one"), Public);
        var loans = coop.Loans.Select(coop.View).Where(loan => loan.ProjectKey == Public);
        Assert.Equal(
            loans.OrderBy(loan => loan.LoanRef, StringComparer.Ordinal)
                .Select(loan => ($"l/{loan.LoanRef}", loan.RepaidAmount.ToDecimalString())),
            RowsOf(coop).Select(row => (row.Key, (string)row.Value!["repaid"]!)));
    }

    [Fact]
    public void A_repayment_is_a_row_without_person_or_day_and_a_delivery_is_none()
    {
        var coop = new Coop();
        var loan = coop.Lend(1, Shillings(12_000_00));
        Invest(coop, GuestId.Of("one"), Public);
        coop.Deliver(loan);
        coop.RepayCash(loan, Shillings(2_180_00));
        Assert.Equal(
            """{"bucket":"CURRENT","contractAmount":"12000.00","currency":"KES","duration":6,"loanRef":"ref-838-2","""
            + "\"outstandingPrincipal\":\"10000.00\",\"paidOutIn\":\"2026-01\",\"repaid\":\"2180.00\","
            + "\"status\":\"DISBURSED\",\"v\":1}",
            System.Text.Encoding.UTF8.GetString(CanonicalJson.Bytes(Assert.Single(RowsOf(coop)[1..]).Value!)));
    }

    [Theory]
    [InlineData(true, "10000.00 10200.00")]
    [InlineData(false, "10000.00 11261.63")]
    public void Interest_is_principal_only_once_it_is_capitalised_but_earlier_rows_stay(bool withRisk, string rows)
    {
        var coop = new Coop { Ledger = { WithRisk = withRisk } };
        var loan = coop.Lend(1, Shillings(10_000_00));
        Invest(coop, GuestId.Of("one"), Public);
        coop.Ledger.EndDay();
        PublicRiskTests.Reschedule(coop, loan);
        coop.Ledger.GoTo(2026, 2, 6);
        Assert.Equal(rows.Split(' '), RowsOf(coop).Select(row => $"{row.Value!["outstandingPrincipal"]}").Distinct());
    }

    [Fact]
    public void It_has_the_same_bytes_however_late_it_is_written_and_wherever_its_writer_crashed()
    {
        var entries = Followed().Ledger.Entries.Select((entry, at) => entry with { Offset = at + 1 }).ToList();
        var late = Write(Kind, entries, _ => Step.Wait);
        Assert.True(late.Head.LengthBlocks > 20);
        AssertSame(late, Write(Kind, entries, _ => Step.Append));
        AssertSame(late, Write(Kind, entries, at => (Step)(at % 4)));
        Assert.Equal(Kind.CoreName, BookWriter.CoreNameOf(late));
    }

    [Fact]
    public void Rows_tell_the_risk_only_after_senior_terms_are_set_and_then_as_the_days_pass()
    {
        var coop = new Coop { Ledger = { WithRisk = true } };
        var (late, lost) = (coop.Lend(1, Shillings(10_000_00)), coop.Lend(2, Shillings(5_000_00)));
        Invest(coop, GuestId.Of("one"), Public);
        var before = Texts();
        Assert.Null(RiskNow());

        var (none, today) = (Shillings(0), coop.Ledger.Today);
        coop.Ledger.Do(new SeniorCommands.SetSeniorTerms(AccountOf(Public), coop.Ledger.Next(), Ledger.Admin,
            new([new(today.AddYears(2), RateE4.OneHundredPercent)], 30),
            new(new(today, none, none, none, none), 0, none, [])));
        Assert.Equal(before, Texts()[..^2]);
        Assert.Equal(new(Shillings(15_000_00), none, none), RiskNow());

        coop.RepayCash(late, Shillings(2_180_00));
        coop.Ledger.GoTo(2026, 3, 8);
        Assert.Equal(Shillings(5_000_00), RiskNow()!.AtRisk);
        coop.Ledger.GoTo(2026, 8, 10);
        PublicRiskTests.Confirm(coop,
            new LoanCommands.ProposeWriteOff(Id(lost), coop.Ledger.Next(), Ledger.Admin, coop.Ledger.Today, "ill"));
        Assert.Contains("\"writtenOffIn\":\"2026-08\"", Texts()[^1], StringComparison.Ordinal);
        var owed = coop.View(late).OutstandingPrincipal;
        Assert.Equal(new(owed, Shillings(5_000_00), owed + Shillings(5_000_00)), RiskNow());

        List<string> Texts() => RowsOf(coop).ConvertAll(row => row.Value!.ToJsonString());

        PortfolioRisk? RiskNow() => FollowedTotals.Of(
            [.. Texts().Select(text => FollowedLoan.Of(JsonElement.Parse(text))!).Reverse()
                .DistinctBy(one => one.LoanRef)])
            .RiskOn(coop.Ledger.Today, Kes);
    }

    /// <summary>Seven loans that are public by now, and an eighth that is not.</summary>
    internal static Coop Followed()
    {
        var coop = new Coop();
        for (var person = 0; person < 7; person++) coop.Lend(person, Shillings(10_123_00 + person * 1_111_00));
        Invest(coop, GuestId.Of("one"), Public);
        coop.Ledger.EndDays(40);
        foreach (var loan in coop.Loans) coop.RepayCash(loan, Shillings(3_000_00));
        coop.Lend(7, Shillings(5_000_00));
        return coop;
    }

    private static List<BookRow> RowsOf(Coop coop) => [.. coop.Ledger.Entries.SelectMany(Kind.Open().Project)];

    private static void Invest(Coop coop, ActorId investor, ProjectKey project, long cents = 5_000_00)
    {
        var (id, intent) = (IntentGateway.IdOf(Ledger.Tenant, investor.Value), new IntentId($"{investor}.1"));
        var (meta, amount, none) = (EventMeta.OfStep(id, 0, coop.Ledger.Now), Shillings(cents), Shillings(0));
        IIntentEvent[] events =
        [
            new IntentEvents.InvestorInvited(meta, intent, project, investor, null),
            new IntentEvents.InvitationAccepted(meta, intent, new(amount, "bank", "did", "to", null, ContractHash)),
            new IntentEvents.ContractSigned(meta, intent, new("did", "jws", meta.At)),
            new IntentEvents.CapitalNoted(meta, intent, new(1, amount, none, none, IsSettled: false)),
        ];
        var (fold, entries) = (AllBooks.Fold(), coop.Ledger.Entries);
        foreach (var (before, @event) in events.Index())
            entries.Add(fold.Next(id, before + 1, @event, entries[^1].Offset)!);
    }
}
