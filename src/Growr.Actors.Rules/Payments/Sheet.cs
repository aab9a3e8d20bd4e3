using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Payments.SheetEvents;

namespace Growr.Actors.Payments;

/// <summary>
/// The cash that an agent took at one meeting of a group. It is stored whole, and then books its lines one by one as
/// payments without codes. It is rebuilt from its events, and goes on with the next line.
/// </summary>
/// <param name="Id">Its address.</param>
/// <param name="View">Null until it is opened.</param>
public sealed record Sheet(EntityId Id, SheetView? View) : IAggregate<Sheet, ISheetCommand, ISheetEvent>
{
    // A borrower who has paid the lender's agent has paid, so lines need no codes, and the agent owes any shortage. A
    // message to the borrower reveals an omitted payment, which a signature on the agent's phone would not. A payment's
    // key derives from the sheet, the loan and the number of the correction, never from the sender, so the agent and an
    // admin with the paper copy cannot both post it. The group itself owes nothing: a member who pays for another
    // has a line of her own, as a guarantor.

    public const string Kind = "sheets";

    public static EntityId IdOf(TenantId tenant, string id) => EntityId.Of(tenant, Kind, id);

    public static Sheet Empty(EntityId id) => new(id, null);

    public Decision<ISheetEvent> Decide(ISheetCommand command, EventMeta meta) =>
        SheetRules.Decide(View, command, meta);

    public Sheet Apply(ISheetEvent @event)
    {
        var sheet = @event is SheetOpened opened ? Opened(opened.Facts, opened.Meta) : Applied(View!, @event);
        var isDone = sheet.Status == SheetStatus.Booking && !sheet.Lines.Any(line => line.IsToBook);
        return new(Id, sheet with { Status = isDone ? SheetStatus.Booked : sheet.Status, Version = sheet.Version + 1 });
    }

    public ProcessStep? PendingStep => View is { Status: SheetStatus.Booking } ? SheetBooking.Next(Id, View) : null;

    public Decision<ISheetEvent> Settle(object reply, EventMeta meta) => SheetBooking.Settle(View!, reply, meta);

    public IWire Answer(IEntityQuery query) => query is SheetQueries.GetSheet
        ? View ?? (IWire)new Replies.Absent(Id)
        : new Replies.NotUnderstood(Id, query.GetType().Name);

    private SheetView Opened(SheetFacts facts, EventMeta meta)
    {
        var zero = Money.Zero(facts.Currency);
        return new(Id.Key, facts.GroupId, facts.AgentId, facts.On, facts.Currency, meta.At,
            [.. facts.Loans.Select(loan => new SheetLine(loan, zero, zero, zero))]);
    }

    private SheetView Applied(SheetView sheet, ISheetEvent @event) => @event switch
    {
        SheetReopened e => Opened(e.Facts, e.Meta) with { Version = sheet.Version, Reopenings = sheet.Reopenings + 1 },
        SheetReassigned e => sheet with
        {
            AgentId = e.AgentId,
            FormerAgentId = e.FormerAgentId,
            IsAgentNamed = e.Meta.By != ActorId.System,
        },
        SheetSubmitted e => Submitted(sheet, e),
        SheetContested e => sheet with { Conflicts = sheet.Conflicts.Add(new(e.Meta.By, e.Lines, IsSettled: false)) },
        SheetCorrected e => Corrected(sheet, e),
        SheetApproved e => Approved(sheet, e),
        CancellationProposed e => sheet with { CancelProposedBy = e.Meta.By, Reason = e.Reason },
        SheetCancelled e => Cleared(sheet) with
        {
            Lines = [.. sheet.Lines.Select(one => one with { Paid = one.Booked, PaidBefore = null, Problem = null })],
            Status = SheetStatus.Cancelled,
            MovedTo = e.MovedTo,
            Reason = e.Reason,
        },
        LineBooked e => With(sheet, [e.LoanKey], line => line with { Booked = line.Paid, PaymentKey = e.PaymentKey }),
        LineReversed e =>
            With(sheet, [e.LoanKey], line => line with { Booked = Money.Zero(sheet.Currency), PaymentKey = null }),
        LineRefused e => With(sheet, [e.LoanKey], line => line with { Problem = e.Refusal }),
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private static SheetView Submitted(SheetView sheet, SheetSubmitted e) => Doubled(e.Lines.Aggregate(sheet,
        (so, one) => With(so, [one.Key()], line => line with { Sent = one.Amount, Paid = one.Amount })), e.Doubles)
        with
    {
        Status = e.Holds.IsEmpty ? SheetStatus.Booking : SheetStatus.Waiting,
        Holds = e.Holds,
        SentBy = e.Meta.By,
        EnteredBy = e.Meta.By == sheet.AgentId ? [] : [e.Meta.By],
    };

    private static SheetView Corrected(SheetView sheet, SheetCorrected e) => With(sheet, [e.LoanKey],
        line => line with
        {
            Paid = e.Amount,
            PaidBefore = line.PaidBefore ?? line.Paid,
            Number = line.Number + 1,
            Problem = null,
            Reason = e.Reason,
        }) with
    {
        CancelProposedBy = null,
        Status = SheetStatus.Waiting,
        Holds = [.. sheet.Holds.Union([SheetHold.LineCorrected])],
        EnteredBy = sheet.Status == SheetStatus.Waiting ? [.. sheet.EnteredBy.Union([e.Meta.By])] : [e.Meta.By],
    };

    // Where two admins have entered something, each approves the other's part.
    private static SheetView Approved(SheetView sheet, SheetApproved e) =>
        sheet.EnteredBy.RemoveRange(e.Admins) is [_, ..] others
            ? sheet with { EnteredBy = others }
            : Doubled(With(Cleared(sheet), e.Retried, line => line with { Problem = null, Number = line.Number + 1 }),
                e.Doubles) with
            { Status = SheetStatus.Booking };

    private static SheetView Cleared(SheetView sheet) => sheet with
    {
        Lines = [.. sheet.Lines.Select(line => line with { PaidBefore = null })],
        Holds = [],
        Conflicts = [.. sheet.Conflicts.Select(one => one with { IsSettled = true })],
        CancelProposedBy = null,
    };

    private static SheetView Doubled(SheetView sheet, ImmutableArray<LoanKey> loans) =>
        With(sheet, loans, line => line.IsToBook ? line with { Problem = SheetRules.DoubleOf(line) } : line);

    private static SheetView With(SheetView sheet, ImmutableArray<LoanKey> loans, Func<SheetLine, SheetLine> change) =>
        sheet with { Lines = [.. sheet.Lines.Select(line => loans.Contains(line.Key) ? change(line) : line)] };
}
