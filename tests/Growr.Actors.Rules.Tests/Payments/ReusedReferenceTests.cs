using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Statements.ReconciledAs;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Payments;

public sealed class ReusedReferenceTests
{
    private static readonly ReferenceUse Cheque = new("000977", Kes(2_120), Today, IsAtBank: true);
    private static readonly StatementEntry Line = new(1, true, Cheque.Amount, Today, ["000977"]);
    private static readonly BookedMovement Paid = new(MovementKind.Payment, "a", true, Line.Amount, Today, "000977");

    [Fact]
    public void Only_the_same_amount_on_the_same_day_is_a_payment_that_was_typed_twice()
    {
        Assert.Equal(Codes.Duplicate, Cheque.FaultBeside([Cheque with { Reference = "000 977" }])?.Code);
        Assert.Equal(Codes.Duplicate, (Cheque with { IsPart = true }).FaultBeside([Cheque])?.Code);
        Assert.Null(Cheque.FaultBeside(
            [Cheque with { On = Today.AddDays(-7) }, Cheque with { Amount = Kes(5) }, Cheque with { IsVoid = true }]));
    }

    [Fact]
    public void One_transfer_brings_equal_capital_for_two_projects_but_not_twice_for_one()
    {
        var capital = Cheque with { Capital = (new("goats"), "own") };

        Assert.Null(capital.FaultBeside([capital with { Capital = (new("hens"), "own") }]));
        Assert.Equal(Codes.Duplicate, capital.FaultBeside([capital])?.Code);
        Assert.Equal(Codes.Duplicate, capital.FaultBeside([Cheque])?.Code);
    }

    [Fact]
    public void The_reference_of_a_provider_or_network_is_never_shared()
    {
        var mobile = Cheque with { IsAtBank = false, Amount = Kes(5) };

        Assert.Equal(Codes.Validation, mobile.FaultBeside([Cheque])?.Code);
        Assert.Equal(Codes.Validation, Cheque.FaultBeside([mobile])?.Code);
    }

    [Fact]
    public void A_standing_order_is_divided_again_and_each_of_its_transfers_keeps_its_own_total()
    {
        var id = ProofIds.Of(new TenantId("coop"), "Bank", "5/12");
        var later = Today.AddDays(30);
        var proof = Proof.Empty(id).After(Claim("a", Today))
            .After(Claim("b", later) with { Transfer = null, IsApart = true })
            .After(Claim("b", later))
            .After(Claim("c", later))
            .After(new ProofCommands.SetTotal(id, Next(), Admin, Kes(1_500)) { On = Today });

        Assert.Equal([Kes(500), Kes(2_240)], proof.Transfers.Select(transfer => transfer.Rest));

        ProofCommands.ClaimProof Claim(string name, DateOnly on) => new(id, Next(), Admin, $"coop/payments/{name}")
        {
            Transfer = JointTransferTests.Part(name, 1_000) with { On = on },
        };
    }

    [Theory]
    [InlineData(null, "first")]
    [InlineData("second", "second")]
    public void Of_two_deposits_with_one_reference_only_one_is_confirmed(string? key, string seen)
    {
        var id = CashFloat.IdOf(new TenantId("coop"), new ActorId("agent"));
        var first = new CashFloatCommands.DepositCash(id, Next(), Admin, "first", Kes(300), "CASH", Today, Kes(900));
        var twin = first with { CommandId = Next(), DepositKey = "second", SharesReference = true };
        var second = twin with { Amount = Kes(200) };

        var book = CashFloat.Empty(id).After(first).After(second)
            .After(new CashFloatCommands.ConfirmDeposit(id, Next(), Admin, "CASH") { Key = key });

        Assert.Equal(seen, book.Entries.Single(entry => entry.SeenBy is not null).Key);
    }

    [Fact]
    public void A_cash_book_takes_no_equal_slip_twice_even_if_the_bank_repeats_references()
    {
        var id = CashFloat.IdOf(new TenantId("coop"), new ActorId("agent"));
        var first = new CashFloatCommands.DepositCash(id, Next(), Admin, "first", Kes(300), "CASH", Today, Kes(900));
        var twin = first with { CommandId = Next(), DepositKey = "second", SharesReference = true };

        var decision = CashFloat.Empty(id).After(first).Decide(twin, Decisions.Meta(twin));

        Assert.Equal(Codes.Duplicate, Decisions.RefusalOf(decision).Code);
    }

    [Fact]
    public void A_cheque_that_bounces_and_is_presented_again_matches_three_lines()
    {
        var again = Paid with { Key = "b", On = Today.AddDays(6) };
        var statement =
            StatementOf(Line, Line with { IsCredit = false, On = Today.AddDays(2) }, Line with { On = again.On });
        var bounced = Bounce.MovementsOf([new(Paid, Today.AddDays(2)) { KeepsReference = true }], [again], statement);

        var found = Reconciliation.Of(statement, [again, .. bounced]);

        Assert.All(found.Entries, entry => Assert.Equal((Matched, 0), (entry.Outcome, entry.DaysApart)));
        Assert.Empty(found.Missing);
    }

    [Fact]
    public void The_month_of_a_standing_order_that_was_not_entered_is_the_one_that_is_reported()
    {
        var second = Paid with { On = Today.AddDays(30) };

        var found = Reconciliation.Of(StatementOf(Line, Line with { On = second.On }), [second]);

        Assert.Equal([Repeated, Matched], found.Entries.Select(entry => entry.Outcome));
    }

    [Theory]
    [InlineData(30, PaymentRail.Bank, Repeated)]
    [InlineData(5, PaymentRail.Bank, Repeated)]
    [InlineData(4, PaymentRail.Bank, Matched)]
    [InlineData(-30, PaymentRail.Bank, Matched)]
    [InlineData(30, PaymentRail.MobileMoney, Matched)]
    public void A_standing_order_does_not_match_the_payment_of_an_earlier_statement(
        int daysBefore, PaymentRail account, ReconciledAs outcome)
    {
        var entered = Paid with { On = Today.AddDays(-daysBefore), Account = account };

        var found = Reconciliation.Of(new([Line], [], [new(Today, Today)]), [entered]);

        Assert.Equal(outcome, found.Entries.Single().Outcome);
    }

    [Fact]
    public void Capital_for_two_projects_matches_one_line()
    {
        var capital = Paid with { Kind = MovementKind.Funding, Amount = Kes(1_060) };

        var found = Reconciliation.Of(StatementOf(Line), [capital, capital with { Key = "b" }]);

        Assert.Equal(Matched, found.Entries.Single().Outcome);
        Assert.Empty(found.Missing);
    }

    private static Statement StatementOf(params StatementEntry[] lines) =>
        new([.. lines], [], [new(Today, Today.AddDays(40))]);
}
