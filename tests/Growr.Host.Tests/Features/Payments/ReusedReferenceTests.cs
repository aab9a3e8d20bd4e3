using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Statements;
using Growr.Host.Tests.Features.Accounting;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

[Collection(nameof(LedgerHouse))]
public sealed class ReusedReferenceTests(LedgerHouse house)
{
    [Fact]
    public async Task A_cheque_is_presented_again_and_another_bank_has_its_number()
    {
        var lender = await house.FoundAsync();
        var first = house.Today;
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        var cheque = new AddRepayment(loan, Kes("2120"), PaymentRail.Bank, "000977", first);
        var bounced = await lender.DoAsync(cheque);
        await house.PassDayAsync();
        foreach (var admin in (Caller[])[lender.Admin, lender.SecondAdmin])
            await lender.DoAsync(new ReversePayment(bounced.Key, "Bounced", EnteredWrongly: false), admin);
        await house.PassDayAsync();
        var again = cheque with { ValueDate = house.Today, ReusesReference = true };
        await RefusesAsync(Codes.Duplicate, lender.DoAsync(again with { ReusesReference = false }));
        await RefusesAsync(Codes.Validation, lender.DoAsync(again with { ValueDate = null }));
        await RefusesAsync(Codes.Validation, lender.DoAsync(again with { Rail = PaymentRail.MobileMoney }));

        await lender.DoAsync(again);
        await lender.DoAsync(again with { Amount = Kes("700") });

        await RefusesAsync(Codes.Duplicate, lender.DoAsync(again));
        Assert.Equal(Kes("2820"), (await lender.LoanAsync(loan)).RepaidAmount);
        await AssertMatchesAsync(
            "000977", (first, 2120), (first.AddDays(1), -2120), (house.Today, 2120), (house.Today, 700));
    }

    [Fact]
    public async Task An_entry_that_a_former_home_has_admitted_does_not_count_beside_an_equal_one()
    {
        var lender = await house.FoundAsync();
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        var node = lender.Gate.Node;
        var late = new PaymentCommands.AddRepayment(PaymentGateway.IdOf(lender.Tenant, new PaymentKey("late")),
            new("late"), ActorId.System, loan, lender.Project, PaymentRail.Bank, Kes("700"), house.Today, "000978");
        var share = new ProofCommands.ClaimProof(
            ProofIds.Of(lender.Tenant, "Bank", late.Proof), new("share"), late.By, $"{late.EntityId}");
        Assert.IsType<Replies.Done>(await node.Entities.Send(share with { IsApart = true }));
        await lender.DoAsync(
            new AddRepayment(loan, late.Amount, late.Rail, late.Proof, house.Today) { ReusesReference = true });

        var reply = await node.Entities.Send(late);

        Assert.Equal(Codes.Duplicate, Assert.IsType<Replies.Refused>(reply).Refusal.Code);
        Assert.Equal(Kes("700"), (await lender.LoanAsync(loan)).RepaidAmount);
    }

    [Fact]
    public async Task A_standing_order_for_two_loans_is_divided_each_time()
    {
        var lender = await house.FoundAsync();
        var first = house.Today;
        var part = new AddRepayment(await lender.LendAsync(await lender.BorrowerAsync()), Kes("500"), PaymentRail.Bank,
            "PAYROLL7", first, TransferTotal: Kes("1000"));
        var other = part with { LoanKey = await lender.LendAsync(await lender.BorrowerAsync()) };
        await lender.DoAsync(part);
        await house.PassDayAsync();
        await RefusesAsync(Codes.Duplicate, lender.DoAsync(part with { ValueDate = house.Today }));

        await lender.DoAsync(part with { ValueDate = house.Today, ReusesReference = true });
        await lender.PostAsync(other with { ValueDate = house.Today });
        await lender.PostAsync(other);

        await RefusesAsync(Codes.Duplicate, lender.DoAsync(other with { ReusesReference = true }));
        await AssertMatchesAsync("PAYROLL7", (first, 1000), (house.Today, 1000));
    }

    [Fact]
    public async Task One_transfer_brings_capital_for_two_projects()
    {
        var lender = await house.FoundAsync();
        var half = new IncomingFunding
        {
            SourceId = "own",
            Amount = Kes("50000"),
            Proof = "FT2702",
            ValueDate = house.Today,
        };
        var second = new Fund(await lender.ProjectAsync("Laying hens"), half with { ReusesReference = true });
        await lender.DoAsync(new Fund(lender.Project, half));

        await lender.DoAsync(second);

        await RefusesAsync(Codes.Duplicate, lender.DoAsync(second));
        await AssertMatchesAsync("FT2702", (house.Today, 100_000));
        var back =
            new OutgoingFunding
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("400"),
                Proof = "FT9",
                ValueDate = house.Today,
            };
        await lender.PostAsync(new Refund(lender.Project, back));
        await lender.PostAsync(new Refund(second.ProjectKey, back with { ReusesReference = true }));
        await AssertMatchesAsync("FT9", (house.Today, -800));
    }

    [Fact]
    public async Task Cash_and_the_offices_own_transfers_repeat_a_reference_but_not_with_one_amount_and_day()
    {
        var lender = await house.FoundAsync();
        var today = house.Today;
        var withdrawal = new WithdrawCash(Kes("900"), "COUNTER1", today);
        var deposit = new DepositOfficeCash(Kes("300"), "COUNTER1", today, ReusesReference: true);
        var sweep = new ProposeManualEntry(
            CashEntryKind.Transfer, PaymentRail.MobileMoney, Kes("70"), "COUNTER1", today, PaymentRail.Bank);
        await lender.DoAsync(withdrawal);
        await RefusesAsync(Codes.Duplicate, lender.DoAsync(deposit with { ReusesReference = false }));
        await RefusesAsync(Codes.Validation, lender.DoAsync(deposit with { ValueDate = null }));
        await RefusesAsync(Codes.Duplicate, lender.DoAsync(sweep));

        await lender.DoAsync(withdrawal with { Amount = Kes("500"), ReusesReference = true });
        await lender.DoAsync(deposit);
        var proposed = await lender.DoAsync(sweep with { ReusesReference = true });
        await lender.DoAsync(new ConfirmCashEntry(proposed.Key), lender.SecondAdmin);

        await RefusesAsync(Codes.Duplicate, lender.DoAsync(deposit));
        await RefusesAsync(Codes.Duplicate, lender.DoAsync(sweep with { ReusesReference = true }));
        await AssertMatchesAsync("COUNTER1", (today, -900), (today, -500), (today, 300), (today, 70));
    }

    private async Task AssertMatchesAsync(string reference, params (DateOnly On, int Amount)[] lines)
    {
        var statement = string.Concat(lines.Select(line => $"\n{line.On:O},{line.Amount}.00,{reference}"));
        var found = await house.Lender.AskAsync(
            new Reconcile($"Date,Amount,Reference{statement}", Account: PaymentRail.Bank));
        Assert.Equal(lines.Select(_ => (ReconciledAs.Matched, 0)),
            found.Entries.Select(entry => (entry.Outcome, entry.DaysApart)));
        Assert.DoesNotContain(found.Missing, movement => movement.Proof == reference);
    }
}
