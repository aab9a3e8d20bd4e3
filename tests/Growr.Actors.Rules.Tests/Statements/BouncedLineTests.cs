using Growr.Actors.Common;
using Growr.Actors.Statements;
using static Growr.Actors.Statements.ReconciledAs;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Statements;

public sealed class BouncedLineTests
{
    private static readonly StatementEntry Credit = new(1, true, Kes(1_220), Today, ["CHQ977"]);
    private static readonly StatementEntry Debit = Credit with { IsCredit = false, On = Today.AddDays(7) };
    private static readonly BookedMovement Paid =
        new(MovementKind.Payment, "a", true, Credit.Amount, Today, "CHQ977") { Account = PaymentRail.Bank };
    private static readonly BookedMovement Again = Paid with { Key = "b", On = Today.AddDays(9) };

    [Fact]
    public void Only_the_whole_amount_in_the_other_direction_is_a_bounce()
    {
        var found = Compare([Credit, Debit, Debit with { Amount = Kes(1_000) }], [Paid]);

        Assert.Equal([(Matched, false), (AmountMismatch, true), (AmountMismatch, false)],
            found.Entries.Select(one => (one.Outcome, one.HasBounced)));
    }

    [Fact]
    public void The_payment_before_the_bounce_is_the_one_to_reverse() => Assert.Equal(
        "a", Compare([Credit, Debit, Credit with { On = Again.On }], [Paid, Again]).Entries[1].Booked!.Key);

    [Fact]
    public void A_second_bounce_is_that_of_the_second_payment()
    {
        StatementEntry[] lines = [Credit, Debit, Credit with { On = Again.On }, Debit with { On = Today.AddDays(12) }];

        var last = Compare(lines, [Again], new Bounce(Paid, Debit.On) { KeepsReference = true }).Entries[^1];

        Assert.Equal((true, "b"), (last.HasBounced, last.Booked!.Key));
    }

    [Fact]
    public void A_cheque_has_bounced_while_one_of_its_parts_still_counts()
    {
        var reversed = new Bounce(Paid with { Amount = Kes(220) }, Debit.On) { KeepsReference = true };

        var debit = Compare([Credit, Debit], [Paid with { Key = "b", Amount = Kes(1_000) }], reversed).Entries[1];

        Assert.Equal((true, "b"), (debit.HasBounced, debit.Booked!.Key));
    }

    [Fact]
    public void A_bounce_of_the_same_day_is_found_in_the_text_of_its_line()
    {
        var unpaid = Debit with { On = Today, References = ["FT88"], Text = "Unpaid CHQ 977" };

        var found = Compare([Credit, unpaid, Credit with { On = Again.On }], [Again],
            new Bounce(Paid, Today) { KeepsReference = true });

        Assert.All(found.Entries, one => Assert.Equal((Matched, 0), (one.Outcome, one.DaysApart)));
    }

    [Fact]
    public void A_payment_that_waits_for_approval_is_neither_matched_nor_missing()
    {
        var waiting = Paid with { IsPending = true };

        Assert.Equal(Awaited, Compare([Credit], [waiting]).Entries[0].Outcome);
        Assert.Empty(Compare([], [waiting]).Missing);
    }

    [Fact]
    public void A_line_without_a_reference_takes_only_a_payment_that_no_line_names()
    {
        var nameless = Credit with { References = [] };

        Assert.Equal([Unmatched, Matched], Compare([nameless, Credit], [Paid]).Entries.Select(one => one.Outcome));
        Assert.Equal([Matched, Unmatched], Compare([nameless, nameless], [Paid]).Entries.Select(one => one.Outcome));
        Assert.Equal(Unmatched, Compare([nameless], [Again]).Entries[0].Outcome);
        Assert.Equal(Unmatched, Compare([Credit with { References = ["FT88"] }], [Paid]).Entries[0].Outcome);
    }

    [Fact]
    public void Neither_an_amount_nor_a_made_reference_proves_a_deposit()
    {
        var statement = new Statement([Credit with { References = [] }], [], []).WithMadeReferences(PaymentRail.Bank);
        var nameless = statement.Entries[0];
        var deposit = Paid with { Kind = MovementKind.Cash };

        Assert.Equal((Matched, true), Of(Credit, deposit));
        Assert.Equal((Matched, false), Of(nameless, deposit));
        Assert.Equal((Matched, false), Of(nameless, deposit with { Proof = nameless.MadeReference }));

        static (ReconciledAs, bool) Of(StatementEntry line, BookedMovement booked) =>
            Compare([line], [booked]).Entries.Select(one => (one.Outcome, one.IsProven())).Single();
    }

    private static Reconciliation Compare(StatementEntry[] lines, BookedMovement[] counting, params Bounce[] bounces)
    {
        var statement = new Statement([.. lines], [], [new(Today, Today.AddDays(30))]);
        return Reconciliation.Of(
            statement, [.. counting, .. Bounce.MovementsOf(bounces, counting, statement)], PaymentRail.Bank);
    }
}
