using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>
/// Up to 100 signs that your organization, or for operators any, has gone on at another node. Its payouts are held
/// until `stayAtHost`. If it has really left, an operator sends `moveOrganization` with `hasLeft`.
/// </summary>
[Named("laterHosts"), Needs(Act.ManageUsers)]
internal sealed record ListLaterHosts : Query<IReadOnlyList<LaterHost>>
{
    protected override async Task<IReadOnlyList<LaterHost>> RunAsync(Call call)
    {
        call.Needs(Scope.AdminsOfAnyOrganization, Scope.UsersOfOwnOrganization);
        return await call.Get<LaterHosts>().OfAsync(call.Scope == Scope.UsersOfOwnOrganization ? call.Tenant : null);
    }
}
