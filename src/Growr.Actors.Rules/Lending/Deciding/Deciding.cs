using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// The decision on a draft: the time for it, votes, and a lower offer. The organization knows who may vote and how many
/// must, and sends that as a <see cref="Tally"/>.
/// </summary>
/// <remarks>
/// A loan does not store who may vote, because a voter can be blocked and a debt can grow between two meetings. A lower
/// offer is measured against the application, so that a mistyped one can be raised again.
/// </remarks>
public static class Deciding
{
    public static LoanSize Size(this LoanContract contract) => new(contract.Amount, contract.DurationPeriods);

    public static LoanContract Sized(this LoanContract contract, LoanSize size) =>
        contract with { Amount = size.Amount, DurationPeriods = size.Duration };

    internal static Decision<ILoanEvent> Approve(Loan loan, Approve approve, EventMeta meta)
    {
        if (TimeFault(loan, approve.On, meta) is { } fault)
            return fault;
        var present = loan.Contract!.Size();
        var offer = new LoanSize(approve.Amount ?? present.Amount, approve.Duration ?? present.Duration);
        List<ILoanEvent> events = [];
        if (offer != present)
        {
            if (LowerOffer.FaultOf(loan.Contract!.Sized(Asked(loan)), offer, loan.Application!.On) is { } wrong)
                return wrong;
            events.Add(new OfferChanged(meta, loan.Key, approve.On, offer.Amount, offer.Duration));
        }
        if (approve.Tally is { } tally)
        {
            events.Add(new VoteCast(meta, loan.Key, approve.On, IsFor: true, offer)
            {
                Reason = approve.Reason,
                Tally = tally,
            });
            var ballots = events.Aggregate(loan, Apply).Ballots;
            if (ballots.Count(one => one.IsFor && tally.Counted.Contains(one.By)) < tally.Needed)
                return Accept<ILoanEvent>([.. events]);
        }
        events.Add(new ApprovalBegun(meta, loan.Key, approve.On) { Doubts = approve.Doubts });
        return Accept<ILoanEvent>([.. events]);
    }

    internal static Decision<ILoanEvent> VoteAgainst(Loan loan, VoteAgainst vote, EventMeta meta) =>
        TimeFault(loan, vote.On, meta) ?? Accept<ILoanEvent>(
            new VoteCast(meta, loan.Key, vote.On, IsFor: false, loan.Contract!.Size()) { Reason = vote.Reason });

    internal static Loan Apply(Loan loan, ILoanEvent @event) => @event switch
    {
        OfferChanged e => loan with
        {
            Contract = loan.Contract!.Sized(new(e.Amount, e.Duration)),
            OfferVersion = loan.OfferVersion + 1,
            Ballots = [],
        },
        VoteCast e => loan with
        {
            Ballots = loan.Ballots.RemoveAll(one => one.By == e.Meta.By).Add(new(e.Meta.By, e.Meta.At, e.IsFor)),
        },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    /// <summary>The project holds the whole application until now, since voters can go back to it.</summary>
    internal static Loan Approved(Loan loan) => AskedIfChanged(loan) is null
        ? loan
        : (loan with { AgreementVersion = AgreementVersions.WithOffer(loan.AgreementVersion) })
            .Tell(NoticeKind.Lowered);

    /// <summary>An offer that was never approved was never made to the borrower.</summary>
    internal static Loan Ended(Loan loan) => loan is { Status: LoanStatus.Draft, OfferVersion: > 0 }
        ? loan with { Contract = loan.Contract!.Sized(Asked(loan)) }
        : loan;

    internal static LoanSize? AskedIfChanged(Loan loan) =>
        loan.OfferVersion > 0 && Asked(loan) != loan.Contract!.Size() ? Asked(loan) : null;

    internal static ImmutableArray<FailedCheck> Unproven(Loan loan) =>
        loan.Application!.Verification.Failures.AddRange(loan.Doubts ?? []);

    private static LoanSize Asked(Loan loan) => new(loan.Application!.Amount, loan.Application.Duration);

    // An approval relies on a verification that is valid now, or that the organization has repeated.
    private static Refusal? TimeFault(Loan loan, DateOnly on, EventMeta meta) => loan.Application! switch
    {
        { DecideUntil: null } application when meta.At >= application.Verification.ExpiresAt =>
            Refuse(Codes.VcExpired, "The borrower's credentials were checked too long ago. The borrower has to apply "
                + "again."),
        { DecideUntil: { } last } when on > last =>
            Refuse(Codes.VcExpired, $"The time to decide ended on {last:yyyy-MM-dd}. The borrower has to apply again."),
        var application when on < application.On => TooEarly(on, application.On),
        _ => null,
    };

    private static Refusal TooEarly(DateOnly on, DateOnly appliedOn)
    {
        Phrase message = $"{on:yyyy-MM-dd} is before the application. Give {appliedOn:yyyy-MM-dd} or a later day.";
        return Refuse(Codes.Validation, message).Because([new("on", message)]);
    }
}
