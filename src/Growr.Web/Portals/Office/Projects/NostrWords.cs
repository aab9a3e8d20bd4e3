using Growr.Features.Core.Wording;
using Growr.Features.Nostr;

namespace Growr.Web.Portals.Office;

/// <summary>Tells admins why a profile or a post waits.</summary>
internal static class NostrWords
{
    public static string Of(Words T, NostrProblem problem) => problem switch
    {
        NostrProblem.NamesMember => T["A Nostr profile may name a member. Publish it again to see the words."],
        NostrProblem.RelayRefused => T["A Nostr server refuses what we publish. Tell the operator."],
        NostrProblem.RelayForgot => T["A Nostr server does not keep what we publish. Tell the operator."],
        _ => T["No Nostr server answers. We keep trying."],
    };

    public static async Task<IEnumerable<(string Path, string Text)>> TasksAsync(Visit visit) => visit.IsOnNostr
        ? (await visit.AllAsync(new ListNostrProblems()))
            .Select(one => ($"office/projects/{one.ProjectKey}/posts", Of(visit.Words, one.Problem))).Distinct()
        : [];
}
