using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>Changes a lender's approval policy through the use cases.</summary>
internal static class Policies
{
    public static Organization Stored(this Lender lender) => lender.Gate.Node.FindOrganization(lender.Tenant)!;

    /// <returns>The command that confirms it; null if it counts at once.</returns>
    public static async Task<ConfirmPolicyRequest?> WishAsync(
        this Lender lender, ApprovalPolicy policy, Caller? by = null)
    {
        var update = new UpdateOrganization(new() { ApprovalPolicy = policy }, (int)lender.Stored().Version);
        return (await lender.DoAsync(update, by)).PolicyRequests is [.., var last] ? new(lender.Tenant, last.Id) : null;
    }

    public static async Task ChooseAsync(this Lender lender, ApprovalPolicy policy)
    {
        if (await lender.WishAsync(policy) is { } confirm)
            await lender.DoAsync(confirm, lender.Operator);
        Assert.Equal(policy, lender.Stored().ApprovalPolicy);
    }
}
