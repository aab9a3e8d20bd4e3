using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Payments.CashFloatCommands;
using static Growr.Actors.Tests.Payments.PaymentExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Payments;

public sealed class HeldMoneyTests
{
    private static readonly EntityId Id = CashFloat.IdOf(new("coop"), CashFloat.Office);

    private static readonly CashFacts Came =
        new(CashEntryKind.Held, PaymentRail.Bank, null, Kes(5_000), "FT1", Today) { HeldFor = HeldFor.UnknownPayer };

    private static readonly CashFacts Left =
        new(CashEntryKind.HeldPayout, PaymentRail.Bank, null, Kes(3_000), "FT2", Today) { HeldKey = "h" };

    private static readonly CashFloat Holding = CashFloat.Empty(Id).After(Propose("h", Came)).After(Approve("h"));

    private static readonly PaymentFacts FromHeld = new(
        PaymentDirection.Repayment, TheLoan, TheProject, PaymentRail.Bank, Kes(1_000), Today, Admin, null, "FT1", true)
    {
        Move = new("h"),
    };

    private static readonly PaymentFacts FromCredit =
        FromHeld with { Proof = null, NeedsChecker = false, Move = new(null, new("l0"), new("p0")) };

    [Fact]
    public void Held_money_is_a_liability_until_its_payout_is_approved()
    {
        var proposed = Holding.After(Propose("p", Left));

        Assert.Equal(Kes(-5_000), Liability(proposed.Entries.SelectMany(OfficePostings.Of)));
        Assert.Equal(Kes(-2_000), Liability(proposed.After(Approve("p")).Entries.SelectMany(OfficePostings.Of)));
        Assert.Equal(Kes(2_000), HeldMoney.In(proposed.After(Approve("p")).Entries).Single().Rest);
    }

    [Fact]
    public void Held_money_covers_no_missing_cash()
    {
        var stolen = new CashFacts(CashEntryKind.Shortage, PaymentRail.Bank, null, Kes(800), "OB 12", Today);
        var postings = Holding.After(Propose("s", stolen)).After(Approve("s")).Entries.SelectMany(OfficePostings.Of);

        Assert.Equal(Kes(800), CashShortfall.ChangesOf(postings, Kes(0).Currency).Single().Amount);
    }

    [Fact]
    public void No_more_leaves_than_is_held_and_not_before_it_came()
    {
        var proposed = Holding.After(Propose("p", Left));

        Assert.Equal("amount", RefusalOf(proposed, Propose("q", Left with { Reference = "FT3" })).Field);
        Assert.Equal("amount", RefusalOf(proposed, Use(Kes(2_001))).Field);
        Assert.Equal("valueDate", RefusalOf(Holding, Propose("p", Left with { On = Today.AddDays(-1) })).Field);
        Assert.Equal(Codes.NotFound, RefusalOf(Holding, Propose("p", Left with { HeldKey = "other" })).Code);
    }

    [Fact]
    public void An_entry_that_does_not_fit_its_kind_is_refused_by_its_field()
    {
        CashFacts[] wrong =
        [
            Came with { HeldFor = null }, Left with { HeldKey = null }, Came with { Account = PaymentRail.Bitcoin },
            Left with { Kind = CashEntryKind.HeldRepayment },
        ];

        Assert.Equal(["heldFor", "heldKey", "account", "kind"],
            wrong.Select(facts => RefusalOf(CashFloat.Empty(Id), Propose("x", facts)).Field));
        Assert.Equal(Codes.Duplicate, RefusalOf(Holding, Propose("x", Came with { Amount = Kes(7) })).Code);
    }

    [Fact]
    public void Money_that_was_used_since_its_reversal_was_proposed_cannot_be_reversed()
    {
        var reversal = new ProposeReversal(Id, Next(), Admin, "h", "r", "Mistyped");
        var used = Holding.After(reversal).After(Use(Kes(1_000)));

        Assert.Equal(Codes.IllegalState, RefusalOf(used, Approve("r")).Code);
        Assert.Equal(Codes.IllegalState, RefusalOf(used, reversal with { Key = "x1", ProposalId = "s" }).Code);
        Assert.Empty(HeldMoney.In(used.After(new RestoreHeld(Id, Next(), Admin, "x1")).After(Approve("r")).Entries));
    }

    [Fact]
    public void The_rest_of_a_transfer_is_held_once_and_goes_back_on_the_day_of_its_bounce()
    {
        var transfer = JointTransferTests.Part("a", 1_000);
        var savings = Came with { Amount = Kes(240), Reference = transfer.Proof, IsOfTransfer = true };
        var book = CashFloat.Empty(Id).After(Propose("h", savings)).After(Approve("h"));
        var bounced = transfer with { Total = Kes(1_000), Bounced = new(Kes(3_240), Today.AddDays(2)) };

        Assert.Equal(Kes(-3_240), Liability(OfficePostings.Of(transfer)));
        Assert.Equal(Kes(-3_000), Liability(OfficePostings.Of(transfer.Less(book.Entries))));
        Assert.Equal([(Today, Kes(-3_240)), (Today.AddDays(2), Kes(3_240))],
            OfficePostings.Of(bounced).Select(posting => (posting.On, Liability([posting]))));
    }

    [Fact]
    public void A_repayment_takes_held_money_only_when_another_admin_confirms_it()
    {
        var waiting = Added(new PaymentCommands.AddMove(PaymentId, Next(), Admin, FromHeld));
        var own = ConfirmByProof(Admin, "FT1");

        Assert.Equal(PaymentStatus.Pending, waiting.Status);
        Assert.Equal(Codes.Forbidden, Decisions.RefusalOf(waiting.Decide(own, Decisions.Meta(own))).Code);
        Assert.IsType<UseHeld>(waiting.After(ConfirmByProof(proof: "FT1")).PendingStep!.Message);
        Assert.Null(waiting.After(Fail()).PendingStep);
    }

    [Fact]
    public void An_overpayment_goes_back_to_its_loan_if_the_other_one_refuses_it_or_it_is_reversed()
    {
        var begun = Payment.Empty(PaymentId).After(new PaymentCommands.AddMove(PaymentId, Next(), Admin, FromCredit));

        Assert.Equal(1, ReturnsIn(begun, AllBut<LoanCommands.RegisterRepayment>(Codes.IllegalState)));
        Assert.Equal(0, ReturnsIn(begun, AllBut<PaymentCommands.AddSettlement>(Codes.LimitExceeded)));
        Assert.Equal(1, ReturnsIn(begun.Run(Agree).After(Reverse()), Agree));

        static int ReturnsIn(Payment payment, Func<ProcessStep, object> answer)
        {
            var count = 0;
            payment.Run(step =>
            {
                count += step.Message is PaymentCommands.ReversePayment ? 1 : 0;
                return answer(step);
            });
            return count;
        }
    }

    private static Money Liability(IEnumerable<Posting> postings) => postings.SelectMany(posting => posting.Lines)
        .Where(line => line.Account == LedgerAccount.Held).Aggregate(Kes(0), (sum, line) => sum + line.Amount);

    private static ProposeEntry Propose(string key, CashFacts facts) => new(Id, Next(), Admin, key, facts, Today);

    private static DecideProposal Approve(string id) => new(Id, Next(), Checker, id, IsConfirmed: true);

    private static UseHeld Use(Money amount) =>
        new(Id, Next(), Admin, "x1", HeldMoney.UseBy(FromHeld with { Amount = amount }));

    private static Refusal RefusalOf(CashFloat book, ICashFloatCommand command) =>
        Decisions.RefusalOf(book.Decide(command, Decisions.Meta(command)));
}
