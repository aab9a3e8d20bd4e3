namespace Growr.Features.Accounts;

/// <summary>Something that was erased, as the keys of a backup list it.</summary>
/// <param name="Tenant">The person's organization.</param>
/// <param name="Person">The ID, which says nothing about the person.</param>
/// <param name="Part">What was erased.</param>
/// <param name="Seq">
/// The number of the event that erased a record. The person may have begun a new one after it.
/// </param>
internal sealed record Erasure(TenantId Tenant, ActorId Person, ErasedPart Part, long Seq = 0);

/// <summary>In the order in which they are erased again.</summary>
internal enum ErasedPart
{
    Record,
    Account,
    Guest,
}
