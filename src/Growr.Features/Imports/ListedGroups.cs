using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.Sheets;

namespace Growr.Features.Imports;

/// <summary>Gives the members of a list their places in groups, row by row, for its preview and its import alike.
/// </summary>
internal sealed class ListedGroups(List<GroupView> here)
{
    private readonly Dictionary<ActorId, GroupView> _ofMembers =
        here.SelectMany(group => group.MemberIds, KeyValuePair.Create).ToDictionary(one => one.Value, one => one.Key);

    private readonly ILookup<string, GroupView> _byName = here.ToLookup(group => Groups.NameKey(group.Name));
    private readonly Dictionary<string, int> _joining = [];

    /// <param name="row">One that is taken.</param>
    /// <param name="member">Null for a new member of a dry run.</param>
    public GroupPlace PlaceOf(ListRow row, User? member)
    {
        if (MemberList.Given(row, "group") is not { } cell)
            return new();
        if (cell.Length > Groups.NameLengthMax)
            return new() { Warning = TooLong };
        var name = TypedText.OneLine(TypedText.Visible(cell));
        if (member is not null && _ofMembers.TryGetValue(member.Id, out var own))
            return Groups.IsSameName(own.Name, name) ? new(name) : new() { Warning = Stays(member, own, name) };
        var key = Groups.NameKey(name);
        var group = _byName[key].FirstOrDefault();
        if ((group?.MemberIds.Length ?? 0) + _joining.GetValueOrDefault(key) >= Groups.MembersMax)
            return new() { Warning = Full(name) };
        _joining[key] = _joining.GetValueOrDefault(key) + 1;
        var changesAgent = member?.AgentId is { } agent && group?.AgentId is { } its && agent != its;
        return new(name, IsNew: true)
        {
            Warning = changesAgent ? $"{member!.Name} gets the agent of the group {TypedText.Quoted(name)}." : null,
        };
    }

    public static string Full(string group) =>
        $"The group {TypedText.Quoted(group)} is full with {Groups.MembersMax} members, so this member is not added to "
        + $"it. Give the others a second group.";

    private static string TooLong =>
        $"A group's name has at most {Groups.NameLengthMax} characters, so it is left out.";

    private static string Stays(User member, GroupView own, string listed) =>
        $"{member.Name} stays in the group {TypedText.Quoted(own.Name)}, and does not join {TypedText.Quoted(listed)}. "
        + $"Move them on the group's page.";
}

/// <summary>What becomes of the group that a row names.</summary>
/// <param name="Group">Its name; null unless the member is in it afterwards.</param>
/// <param name="IsNew">Whether the member joins it now.</param>
internal sealed record GroupPlace(string? Group = null, bool IsNew = false)
{
    public string? Warning { get; init; }
}
