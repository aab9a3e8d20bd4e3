using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

// The rules of capitalised arrears. The earlier loan counts them, and tells its top-up whenever they change.
public sealed partial record CapitalisedArrears
{
    internal Money Total => Interest + Penalty + Fee;

    /// <summary>Repaid principal pays the penalties first, as any payment does.</summary>
    internal Money PenaltyLeft(Money repaid) => Penalty - Money.Min(Penalty, repaid);

    /// <summary>The repayments that were kept back from a top-up, apart from those of release 1.4.0.</summary>
    internal static IEnumerable<LoanPayment> SettlementsOf(Loan loan) =>
        Standing(loan).Select(settled => loan.Receipts[settled.Payment].Payment);

    /// <summary>Those of them that found the loan late or at risk.</summary>
    internal static IEnumerable<LoanPayment> LateSettlementsOf(Loan loan) =>
        SettlementsOf(loan).Where(payment => WasLate(loan.Account!, payment));

    internal static Loan WithSettlement(Loan loan, RepaymentRegistered paid) => paid.TopUp is { TellsArrears: true }
        ? loan with { Settlements = loan.Settlements.Add(new(paid.PaymentKey, paid.TopUp, Told: null)) }
        : loan;

    internal static Loan TellTopUps(Loan before, Loan loan)
    {
        if (loan.Account is not { } account || ReferenceEquals(account, before.Account))
            return loan;
        foreach (var settled in Standing(loan))
        {
            var payment = loan.Receipts[settled.Payment].Payment;
            var arrears = WasLate(account, payment) ? In(account, payment) : null;
            if (arrears != settled.Told)
                loan = loan.Tell(NoticeKind.Arrears, topUp: settled.Link, arrears: arrears) with
                {
                    Settlements = loan.Settlements.Replace(settled, settled with { Told = arrears }),
                };
        }
        return loan;
    }

    internal static Loan TellFunds(Loan before, Loan loan) =>
        loan.Account?.Contract.Arrears is var arrears && arrears != before.Account?.Contract.Arrears
            ? loan.Tell(NoticeKind.Capitalised, arrears: arrears)
            : loan;

    /// <summary>A payout settles the earlier loan before it reaches its own, so it may still be under way.</summary>
    internal static Decision<ILoanEvent> Decide(Loan loan, CapitaliseArrears told, EventMeta meta) =>
        loan.PayoutUnderWay == told.Payout || loan.Disbursement?.PaymentKey == told.Payout
            ? Accept<ILoanEvent>(new ArrearsCapitalised(meta, loan.Key, told.Payout, told.Arrears))
            : AlreadyDone<ILoanEvent>();

    internal static Loan Apply(Loan loan, ArrearsCapitalised told) => loan.Disbursement?.PaymentKey == told.Payout
        ? loan with { Account = loan.Account!.Under(loan.Account.Contract with { Arrears = told.Arrears }) }
        : loan with { ArrearsUnderWay = told };

    private static IEnumerable<TopUpSettlement> Standing(Loan loan) =>
        loan.Settlements.Where(settled => !loan.Receipts[settled.Payment].Payment.IsReversed);

    private static bool WasLate(LoanAccount account, LoanPayment settlement) =>
        Lateness.PassedOn(Before(account, settlement), settlement.On) is not null;

    private static CapitalisedArrears In(LoanAccount account, LoanPayment settlement)
    {
        var before = Before(account, settlement);
        var none = account.Zero;
        var contract = account.Contract;
        var lines = account.Allocations[settlement.PaymentKey].Lines;
        var principal = Sum(line => line.Principal);
        var capitalised = Money.Min(principal, before.CapitalisedOn(settlement.On));
        var repaid = before.Sum(row => row.PaidPrincipal);
        var penalty = Money.Min(capitalised, contract.Arrears?.PenaltyLeft(repaid) ?? none);
        var lent = contract.Opening?.Principal ?? contract.Outlay - (contract.Arrears?.Total ?? none);
        return new(
            Sum(line => line.Interest + line.Fee) + capitalised - penalty,
            Sum(line => line.Penalty) + penalty,
            Money.Max(none, principal - capitalised - lent));

        Money Sum(Func<AllocationLine, Money> part) => lines.Aggregate(none, (sum, line) => sum + part(line));
    }

    private static LoanAccount Before(LoanAccount account, LoanPayment settlement) =>
        account.AsItWasOn(settlement.On).Reverse(settlement.PaymentKey);
}

/// <summary>A repayment that was kept back from a top-up, and the arrears that this was last told of.</summary>
internal sealed record TopUpSettlement(PaymentKey Payment, TopUpLink Link, CapitalisedArrears? Told);
