using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>A movement that was reversed, and the value date of its reversal.</summary>
public sealed record Bounce(BookedMovement Movement, DateOnly BackOn)
{
    /// <summary>
    /// Money that bounced has moved twice. A wrong entry has not moved at all: it was entered again with its reference,
    /// or reversed on its own day without a line for that in the statement.
    /// </summary>
    public static IEnumerable<BookedMovement> MovementsOf(
        IEnumerable<Bounce> bounces, IReadOnlyCollection<BookedMovement> counting, Statement statement)
    {
        var known = new KnownMovements(counting);
        var lines = statement.Entries.ToLookup(line => (line.IsCredit, line.Amount));
        foreach (var (movement, backOn) in bounces)
            if (movement.Proof is { } proof && known.By([proof]) is []
                && (backOn > movement.On || lines[(!movement.IsIncoming, movement.Amount)]
                    .Any(line => line.References.Any(reference => Reference.IsSame(reference, proof)))))
            {
                yield return movement;
                yield return movement with { IsIncoming = !movement.IsIncoming, On = backOn };
            }
    }
}
