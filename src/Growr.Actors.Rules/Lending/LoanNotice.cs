using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;

namespace Growr.Actors.Lending;

/// <summary>What another entity must hear about a loan.</summary>
public enum NoticeKind
{
    ReleaseFunds, ReleaseAmount, Reserved, Disbursed, Defaulted, Ended, Reallocated, Overdrawn, Imported, Lent,
    Refinanced, Arrears, Capitalised, Lowered,
}

/// <summary>A notice that waits to be taken. Notices are delivered in order, each until it is answered.</summary>
/// <param name="Number">Counts the loan's notices, so that a repeat has the same command id.</param>
/// <param name="Kind">What it says.</param>
/// <param name="Moved">The payment whose money goes elsewhere since; only with <see cref="NoticeKind.Reallocated"/>.</param>
/// <param name="Overdrawn">What went back to the borrower and is owed again; only with <see cref="NoticeKind.Overdrawn"/>.</param>
public sealed record LoanNotice(int Number, NoticeKind Kind, Reallocation? Moved = null, Money? Overdrawn = null)
{
    /// <inheritdoc cref="FundingCommands.NoteOverdrawn.CashBack"/>
    public Money? CashBack { get; init; }

    /// <summary>Only with <see cref="NoticeKind.Refinanced"/> and <see cref="NoticeKind.Arrears"/>.</summary>
    public TopUpLink? TopUp { get; init; }

    /// <summary>Only with <see cref="NoticeKind.Arrears"/> and <see cref="NoticeKind.Capitalised"/>.</summary>
    public CapitalisedArrears? Arrears { get; init; }

    internal ProcessStep Step(Loan loan)
    {
        var id = new CommandId($"{loan.Id.Key}:notice:{Number}");
        // Whoever erases a borrower asks the project for loans: an import is done when the project knows of it.
        // A top-up knows its arrears before its payout counts, so that they are never income.
        var isAwaited = Kind is NoticeKind.Imported or NoticeKind.Arrears;
        return new ProcessStep($"tell {Kind}", Message(loan, id)) { InBackground = !isAwaited };
    }

    private IEntityMessage Message(Loan loan, CommandId id) => Kind switch
    {
        NoticeKind.ReleaseFunds => new FundingCommands.ReleaseReservation(loan.FundsId, id, ActorId.System, loan.Key),
        NoticeKind.ReleaseAmount => new ProjectCommands.ReleaseLoan(loan.ProjectId, id, ActorId.System, loan.Key),
        NoticeKind.Lowered => new ProjectCommands.LowerLoan(
            loan.ProjectId, id, ActorId.System, loan.Key, loan.Contract!.Amount, loan.Contract.DurationPeriods),
        NoticeKind.Imported => new ProjectCommands.ReserveLoan(loan.ProjectId, id, ActorId.System, loan.Key,
            loan.Contract!.Amount, loan.Contract.DurationPeriods, loan.Application!.SubjectDid,
            loan.Application.On) { IsImported = true },
        NoticeKind.Lent => new FundingCommands.NoteLent(loan.FundsId, id, ActorId.System, loan.Key,
            loan.Contract!.Opening!.Principal),
        NoticeKind.Reserved => Standing(loan, id, LoanStanding.Reserved),
        NoticeKind.Disbursed => Standing(loan, id, LoanStanding.Disbursed),
        NoticeKind.Defaulted => Standing(loan, id, LoanStanding.Defaulted),
        NoticeKind.Ended => Standing(loan, id, LoanStanding.Ended),
        NoticeKind.Reallocated => new PaymentCommands.ReallocatePayment(
            new(loan.Id.Tenant, EntityKinds.Payments, Moved!.PaymentKey.Value), id, ActorId.System, Moved.Allocation),
        NoticeKind.Refinanced => new LoanCommands.CorrectRefinancing(
            loan.Id with { Key = TopUp!.LoanKey.Value }, id, ActorId.System, TopUp.Payout, TopUp.Refinanced),
        NoticeKind.Arrears => new LoanCommands.CapitaliseArrears(
            loan.Id with { Key = TopUp!.LoanKey.Value }, id, ActorId.System, TopUp.Payout, Arrears),
        NoticeKind.Capitalised => new NoteCapitalised(
            loan.FundsId, id, ActorId.System, loan.Key, Arrears?.Total ?? Money.Zero(loan.Contract!.Amount.Currency)),
        NoticeKind.Overdrawn => new FundingCommands.NoteOverdrawn(
            loan.FundsId, id, ActorId.System, loan.Key, Overdrawn!.Value)
        {
            CashBack = CashBack,
        },
        _ => throw new UnreachableException(Kind.ToString()),
    };

    private static ProjectCommands.NoteLoanStanding Standing(Loan loan, CommandId id, LoanStanding standing) =>
        new(loan.ProjectId, id, ActorId.System, loan.Key, standing);
}
