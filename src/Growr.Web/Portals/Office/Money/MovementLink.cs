using Growr.Actors.Statements;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Web.Portals.Office;

/// <summary>Where the office finds a movement of the books.</summary>
/// <param name="Path">The page of its payment, transfer or entry.</param>
/// <param name="Borrowers">Their names; null for money that belongs to no loan.</param>
internal sealed record MovementLink(string Path, string? Borrowers = null)
{
    public static async Task<MovementLink> OfAsync(Visit visit, BookedMovement movement)
    {
        if (movement.Project is { } project)
            return new($"office/projects/{project}/capital/{movement.Key}");
        // The rest of a transfer has the key of one of its parts.
        if (movement.Kind is not (MovementKind.Payment or MovementKind.Held)
            || await visit.AskAsync(new GetPayment(new(movement.Key))) is not { Facts: var facts } payment)
            return new(CashTable.PathOf(movement.Key));
        return payment is { Facts.TransferTotal: not null, Proof: { } proof }
            && await visit.AskAsync(new GetTransfer(facts.Rail, proof, facts.On)) is { } transfer
            ? new(TransferPage.PathOf(facts.Rail, proof, facts.On),
                await NamesAsync(visit, transfer.Parts.Select(part => part.LoanKey)))
            : new(PaymentTable.PathOf(movement.Key), await NamesAsync(visit, [facts.LoanKey]));
    }

    private static async Task<string> NamesAsync(Visit visit, IEnumerable<LoanKey> keys)
    {
        var loans = await Task.WhenAll(keys.Select(async key => (await visit.AskAsync(new GetLoan(key)))!));
        return string.Join(", ", (await LoanRow.OfAsync(visit, loans)).Select(row => row.Borrower));
    }
}
