using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// Guarantors who come after the payout. Each stands for the loan as she has found it, and the shares of the others can
/// only fall.
/// </summary>
public static class Joining
{
    /// <summary>Why a loan takes no further guarantor or item; null if it does.</summary>
    public static Refusal? LoanFault(LoanStatus? status) => status is LoanStatus.Disbursed or LoanStatus.Defaulted
        ? null
        : Refuse(Codes.IllegalState, "Only a loan that is running can get more security in this way.");

    /// <summary>Such security asks for nothing, and only marks the loan as having some.</summary>
    internal static Loan Secured(Loan loan) => loan.Application!.Security is null
        ? loan with { Application = loan.Application with { Security = new(0, RateE4.Zero) } }
        : loan;

    internal static Decision<ILoanEvent> Propose(Loan loan, GuarantorNamed named, string reason, EventMeta meta) =>
        loan.Then([named with { IsProposed = true }], new LoanCommands.ProposeCorrection(loan.Id, meta.CommandId,
            meta.By, loan.Account!.AsOf, new(CorrectionKind.AddGuarantor) { Guarantee = named.Number }, reason), meta);

    internal static Refusal? ProposalFault(Loan loan, int number) =>
        Guaranteeing.Find(loan, number) is { Status: GuaranteeStatus.Listed, Named.IsProposed: true }
            ? null
            : Guaranteeing.NotFound;

    internal static IGuaranteeEvent? Next(Loan loan, Guarantee waiting, bool hasOtherPlan, EventMeta meta)
    {
        if (loan is { Status: LoanStatus.Approved, MisenteredPayout: not null })
            return null;
        if (loan.Account?.Sum(row => row.Outstanding).IsPositive != true)
            return new GuaranteeEnded(meta, loan.Key, waiting.Number, GuaranteeStatus.Withdrawn);
        if (hasOtherPlan && waiting.Status != GuaranteeStatus.Asked)
            return new GuarantorAskedAgain(meta, loan.Key, waiting.Number, Proposal: null);
        var isAgreed = waiting.Named.IsProposed
            || Guaranteeing.Find(loan, waiting.Named.Replaces)!.Status == GuaranteeStatus.Released;
        return isAgreed && waiting.Status == GuaranteeStatus.Signed ? Begun(loan, [waiting], meta)[0] : null;
    }

    /// <summary>As at a payout, the base is the loan or the sum of all guarantees. But no base gets smaller.</summary>
    internal static GuaranteeBegun[] Begun(Loan loan, List<Guarantee> joining, EventMeta meta)
    {
        var replaced = loan.Guarantees.FindAll(other => joining.Exists(one => one.Named.Replaces == other.Number));
        var staying = loan.Guarantees.FindAll(other => other.Status == GuaranteeStatus.Running).Except(replaced);
        var all = staying.Concat(joining).Aggregate(loan.Account!.Zero, (sum, one) => sum + one.AmountIn(loan));
        var common = staying.Concat(replaced).Select(one => one.Base!.Value)
            .Aggregate(Money.Max(loan.Contract!.Amount, all), Money.Max);
        return
        [
            .. from one in joining
               select new GuaranteeBegun(meta, loan.Key, one.Number, common) { PaidEarlier = PaidBeside(loan, one) },
        ];
    }

    /// <summary>Her share of what others had paid before she came, unless that has bounced since.</summary>
    internal static Money ShareOfEarlier(Loan loan, Guarantee guarantee) => guarantee.PaidEarlier is { } earlier
        ? (Money.Min(earlier, PaidBeside(loan, guarantee)).Exact() * guarantee.AmountIn(loan).Exact()
            / guarantee.Base!.Value.Exact()).RoundTo(earlier.Currency, RoundingMode.Up, CashUnit.Of(earlier.Currency))
        : loan.Account!.Zero;

    /// <summary>Why the loan cannot go back to having had so many new plans; null if it can.</summary>
    internal static Refusal? EarlierPlanFault(Loan loan, int plans) =>
        loan.Guarantees.Find(one => one.Status == GuaranteeStatus.Running && one.PlansBefore > plans) is { } bound
            ? Refuse(Codes.IllegalState,
                $"Guarantor {bound.Number} has signed only for the new schedule. Release that guarantor first.")
            : null;

    private static Money PaidBeside(Loan loan, Guarantee guarantee) => loan.Guarantees
        .Where(other => other.Number != guarantee.Number)
        .Aggregate(loan.Account!.Zero, (sum, other) => sum + other.StakeIn(loan));
}
