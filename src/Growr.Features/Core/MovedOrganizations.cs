namespace Growr.Features.Core;

internal static class MovedOrganizations
{
    /// <summary>Whether its books are here. Those of one that has moved stay as they were, for its investors.</summary>
    public static bool Keeps(this GrowrNode node, TenantId tenant) => node.Books.ContainsKey(tenant);

    /// <exception cref="RefusedError">ORG_MOVED, with the new address.</exception>
    public static void RequireNotMoved(this GrowrNode node, TenantId tenant)
    {
        if (node.MoveOf(tenant) is { } move)
            throw new RefusedError(move.ToRefusal());
    }

    /// <summary>For the call of another node, which keeps its step for the new host only after a TIMEOUT.</summary>
    public static void RequireNotMoved(this Call call, string organizationDid)
    {
        if (call.Node.Identities.OwnerOf(organizationDid) is not { } tenant)
            return;
        // Nor may it get a statement from data that is being replaced.
        var refusal = call.Node.MoveOf(tenant)?.ToRefusal()
            ?? (call.Node.Guard.IsGoingBack(tenant) ? call.Node.Guard.RefusalOf(tenant) : null);
        if (refusal is not null)
            throw new RefusedError(refusal with { Code = Codes.Timeout, Retryable = true });
    }
}
