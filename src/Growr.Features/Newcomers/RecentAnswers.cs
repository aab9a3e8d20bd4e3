using System.Collections.Concurrent;
using Growr.Actors.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>
/// What guests are told about all lenders together. A node with many organizations works each answer out at most once
/// in five seconds, unless an organization itself has changed. Safe for many threads.
/// </summary>
/// <remarks>
/// Among a thousand busy lenders some book has always changed, so waiting for a change would save nothing.
/// </remarks>
internal sealed class RecentAnswers(GrowrNode node)
{
    public static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, Recent> _answers = [];

    /// <param name="question">One of a few fixed names, never a guest's own text.</param>
    /// <param name="answer">Must not depend on who asks. Nobody may change its result.</param>
    public async Task<T> GetAsync<T>(string question, Func<Task<T>> answer)
    {
        var organizations = node.Organizations;
        if (organizations.Count <= node.Settings.OpenedAtStartMax) return await answer();
        var now = node.Now;
        if (_answers.TryGetValue(question, out var recent) && ReferenceEquals(recent.Organizations, organizations)
            && recent.At <= now && now < recent.At + AgeMax)
            return (T)recent.Answer!;
        var made = await answer();
        _answers[question] = new(organizations, now, made);
        return made;
    }

    private sealed record Recent(IReadOnlyList<Organization> Organizations, DateTimeOffset At, object? Answer);
}
