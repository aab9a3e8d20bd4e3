using System.Collections.Immutable;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// The guarantors who have signed for an imported loan before it came here. They run once their proposal or their
/// whole list is confirmed. Only their own PIN makes them more than the office's word.
/// </summary>
internal static class PaperGuarantors
{
    public static Decision<ILoanEvent> List(Loan loan, GuaranteeCommands.ListPaperGuarantors list, EventMeta meta)
    {
        if (loan.Guarantees.Exists(guarantee => guarantee.Status != GuaranteeStatus.Withdrawn))
            return AlreadyDone<ILoanEvent>();
        if (AmountsFault(loan, list.Guarantors) is { } fault)
            return fault;
        var propose = new LoanCommands.ProposeCorrection(
            loan.Id, list.CommandId, list.By, list.On, new(CorrectionKind.AddPaperGuarantors), Reason: "");
        return loan.Then(Named(loan, list.Guarantors, meta), propose, meta);
    }

    public static Decision<ILoanEvent> Import(Loan loan, GuaranteeCommands.ImportGuarantors list, EventMeta meta)
    {
        if (loan.Guarantees.Count != list.Known)
            return Guaranteeing.NotCurrent;
        if ((Fault(loan) ?? AmountsFault(loan, list.Guarantors)) is { } fault)
            return fault;
        var named = Named(loan, list.Guarantors, meta);
        var after = named.Aggregate(loan, (before, @event) => before.Apply(@event));
        return Accept<ILoanEvent>([.. named, .. Joining.Begun(after, [.. after.Guarantees.Skip(list.Known)], meta)]);
    }

    /// <summary>Their papers are older than any plan that was made here.</summary>
    public static Refusal? Fault(Loan loan) =>
        loan.Account is not { IsImported: true, IsRepaid: false } ? NotImported
        : loan.RescheduledCount > 0 || loan.Offer is not null ? Refuse(Codes.IllegalState,
            "The guarantors of this loan must sign for its new schedule. Add them on the loan's page.")
        : null;

    public static Refusal? ProposalFault(Loan loan) => Fault(loan) ?? (Listed(loan) is [] ? NotImported : null);

    public static ILoanEvent[] Begun(Loan loan, EventMeta meta) => [.. Joining.Begun(loan, Listed(loan), meta)];

    /// <summary>Whether its proposal was rejected, or the import was taken back.</summary>
    public static bool IsVoid(Loan loan, Guarantee guarantee) => guarantee.Status == GuaranteeStatus.Listed
        ? !AreProposed(loan) && loan.Proposal?.Correction?.Guarantee != guarantee.Number
        : guarantee.Status == GuaranteeStatus.Running && loan.Status == LoanStatus.Cancelled;

    /// <summary>What they change of the loan.</summary>
    public static Loan Apply(Loan loan, IGuaranteeEvent @event) => @event switch
    {
        GuarantorNamed => Joining.Secured(loan),
        GuaranteeBegun when AreProposed(loan) && Listed(loan) is [] => loan with { Proposal = null },
        _ => loan,
    };

    private static Refusal? AmountsFault(Loan loan, ImmutableArray<PaperGuarantor> all)
    {
        if (all.IsEmpty || loan.Guarantees.Count + all.Length > Guaranteeing.NamedMax)
            return Refuse(Codes.LimitExceeded, $"A loan can have up to {Guaranteeing.NamedMax} guarantors.");
        var most = loan.Contract!.Amount;
        return all.Any(one => one.Amount.Currency != most.Currency || !one.Amount.IsPositive || one.Amount > most)
            ? Refusal.Invalid("amount", $"Give an amount above zero, up to {most}.")
            : null;
    }

    private static ILoanEvent[] Named(Loan loan, ImmutableArray<PaperGuarantor> all, EventMeta meta) =>
    [
        .. all.SelectMany((one, at) => (ILoanEvent[])
        [
            new GuarantorNamed(meta, loan.Key, loan.Guarantees.Count + at + 1, one.Guarantor, one.Hint, one.Amount),
            new GuarantorListed(meta, loan.Key, loan.Guarantees.Count + at + 1),
        ]),
    ];

    private static Refusal NotImported =>
        Refuse(Codes.IllegalState, "Only an imported loan that is not repaid can have guarantors on paper.");

    private static bool AreProposed(Loan loan) => loan.Proposal?.Correction?.Kind == CorrectionKind.AddPaperGuarantors;

    private static List<Guarantee> Listed(Loan loan) =>
        [.. loan.Guarantees.Where(guarantee => guarantee.Status == GuaranteeStatus.Listed)];
}
