using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>A user by ID; null if there is none that you may see.</summary>
[Named("user"), Needs(Act.ReadUsers), ForKeys(ApiRight.ReadPeople)]
internal sealed record GetUser(ActorId Id) : Query<User?>
{
    protected override async Task<User?> RunAsync(Call call) =>
        await call.Get<UserAccounts>().FindAsync(Id) is { } found
        && (Id == call.User || call.MayRead(found) || call.IsHelping(found.Tenant))
            ? found
            : null;
}
