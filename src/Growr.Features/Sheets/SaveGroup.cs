using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>Makes or changes a group, and assigns its members to its agent. Its unsent sheets of today or later go
/// to that agent too.</summary>
[Needs(Act.AssignBorrowers), OnRepeat(Repeat.RunAgain)]
internal sealed record SaveGroup(GroupFields Group) : Command<GroupView>
{
    protected override async Task<GroupView> RunAsync(Call call)
    {
        var (id, name) = (Input.Id(Group.Id ?? call.NewId("group"), "group.id"), Group.Name.Trim());
        Input.Plain(name, "group.name");
        if (name.Length is 0 or > Groups.NameLengthMax)
            throw RefusedError.Invalid("group.name", $"A group has a name of 1 to {Groups.NameLengthMax} characters.");
        if (Group.MemberIds.Distinct().Count() > Groups.MembersMax)
            throw RefusedError.Invalid("group.memberIds", $"A group has at most {Groups.MembersMax} members.");
        var groups = call.Get<Groups>();
        (await groups.Turns.RunAsync([call.Tenant.Value],
            () => call.Get<AccountsStore>().DoAsync(db => StoreAsync(call, db, id, name)))).OrThrow();
        await call.Get<IAssignmentFollower>().FollowAsync(call);
        return (await groups.OfAsync(call, id))[0];
    }

    private async Task<Answer<bool>> StoreAsync(Call call, AccountsDb db, string id, string name)
    {
        var (tenant, ids) = (call.OwnTenant.Value, Group.MemberIds.Select(one => one.Value).Distinct().ToList());
        var taken = await call.Get<DoneCommands>()
            .TakeAsync(db, call, ["group", id, name, Group.AgentId.Value, .. ids]);
        if (taken is not Answer<bool>.Granted { Value: false })
            return taken;
        var people = await db.Users.Where(row => row.Id == Group.AgentId.Value || ids.Contains(row.Id)).ToListAsync();
        people.RemoveAll(row => row.TenantId != tenant || row.Status is UserStatus.Erased or UserStatus.Left);
        if (people.Find(row => row.Id == Group.AgentId.Value)
            is not { Type: UserType.OriginatorAgent, Status: UserStatus.Active or UserStatus.Invited } agent)
            return UserAccounts.Dropped(db, new Refusal(Codes.NotFound, "No such agent."));
        if (people.FindAll(row => row.Type == UserType.Borrower) is var members && members.Count != ids.Count)
            return UserAccounts.Dropped(db, new Refusal(Codes.NotFound, "No such borrower."));
        var all = await db.Groups.Where(row => row.TenantId == tenant).ToListAsync();
        if (all.Exists(row => row.Id != id && Groups.IsSameName(row.Name, name)))
            return UserAccounts.Dropped(db,
                new Refusal(Codes.Duplicate, "Another group has this name.") { Field = "group.name" });
        var group = all.Find(row => row.Id == id)
            ?? db.Groups.Add(new() { TenantId = tenant, Id = id, Name = name }).Entity;
        (group.Name, group.AgentId) = (name, agent.Id);
        // A removal or an erasure at this moment conflicts with the changed rows of these people.
        agent.Version++;
        members.ForEach(member => Members.SetAgent(member, agent.Id));
        await ReplaceMembersAsync(db, group, ids);
        return true;
    }

    private static async Task ReplaceMembersAsync(AccountsDb db, GroupRow group, List<string> ids)
    {
        var known = await db.GroupMembers
            .Where(row => ids.Contains(row.UserId) || (row.TenantId == group.TenantId && row.GroupId == group.Id))
            .ToListAsync();
        db.GroupMembers.RemoveRange(known.Where(row => !ids.Contains(row.UserId)));
        foreach (var user in ids)
            if (known.Find(row => row.UserId == user) is { } row)
            {
                row.Pledge = row.GroupId == group.Id ? row.Pledge : null;
                row.HasDeclined &= row.GroupId == group.Id;
                row.GroupId = group.Id;
            }
            else
                db.GroupMembers.Add(new() { UserId = user, TenantId = group.TenantId, GroupId = group.Id });
    }
}

/// <summary>A group as it is to be.</summary>
/// <param name="Name">Name, 1 to 120 characters. No other group of the organization has it.</param>
/// <param name="AgentId">The agent who meets the group.</param>
/// <param name="MemberIds">All of its members, at most 100. One who is in another group leaves that one.</param>
/// <param name="Id">ID of the group; by default a new one.</param>
internal sealed record GroupFields(string Name, ActorId AgentId, ImmutableArray<ActorId> MemberIds, string? Id = null);
