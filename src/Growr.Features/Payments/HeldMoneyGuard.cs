using Growr.Actors.Payments;
using Growr.Features.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Keeps the record of money that is owed to others from being deleted.</summary>
internal sealed class HeldMoneyGuard(GrowrNode node) : IDeletionGuard
{
    public async Task RequireDeletableAsync(TenantId tenant)
    {
        if (HeldMoney.In(await CashBook.OfAsync(node, CashFloat.IdOf(tenant, CashFloat.Office))).Any())
            throw new RefusedError(Codes.IllegalState,
                "This organization still holds money for others. It must be paid out first.");
    }
}
