using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Tenancy;

/// <summary>
/// Gives members or staff to a branch, all or none. Their loans follow at the end of the business date, so earlier
/// days stay as they are. Always true.
/// </summary>
/// <param name="UserIds">IDs of up to 100 accounts.</param>
/// <param name="Branch">Number of the branch; 0 for the head office.</param>
[Needs(Act.AssignBorrowers), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record AssignBranch(ImmutableArray<ActorId> UserIds, int Branch) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        if (UserIds.Length is 0 or > Paging.SizeMax)
            throw RefusedError.Invalid("userIds", $"Choose 1 to {Paging.SizeMax} people.");
        call.RequireOpenBranch(Branch);
        (await call.Get<AccountsStore>().DoAsync(db => AssignAsync(call, db))).OrThrow();
        await call.Get<Branches>().FollowAsync(call.OwnTenant, call.User, UserIds);
        return true;
    }

    private async Task<Answer<bool>> AssignAsync(Call call, AccountsDb db)
    {
        var people = UserIds.Distinct().ToDictionary(id => id, _ => Branch);
        var taken = await call.Get<DoneCommands>()
            .TakeAsync(db, call, ["branch", $"{Branch}", .. people.Keys.Select(id => id.Value)]);
        return taken is not Answer<bool>.Granted { Value: false } ? taken
            : await Branches.SetAsync(db, call.OwnTenant, people) == people.Count ? true
            : UserAccounts.Dropped(db, MemberAccess.NoSuchUser.Refusal);
    }
}
