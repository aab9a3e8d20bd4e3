using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Money of one reference and day is one transfer, which a statement shows as one line.</summary>
internal static class JointMovements
{
    /// <summary>Replaces the parts of each transfer by their sum, unless the statement lists them singly.</summary>
    public static List<BookedMovement> Of(IEnumerable<BookedMovement> booked, Statement statement)
    {
        var lines = statement.Entries.ToLookup(line => (line.IsCredit, line.Amount));
        var mayBePart = booked.ToLookup(movement =>
            movement is { Kind: MovementKind.Payment or MovementKind.Funding or MovementKind.Held, Proof: not null });
        return
        [
            .. mayBePart[true]
                .GroupBy(part => (
                    Reference.Canonical(part.Proof!), part.Account, part.BankAccount, part.IsIncoming, part.On,
                    part.Amount.Currency))
                .SelectMany(parts => Joined([.. parts])),
            .. mayBePart[false],
        ];

        List<BookedMovement> Joined(List<BookedMovement> parts)
        {
            if (parts is [_] || !parts.TrueForAll(part => Reference.IsSame(part.Proof!, parts[0].Proof!)))
                return parts;
            var whole = parts[0] with
            {
                Amount = parts.Select(part => part.Amount).Aggregate((sum, add) => sum + add),
                IsPending = parts.Exists(part => part.IsPending),
                IsReversed = parts.TrueForAll(part => part.IsReversed),
            };
            return !HasLine(whole) && parts.Exists(HasLine) ? parts : [whole];
        }

        bool HasLine(BookedMovement movement) =>
            KnownMovements.IsNamedIn(movement, lines[(movement.IsIncoming, movement.Amount)]);
    }
}
