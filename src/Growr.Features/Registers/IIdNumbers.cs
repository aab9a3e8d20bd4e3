namespace Growr.Features.Registers;

/// <summary>Lets searches find a member by the whole number of their identity document.</summary>
internal interface IIdNumbers
{
    /// <summary>Null if no member has it.</summary>
    Task<ActorId?> OwnerAsync(TenantId tenant, string idNumber);
}
