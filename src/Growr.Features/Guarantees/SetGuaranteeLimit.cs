using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Guarantees;

/// <summary>
/// Sets the limit on a member's guarantees, or the organization's default. It counts for all loans that are not
/// paid out. Raising or removing the default is a proposal, and not possible with an API key.
/// </summary>
/// <param name="Amount">Zero or more. Leave it out to remove the limit; a member then has the default.</param>
/// <param name="UserId">The member; leave it out for the default.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record SetGuaranteeLimit(Money? Amount = null, ActorId? UserId = null)
    : ApprovingCommand<GuaranteeLimit>
{
    protected override async Task<GuaranteeLimit> RunAsync(Call call)
    {
        if (Amount is { IsNegative: true })
            throw RefusedError.Invalid("amount", "Give a limit of zero or more.");
        if (UserId is { } id)
            await call.MemberAsync(id);
        else if (call.Caller.Key is not null)
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
        await call.Get<Proposals>().SubmitAsync(
            call, GuaranteeLimitProposal.Kind, UserId?.Value ?? call.Tenant.Value, new LimitChange(Amount, UserId));
        return await RepeatAsync(call);
    }

    protected override Task<GuaranteeLimit> RepeatAsync(Call call) =>
        call.Get<GuaranteeLimits>().OfAsync(call.Tenant, UserId);
}
