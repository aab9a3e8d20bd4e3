using Growr.Host.Accounts;

namespace Growr.Host.UseCases.Accounts;

/// <summary>Your own account.</summary>
[Named("me"), OwnAccount]
internal sealed record GetMe : Query<User>
{
    protected override async Task<User> RunAsync(Call call) =>
        await call.Desks.Borrowers.WithDidAsync((await call.Accounts.Profiles.OpenAsync(call.User))!);
}
