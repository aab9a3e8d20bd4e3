using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// The guarantees that a member has given or is asked for, newest loan first, without those that were withdrawn.
/// </summary>
/// <param name="UserId">For admins and auditors: the member. Members leave it out, and get their own.</param>
[Named("guarantees"), Needs(Act.ReadLoans), Essential]
internal sealed record ListGuarantees(ActorId? UserId = null) : Query<IReadOnlyList<GuaranteeShown>>
{
    protected override async Task<IReadOnlyList<GuaranteeShown>> RunAsync(Call call)
    {
        call.Needs(UserId is null ? Scope.Self : Scope.OwnOrganization);
        var person = UserId is { } id ? (await call.MemberAsync(id)).Id : call.User;
        return await Task.WhenAll(
            from given in await call.Get<Guarantors>().GivenAsync(call.Tenant, person)
            where given.Guarantee.Status is not (GuaranteeStatus.Withdrawn or GuaranteeStatus.Listed)
            select GuaranteeShown.OfAsync(call, given));
    }
}
