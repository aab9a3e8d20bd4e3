using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Payments;

/// <summary>Keeps an agent who holds cash from being erased.</summary>
internal sealed class HeldCashGuard : IErasureGuard
{
    public async Task RequireErasableAsync(Call call, User person)
    {
        if (person.Type == UserType.OriginatorAgent
            && (await (await CashMovements.ReadAsync(call)).OfAsync(person.Id)).Any(cash => !cash.Held.IsZero))
            throw new RefusedError(Codes.IllegalState, "This agent still holds cash. Bring it to the bank and enter it "
                + "with `depositCash`, or have an admin remove the agent with `removeMember`.");
    }
}
