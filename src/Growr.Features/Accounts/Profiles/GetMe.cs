namespace Growr.Features.Accounts;

/// <summary>Your own account.</summary>
[Named("me"), OwnAccount, Essential, OpenAfterMove]
internal sealed record GetMe : Query<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var me = (await call.Get<Profiles>().OpenAsync(call.User))!;
        // An admin who has set up the node still operates it.
        if (!me.HasOperatorRights)
            call.Node.RequireNotMoved(call.Tenant);
        return await call.Get<Borrowers>().WithDidAsync(me);
    }
}
