using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Newcomers;

/// <summary>
/// The 20 newest addresses of lenders that have moved since you got your account, and were then deleted here. This node
/// no longer knows their names, nor whether you had invested with them.
/// </summary>
[Named("movedLenders"), Needs(Act.HandleIntents)]
internal sealed record ListMovedLenders : Query<IReadOnlyList<OrganizationMove>>
{
    protected override async Task<IReadOnlyList<OrganizationMove>> RunAsync(Call call)
    {
        if (call.Caller.IsOfFund)
            return [];
        call.Needs(Scope.Own);
        var since = (await call.Get<UserAccounts>().FindAsync(call.User))?.CreatedAt;
        var moves = call.Node.DeletedAfterMove().Select(left => left.Move with { LastCopy = null })
            .Where(move => move.At >= since).OrderByDescending(move => move.At);
        return [.. moves.DistinctBy(move => move.To).Take(AddressesMax)];
    }

    private const int AddressesMax = 20;
}
