using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>The loans of some members, as they were before one transfer paid them.</summary>
/// <param name="Loans">Those in the organization's currency that owe something.</param>
/// <param name="Parts">What the transfer has paid to each member's loans so far.</param>
internal sealed record MemberDebts(ILookup<ActorId, LoanDebts> Loans, ILookup<ActorId, LoanShare> Parts)
{
    /// <summary>Reads the journal, so that no loan is woken.</summary>
    public static MemberDebts Of(
        Call call, IndexedPeople index, IEnumerable<ActorId> members, DateOnly day, DateOnly dueBy,
        JointTransfer? transfer = null)
    {
        var parts = (transfer?.Parts ?? []).ToDictionary(part => part.LoanKey);
        var loans = index.RowsOf(Tables.Loans, new(), members).FindAll(loan => parts.ContainsKey(loan.Key)
            || (loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted or LoanStatus.WrittenOff
                && loan.ContractAmount.Currency == call.Organization.Currency));
        var owners = index.WithOwners(loans).Where(one => one.Borrower is not null)
            .ToDictionary(one => one.Row.Key, one => one.Borrower!.Id);
        var debts = LoanReplay.At(call.Node.Journal, owners.Keys.Select(key => call.IdOf(key)), long.MaxValue)
            .Select(loan => LoanDebts.Of(loan, day, dueBy, parts.GetValueOrDefault(new(loan.Id.Key))?.PaymentKey));
        return new(
            debts.OfType<LoanDebts>().ToLookup(loan => owners[loan.Key]),
            parts.Values.Where(part => owners.ContainsKey(part.LoanKey))
                .ToLookup(part => owners[part.LoanKey], part => new LoanShare(part.LoanKey, part.Amount)));
    }
}
