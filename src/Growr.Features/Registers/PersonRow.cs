using Growr.Actors.Tenancy;

namespace Growr.Features.Registers;

/// <summary>A person in the index. Name, contact and member number are in the encrypted box.</summary>
internal sealed record PersonRow(
    string Id, UserType Type, UserStatus Status, ActorId? Agent, long CameAt, long Rank, byte[] Box, int Branch)
    : IListRow
{
    public static ListTable<PersonRow> Table { get; } = new(
        "checkpoint_people",
        [
            new("type", row => (long)row.Type), new("status", row => (long)row.Status),
            new("agent", row => row.Agent?.Value), new("came_at", row => Place.Of(row.CameAt)),
            new("name_rank", row => row.Rank), new("box", row => row.Box), new("branch", row => (long)row.Branch),
            new("handle", row => $"{PeopleKeys.HandleOf(row.Id)}"),
        ],
        (id, row) => new(
            id, (UserType)row.Number(), (UserStatus)row.Number(), row.Person(), Place.NumberAt(row.Text()),
            row.Number(), row.Bytes(), (int)row.Number()),
        [
            new("handle"), new("came_at", "id"), new("name_rank", "id"), new("type", "status"), new("status"),
            new("agent", "name_rank", "id") { Without = "''" },
        ]);

    public bool IsGone => Status is UserStatus.Erased or UserStatus.Left;

    public IEnumerable<Share> Shares() =>
        new Share(new(SumKind.All, (int)Status, $"{Type}", "", Branch)).AlsoFor(Agent?.Value);

    public static int Count(
        ListReader lists, UserType? type, UserStatus? status, ActorId? agent, int? branch = null) => lists
        .Sums(Table, new(SumKind.All, agent?.Value, type?.ToString(), (long?)status, (long?)status))
        .Where(sum => sum.Key.Traits == (branch ?? sum.Key.Traits)).Sum(sum => sum.Count);
}
