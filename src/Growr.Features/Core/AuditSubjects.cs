namespace Growr.Features.Core;

/// <summary>A person in the answer of a command. The audit log notes whom the command was about.</summary>
internal interface IAuditedPerson
{
    ActorId Id { get; }

    TenantId Tenant { get; }
}

/// <summary>An organization as the answer of a command. Its audit log notes what an operator did to it.</summary>
internal interface IAuditedOrganization
{
    TenantId Id { get; }
}
