using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Tenancy;

/// <summary>
/// Relaxes the approval policy as an admin has asked with `updateOrganization`, and tells admins and investors. It
/// takes a second person: another admin, or an operator. An operator who may be the one who asked (see
/// `declareOperator`) only gives notice with the first call, and confirms with another after seven days.
/// </summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="RequestId">ID of the request, as `policyRequests` of the organization shows it.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmPolicyRequest(TenantId OrganizationId, string RequestId) : Command<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        var (organization, policies) = (call.Governed(OrganizationId), call.Get<PolicyChanges>());
        var confirm = new OrganizationChange.ConfirmPolicy(RequestId) { Command = call.Command };
        if (organization.Request(RequestId) is { Policy: not null, By: var by })
        {
            var first = FirstAct.At(by, AskedAt(call, organization, by));
            if (call.Caller.Role != Role.NodeOperator)
                await call.Get<Approvals>().RequireAsync(call, ApprovalRule.RelaxingPolicy, first);
            else if (!await call.Get<Approvals>().CountsAsync(by))
                throw new RefusedError(ApprovalRule.ProposerIsGone);
            confirm = confirm with { IsAlone = await policies.IsAloneAsync(call, OrganizationId, first) };
        }
        else if (!organization.Done.Any(done => done.Id == call.Command))
            throw new RefusedError(PolicyRules.NoRequest);
        return await call.ShownAsync(await policies.ChangeAsync(OrganizationId, confirm));
    }

    /// <summary>The request's ID was made from its command. Null once the organization has forgotten that.</summary>
    private DateTimeOffset? AskedAt(Call call, Organization organization, ActorId by)
    {
        var keys = call.Get<AccountKeys>().Of(OrganizationId);
        return organization.Done.FirstOrDefault(done => keys.MadeBy("policy request", by, done.Id) == RequestId)?.At;
    }
}
