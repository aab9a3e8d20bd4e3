using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using static Growr.Actors.Payments.PaymentStage;

namespace Growr.Actors.Payments;

/// <summary>
/// Whom a payment of one direction asks, and in which order. Whoever may still refuse is asked before whoever must
/// follow. <see cref="PaymentProcess"/> walks these lists.
/// </summary>
/// <param name="Order">Before the payment waits for its code or proof.</param>
/// <param name="Confirmation">Makes it count. A payment without a proof begins at the second step.</param>
/// <param name="Reversal">Takes it back.</param>
/// <param name="Release">Frees what the order holds, when the payment has come to nothing.</param>
internal sealed record PaymentSteps(
    PaymentStep[] Order, PaymentStep[] Confirmation, PaymentStep[] Reversal, PaymentStep[] Release)
{
    /// <summary>When the loan uses a repayment differently, because another one came late or was taken back.</summary>
    public PaymentStep[] Reallocation { get; private init; } = [];

    public static PaymentSteps Of(PaymentFacts facts) => facts.Direction switch
    {
        PaymentDirection.Repayment when facts.Move is { } move => move.HeldKey is null ? FromCredit : FromHeld,
        PaymentDirection.Repayment => Repayment,
        PaymentDirection.Disbursement when facts.Settles is not null =>
            facts.Rail == PaymentRail.Cash ? CashTopUp : TopUp,
        PaymentDirection.Disbursement => Disbursement,
        PaymentDirection.CashBack => CashBack,
        _ => Return,
    };

    private static readonly PaymentSteps Repayment = new(
        Order: [AskPayoff],
        Confirmation: [ClaimProof, RepayLoan, MustFollow(Collect)],
        Reversal: [UndoCollect, MustFollow(UndoRepayLoan)],
        Release: [])
    { Reallocation = [MustFollow(Recollect)] };

    // The repayment itself lowers the held amount, and its reversal restores it, so a crash cannot count it twice.
    private static readonly PaymentSteps FromHeld = Moving(UseHeld, RestoreHeld);

    private static readonly PaymentSteps FromCredit = Moving(UseCredit, RestoreCredit);

    // Its money stays held for the loan when it comes to nothing.
    private static readonly PaymentSteps Disbursement = new(
        Order: [LookAtLoan, HoldLoan, HoldPayout],
        Confirmation: [ClaimProof, DisburseLoan, MustFollow(DisburseFunds)],
        Reversal: [UndoDisburseLoan, MustFollow(UndoDisburseFunds)],
        Release: [MustFollow(FreeLoan)]);

    // The new loan is held, so only the earlier one can still refuse.
    private static readonly PaymentSteps TopUp = Disbursement with
    {
        Confirmation = [AskRisk, ClaimProof, Settle, MustFollow(DisburseLoan), MustFollow(DisburseFunds)],
        Reversal = [.. Disbursement.Reversal, MustFollow(UndoSettle)],
    };

    private static readonly PaymentSteps CashTopUp =
        TopUp with { Confirmation = [.. TopUp.Confirmation.Where(step => step.Stage != ProofClaim)] };

    private static readonly PaymentSteps CashBack = new(
        Order: [LookAtLoan, HoldLoan, HoldCashBack],
        Confirmation: [ClaimProof, ReturnFromLoan, MustFollow(PayCashBack)],
        Reversal: [UndoReturnFromLoan, MustFollow(UndoPayCashBack)],
        Release: [MustFollow(FreeLoan), MustFollow(FreeCashBack)]);

    // Credit and deposits are the borrower's; the project's funds never had them.
    private static readonly PaymentSteps Return = new(
        Order: [LookAtLoan, HoldLoan],
        Confirmation: [ClaimProof, ReturnFromLoan],
        Reversal: [UndoReturnFromLoan],
        Release: [MustFollow(FreeLoan)]);

    private static PaymentStep MustFollow(PaymentStep step) => step with { MustFollow = true };

    private static PaymentSteps Moving(PaymentStep take, PaymentStep putBack) => Repayment with
    {
        Confirmation = [take, RepayLoan, MustFollow(Collect)],
        Reversal = [.. Repayment.Reversal, MustFollow(putBack)],
        Release = [MustFollow(putBack with { Stage = SourceRelease })],
    };

    private static PaymentStep UseHeld => new(SourceEntry, "take the held money", p => new CashFloatCommands.UseHeld(
        p.Office, p.Id("source"), p.Facts.By, p.Key.Value, HeldMoney.UseBy(p.Facts)));

    private static PaymentStep RestoreHeld => new(SourceReversal, "hold the money again", p =>
        new CashFloatCommands.RestoreHeld(p.Office, p.BackId("source"), p.Facts.By, p.Key.Value));

    private static PaymentStep UseCredit => new(SourceEntry, "take the overpayment", p =>
        new PaymentCommands.AddSettlement(p.SettlementId, p.Id("source"), Node, p.Facts with
        {
            Direction = p.Facts.Move!.IsDeposit ? PaymentDirection.DepositReturn : PaymentDirection.Refund,
            Guarantee = p.Facts.Move.Guarantee,
            LoanKey = p.Facts.Move.LoanKey!.Value,
            ProjectKey = p.Facts.Move.ProjectKey!.Value,
            Move = new(HeldKey: null, p.Facts.LoanKey, p.Facts.ProjectKey),
        }));

    private static PaymentStep RestoreCredit => new(SourceReversal, "give the overpayment back to its loan", p =>
        new PaymentCommands.ReversePayment(
            p.SettlementId, p.BackId("source"), Node, null, p.Payment.ReversalReason ?? "Not moved")
        {
            On = p.Payment.ReversalOn ?? p.Facts.On,
        });

    private static PaymentStep AskPayoff => new(LoanCheck, "ask for the payoff", p =>
        new LoanQueries.GetPayoff(p.Loan, p.Facts.On));

    private static PaymentStep LookAtLoan => new(LoanCheck, "look at the loan", p => new LoanQueries.GetLoan(p.Loan));

    private static PaymentStep HoldLoan => new(LoanHold, "hold the loan", p => new LoanCommands.BeginPayout(
        p.Loan, p.Id("loan-hold"), Node, p.Key, p.Facts.Direction, p.Facts.Amount, p.Facts.On)
    { Guarantee = p.Facts.Guarantee });

    private static PaymentStep HoldPayout => new(FundsHold, "hold the payout", p =>
        new FundingCommands.ReserveForLoan(p.Funds, p.Id("hold"), Node, p.Facts.LoanKey, p.Outlay));

    private static PaymentStep HoldCashBack => new(FundsHold, "hold the cash-back", p =>
        new FundingCommands.ReserveCashBack(p.Funds, p.Id("hold"), Node, p.Facts.LoanKey, p.Key, p.Facts.Amount));

    private static PaymentStep ClaimProof => new(ProofClaim, "claim the proof", p =>
        new ProofCommands.ClaimProof(p.Proof, p.Id("proof"), Node, p.Payment.Id.ToString()) { Transfer = p.Transfer });

    private static PaymentStep RepayLoan => new(LoanEntry, "tell the loan", p =>
        new LoanCommands.RegisterRepayment(p.Loan, p.Id("loan"), Node, p.Key, p.Facts.Amount, p.Facts.On)
        {
            TopUp = p.Payment.TopUp,
            Guarantee = p.Facts.Guarantee,
        });

    private static PaymentStep DisburseLoan => new(LoanEntry, "tell the loan", p =>
        new LoanCommands.RegisterDisbursement(p.Loan, p.Id("loan"), Node, p.Key, p.Facts.Amount, p.Facts.On)
        {
            Refinanced = p.Payment.Refinanced,
        });

    private static PaymentStep AskRisk => new(SettlementCheck, "look at the earlier loan", p =>
        new LoanQueries.GetTopUpRisk(p.Loan with { Key = p.Facts.Settles!.LoanKey.Value }, p.Facts.On));

    // It comes in by the payout's rail, so that this account loses only the difference.
    private static PaymentStep Settle => new(SettlementEntry, "settle the earlier loan", p =>
        new PaymentCommands.AddSettlement(p.SettlementId, p.Id("settle"), Node, new(
            PaymentDirection.Repayment, p.Facts.Settles!.LoanKey, p.Facts.Settles.ProjectKey, p.Facts.Rail,
            p.Facts.Settles.Amount, p.Facts.On, Node, Target: null, p.Payment.Proof, NeedsChecker: false)
        { BankAccount = p.Facts.BankAccount })
        {
            TopUp = new(p.Facts.LoanKey, p.Key, p.Payment.Refinanced) { QuotedOn = p.Facts.Settles.QuotedOn },
        });

    private static PaymentStep UndoSettle => new(SettlementReversal, "reopen the earlier loan", p =>
        new PaymentCommands.ReversePayment(p.SettlementId, p.BackId("settle"), Node, null, p.Payment.ReversalReason!)
        {
            On = p.Payment.ReversalOn,
        });

    private static PaymentStep ReturnFromLoan => new(LoanEntry, "tell the loan", p => new LoanCommands.RegisterReturn(
        p.Loan, p.Id("loan"), Node, p.Key, p.Facts.Direction, p.Facts.Amount, p.Facts.On)
    { Guarantee = p.Facts.Guarantee });

    private static PaymentStep Collect => new(FundsEntry, "tell the funds", p =>
        new FundingCommands.RegisterCollection(p.Funds, p.Id("funds"), Node, p.Key, p.Facts.LoanKey, p.Parts));

    private static PaymentStep DisburseFunds => new(FundsEntry, "tell the funds", p =>
        new FundingCommands.ConfirmDisbursement(p.Funds, p.Id("funds"), Node, p.Facts.LoanKey, p.Key, p.Outlay));

    private static PaymentStep PayCashBack => new(FundsEntry, "tell the funds", p =>
        new FundingCommands.ConfirmCashBack(p.Funds, p.Id("funds"), Node, p.Key));

    private static PaymentStep UndoRepayLoan => new(LoanReversal, "take it back from the loan", p =>
        new LoanCommands.ReverseRepayment(p.Loan, p.BackId("loan"), Node, p.Key, p.Payment.ReversalReason!)
        {
            On = p.Payment.ReversalOn,
        });

    private static PaymentStep UndoDisburseLoan => new(LoanReversal, "take it back from the loan", p =>
        new LoanCommands.ReverseDisbursement(p.Loan, p.BackId("loan"), Node, p.Key, p.Payment.ReversalReason!)
        {
            On = p.Payment.ReversalOn,
            EnteredWrongly = p.Payment.WasEnteredWrongly,
        });

    private static PaymentStep UndoReturnFromLoan => new(LoanReversal, "take it back from the loan", p =>
        new LoanCommands.ReverseReturn(p.Loan, p.BackId("loan"), Node, p.Key, p.Payment.ReversalReason!)
        {
            On = p.Payment.ReversalOn,
        });

    private static PaymentStep UndoCollect => new(FundsReversal, "take it back from the funds", p =>
        new FundingCommands.ReverseCollection(p.Funds, p.BackId("funds"), Node, p.Key));

    private static PaymentStep UndoDisburseFunds => new(FundsReversal, "give it back to the funds", p =>
        new FundingCommands.ReverseDisbursement(p.Funds, p.BackId("funds"), Node, p.Key));

    private static PaymentStep UndoPayCashBack => new(FundsReversal, "give it back to the funds", p =>
        new FundingCommands.ReverseCashBack(p.Funds, p.BackId("funds"), Node, p.Key));

    private static PaymentStep Recollect => new(FundsReallocation, "tell the funds where it goes now", p =>
        new FundingCommands.ReallocateCollection(
            p.Funds, p.Id($"funds-split:{p.Payment.Reallocations}"), Node, p.Key, p.Parts));

    private static PaymentStep FreeLoan => new(LoanRelease, "free the loan", p =>
        new LoanCommands.EndPayout(p.Loan, p.Id("loan-free"), Node, p.Key));

    private static PaymentStep FreeCashBack => new(FundsRelease, "free what the funds hold", p =>
        new FundingCommands.ReleaseCashBack(p.Funds, p.Id("funds-free"), Node, p.Key));

    private static ActorId Node => ActorId.System;
}
