using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// The guarantors who have signed for an imported loan before it came here. They are listed together with a proposal,
/// and run once it is confirmed. Only their own PIN makes them more than the office's word.
/// </summary>
internal static class PaperGuarantors
{
    public static Decision<ILoanEvent> List(Loan loan, GuaranteeCommands.ListPaperGuarantors list, EventMeta meta)
    {
        if (loan.Guarantees.Exists(guarantee => guarantee.Status != GuaranteeStatus.Withdrawn))
            return AlreadyDone<ILoanEvent>();
        if (list.Guarantors.IsEmpty || loan.Guarantees.Count + list.Guarantors.Length > Guaranteeing.NamedMax)
            return Refuse(Codes.LimitExceeded, $"A loan can have up to {Guaranteeing.NamedMax} guarantors.");
        var most = loan.Contract!.Amount;
        if (list.Guarantors.Any(one => one.Amount.Currency != most.Currency || !one.Amount.IsPositive
            || one.Amount > most))
            return Refusal.Invalid("amount", $"Give an amount above zero, up to {most}.");
        var listed = list.Guarantors.SelectMany((one, at) => (ILoanEvent[])
        [
            new GuarantorNamed(meta, loan.Key, loan.Guarantees.Count + at + 1, one.Guarantor, one.Hint, one.Amount),
            new GuarantorListed(meta, loan.Key, loan.Guarantees.Count + at + 1),
        ]);
        var propose = new LoanCommands.ProposeCorrection(
            loan.Id, list.CommandId, list.By, list.On, new(CorrectionKind.AddPaperGuarantors), Reason: "");
        return loan.Then([.. listed], propose, meta);
    }

    public static Refusal? Fault(Loan loan) =>
        loan.Account is { IsImported: true, IsRepaid: false } && Listed(loan) is not []
            ? null
            : Refuse(Codes.IllegalState, "Only an imported loan that is not repaid can have guarantors on paper.");

    /// <summary>Each has the share that she had at the payout.</summary>
    public static ILoanEvent[] Begun(Loan loan, EventMeta meta)
    {
        var all = Listed(loan).Aggregate(loan.Account!.Zero, (sum, guarantee) => sum + guarantee.Named.Amount);
        return
        [
            .. from guarantee in Listed(loan)
               select new GuaranteeBegun(meta, loan.Key, guarantee.Number, Money.Max(loan.Contract!.Amount, all)),
        ];
    }

    /// <summary>Whether its proposal was rejected, or the import was taken back.</summary>
    public static bool IsVoid(Loan loan, Guarantee guarantee) => guarantee.Status == GuaranteeStatus.Listed
        ? !AreProposed(loan)
        : guarantee.Status == GuaranteeStatus.Running && loan.Status == LoanStatus.Cancelled;

    /// <summary>What they change of the loan. Its security asks for nothing, and only marks it as having some.
    /// </summary>
    public static Loan Apply(Loan loan, IGuaranteeEvent @event) => @event switch
    {
        GuarantorListed => loan with { Application = loan.Application! with { Security = new(0, RateE4.Zero) } },
        GuaranteeBegun when AreProposed(loan) && Listed(loan) is [] => loan with { Proposal = null },
        _ => loan,
    };

    private static bool AreProposed(Loan loan) => loan.Proposal?.Correction?.Kind == CorrectionKind.AddPaperGuarantors;

    private static List<Guarantee> Listed(Loan loan) =>
        [.. loan.Guarantees.Where(guarantee => guarantee.Status == GuaranteeStatus.Listed)];
}
