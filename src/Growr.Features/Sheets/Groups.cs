using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>Borrowers who meet one agent together. A group owes nothing.</summary>
/// <param name="Id">ID of the group.</param>
/// <param name="Name">Name of the group.</param>
/// <param name="AgentId">The agent who meets it; null until an admin names one.</param>
/// <param name="MemberIds">Its members. One who was assigned to another agent since is left off its sheets.</param>
internal sealed record GroupView(string Id, string Name, ActorId? AgentId, ImmutableArray<ActorId> MemberIds)
{
    /// <summary>What each member is asked to pledge for the loans of the others; null if the group has no pledges.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Money? PledgeTotal { get; init; }
}

/// <summary>Reads the groups of an organization, and adds the members of an import to them.</summary>
internal sealed class Groups(AccountsStore store)
{
    public const int MembersMax = 100, NameLengthMax = 120;

    /// <summary>Changes of one organization's groups take turns, so that none grows beyond its limit.</summary>
    public KeyedLock Turns { get; } = new();

    public static RefusedError Unknown => RefusedError.NotFound("No such group.");

    /// <summary>The groups that the caller's right reaches; with an ID, at most that one.</summary>
    public Task<List<GroupView>> OfAsync(Call call, string? id = null) =>
        ReadAsync(call.OwnTenant, id, call.OwnAgent());

    public async Task<List<GroupView>> ReadAsync(TenantId tenant, string? id, ActorId? agent) =>
        await WithMembersAsync(tenant, await RowsAsync(tenant, id, agent));

    public Task<List<GroupRow>> RowsAsync(TenantId tenant, string? id, ActorId? agent) => store.DoAsync(db =>
    {
        var person = agent?.Value;
        return db.Groups.AsNoTracking().Where(row => row.TenantId == tenant.Value
            && (id == null || row.Id == id) && (person == null || row.AgentId == person)).ToListAsync();
    });

    public Task<List<GroupView>> WithMembersAsync(TenantId tenant, List<GroupRow> groups) => store.DoAsync(async db =>
    {
        var ids = groups.ConvertAll(row => row.Id);
        var members = (await db.GroupMembers.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && EF.Parameter(ids).Contains(row.GroupId))
            .OrderBy(row => row.UserId).ToListAsync()).ToLookup(row => row.GroupId, row => new ActorId(row.UserId));
        return groups.ConvertAll(row =>
            new GroupView(row.Id, row.Name, row.AgentId is null ? null : new(row.AgentId), [.. members[row.Id]])
            {
                PledgeTotal = Pledges.Read<Money?>(row.PledgeTotal),
            });
    });

    public Task<string> NameAsync(TenantId tenant, string id) =>
        store.DoAsync(async db => (await db.Groups.FindAsync(tenant.Value, id))?.Name ?? "");

    /// <summary>Adds borrowers without a group to the one with a name, which is made if needed.</summary>
    /// <returns>Those of them who are in it afterwards. A full group takes no more.</returns>
    public Task<List<ActorId>> JoinAsync(TenantId tenant, string name, List<ActorId> borrowers) =>
        Turns.RunAsync([tenant.Value], () => store.DoAsync(async db =>
        {
            var group = (await db.Groups.Where(row => row.TenantId == tenant.Value).ToListAsync())
                .Find(row => IsSameName(row.Name, name));
            var id = group?.Id ?? Ids.NewRandom();
            var members = await db.GroupMembers.Where(row => row.TenantId == tenant.Value && row.GroupId == id)
                .Select(row => new ActorId(row.UserId)).ToListAsync();
            foreach (var borrower in borrowers.TakeWhile(_ => members.Count < MembersMax))
                if (await db.GroupMembers.FindAsync(borrower.Value) is null)
                {
                    group ??= db.Groups.Add(new() { TenantId = tenant.Value, Id = id, Name = name }).Entity;
                    db.GroupMembers.Add(new() { UserId = borrower.Value, TenantId = tenant.Value, GroupId = id });
                    var user = (await db.Users.FindAsync(borrower.Value))!;
                    var isHere = await db.Users.AnyAsync(row => row.Id == group.AgentId
                        && (row.Status == UserStatus.Active || row.Status == UserStatus.Invited));
                    Members.SetAgent(user, isHere ? group.AgentId : user.AgentId);
                    members.Add(borrower);
                }
            return borrowers.FindAll(members.Contains);
        }));

    public static bool IsSameName(string one, string other) => NameKey(one) == NameKey(other);

    public static string NameKey(string name) => string.Join(' ', MemberImports.Words(name));
}

internal sealed class GroupRow
{
    public required string TenantId { get; init; }
    public required string Id { get; init; }
    public required string Name { get; set; }
    public string? AgentId { get; set; }

    /// <summary><see cref="Money"/> as JSON.</summary>
    public string? PledgeTotal { get; set; }
}

internal sealed class GroupMemberRow
{
    public required string UserId { get; init; }
    public required string TenantId { get; init; }
    public required string GroupId { get; set; }

    /// <summary>A <see cref="SignedPledge"/> as JSON. It ends with the membership.</summary>
    public string? Pledge { get; set; }

    /// <summary>True if she has declined the group's present request to pledge.</summary>
    public bool HasDeclined { get; set; }
}
