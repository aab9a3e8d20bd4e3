using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>
/// Confirms that the node's clock is right, after `dateInDoubt`. The node then closes the missed days of all its
/// organizations, for good. The operator and admins can do this, except those of a sandbox.
/// </summary>
/// <param name="Today">Today's date where you are. It must agree with the node's clock.</param>
[Needs(Act.ManageUsers), Essential, Undated, OnRepeat(Repeat.KeptAnswer)]
internal sealed record ConfirmDate(DateOnly Today) : Command<bool>
{
    public static bool IsFor(Role role, bool isInSandbox) =>
        role is Role.NodeOperator or Role.OriginatorAdmin && !isInSandbox;

    protected override Task<bool> RunAsync(Call call)
    {
        if (!IsFor(call.Caller.Role, call.Node.IsSandbox(call.Tenant)))
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
        return call.Get<DateCheck>().TryConfirm(Today)
            ? Task.FromResult(true)
            : throw RefusedError.Invalid(
                "today", "The node's clock shows another date. If yours is right, the operator must set the clock.");
    }
}
