using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Registers;

namespace Growr.Web.Portals.Office;

/// <summary>The agents of an organization, by name. An agent gets none, and may not list colleagues.</summary>
/// <param name="All">Those who can have borrowers, also blocked ones.</param>
/// <param name="Working">Those who can be given more, also before they have registered.</param>
public sealed record AgentChoices(
    IReadOnlyList<(string Id, string Name)> All, IReadOnlyList<(string Id, string Name)> Working)
{
    public string? NameOf(ActorId? agent) => All.FirstOrDefault(one => one.Id == agent?.Value).Name;

    internal static async Task<AgentChoices> OfAsync(Visit visit)
    {
        var list = new ListMembers(Type: UserType.OriginatorAgent) { First = Paging.SizeMax };
        var agents = visit.May(Act.AssignBorrowers)
            ? await Lists.AllAsync<User>(async after => await visit.AskAsync(list with { After = after }))
            : [];
        return new(
            With(UserStatus.Active, UserStatus.Invited, UserStatus.Blocked),
            With(UserStatus.Active, UserStatus.Invited));

        List<(string, string)> With(params UserStatus[] statuses) =>
        [
            .. agents.Where(one => statuses.Contains(one.Status))
                .OrderBy(one => one.Name, StringComparer.OrdinalIgnoreCase).Select(agent => OptionOf(agent, agents)),
        ];
    }

    /// <summary>Agents who share a name are told apart by their phone numbers.</summary>
    internal static (string Id, string Name) OptionOf(User agent, IEnumerable<User> all) => (agent.Id.Value,
        all.Any(other => other.Id != agent.Id && other.Name == agent.Name)
            ? $"{agent.Name}, {agent.SignsInWith}"
            : agent.Name);

    internal static ActorId? In(SentForm form, string field) =>
        form.Optional(field) is null ? null : new(form.Id(field));
}
