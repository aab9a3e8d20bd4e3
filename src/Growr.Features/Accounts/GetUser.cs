using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Integrations;

namespace Growr.Host.UseCases.Accounts;

/// <summary>A user by ID; null if there is none that you may see.</summary>
[Named("user"), Needs(Act.ReadUsers), ForKeys(ApiRight.ReadPeople)]
internal sealed record GetUser(ActorId Id) : Query<User?>
{
    protected override async Task<User?> RunAsync(Call call) =>
        await call.Accounts.Users.FindAsync(Id) is { } found
        && (Id == call.User || call.MayRead(found) || call.IsHelping(found.Tenant))
            ? found
            : null;
}
