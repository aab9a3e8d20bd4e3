using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>A movement that was reversed, and the value date of its reversal.</summary>
public sealed record Bounce(BookedMovement Movement, DateOnly BackOn)
{
    /// <summary>True if it was not entered wrongly, so that others with its reference are other money.</summary>
    public bool KeepsReference { get; init; }

    /// <summary>
    /// Money that bounced has moved twice. A wrong entry has not moved at all: it was entered again with its reference,
    /// or reversed on its own day without a line for that in the statement.
    /// </summary>
    public static IEnumerable<BookedMovement> MovementsOf(
        IReadOnlyCollection<Bounce> bounces, IReadOnlyCollection<BookedMovement> counting, Statement statement)
    {
        var kept = bounces.Where(bounce => bounce.KeepsReference).ToList();
        var known = new KnownMovements([.. counting, .. kept.Select(bounce => bounce.Movement)]);
        var lines = statement.Entries.ToLookup(line => (line.IsCredit, line.Amount));
        var naming = new Lazy<ILookup<string, StatementEntry>>(() => statement.Entries
            .SelectMany(KnownMovements.NamedBy, (line, name) => (Line: line, Name: name))
            .ToLookup(one => one.Name, one => one.Line));
        // The others have given up their reference, so at most one of each has moved.
        return bounces.Where(HasMoved).GroupBy(one => one.Movement.Proof)
            .Select(same => same.MaxBy(one => (one.BackOn > one.Movement.On, one.BackOn))!)
            .Concat(kept.Where(WentBack))
            .SelectMany(one => (BookedMovement[])
                [one.Movement, one.Movement with { IsIncoming = !one.Movement.IsIncoming, On = one.BackOn }])
            .Select(movement => movement with { IsReversed = true });

        // A part goes back in a line that has the amount of several.
        bool WentBack(Bounce bounce) => bounce.BackOn > bounce.Movement.On
            || KnownMovements.IsNamedIn(bounce.Movement, naming.Value[Reference.Canonical(bounce.Movement.Proof!)]
                .Where(line => line.IsCredit != bounce.Movement.IsIncoming
                    && line.Amount.MinorUnits >= bounce.Movement.Amount.MinorUnits));

        bool HasMoved(Bounce bounce) => bounce.Movement is { Proof: { } proof } movement && known.By([proof]) is []
            && (bounce.BackOn > movement.On
                || KnownMovements.IsNamedIn(movement, lines[(!movement.IsIncoming, movement.Amount)]));
    }
}
