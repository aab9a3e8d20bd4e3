using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Payments;

/// <summary>Keeps an agent who holds cash, and a member whose money is held, from being erased.</summary>
internal sealed class HeldCashGuard : IErasureGuard
{
    public async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type == UserType.OriginatorAgent
            && (await (await CashMovements.ReadAsync(call)).OfAsync(person.Id)).Any(cash => !cash.Held.IsZero))
            throw new RefusedError(Codes.IllegalState, "This agent still holds cash. Bring it to the bank and enter it "
                + "with `depositCash`, or have an admin remove the agent with `removeMember`.");
        if (person.Type == UserType.Borrower
            && HeldMoney.In(await CashBook.OfAsync(call.Node, CashFloat.IdOf(person.Tenant, CashFloat.Office)))
                .Any(held => held.Entry.Facts.MemberId == person.Id))
            throw new RefusedError(Codes.IllegalState, "Money is still held in this member's name. It must be paid out "
                + "first.");
    }
}
