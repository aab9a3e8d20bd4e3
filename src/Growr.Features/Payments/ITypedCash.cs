namespace Growr.Features.Payments;

/// <summary>Knows the cash that admins have entered in an agent's name, without a borrower's code.</summary>
internal interface ITypedCash
{
    /// <summary>For each such admin, the value dates of that cash.</summary>
    Task<ILookup<ActorId, DateOnly>> DaysAsync(TenantId tenant, ActorId agent);
}
