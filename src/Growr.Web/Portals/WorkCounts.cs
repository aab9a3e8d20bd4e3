using System.Collections.Concurrent;
using Growr.Web.Portals.Office;
using Growr.Web.Portals.Operating;

namespace Growr.Web.Portals;

/// <summary>
/// The lengths of each person's lists of work, for the menu. A list takes dozens of queries, so its length is kept for
/// a minute, or until that person has sent a form. A page that shows the list notes its length again.
/// </summary>
internal sealed class WorkCounts
{
    private readonly ConcurrentDictionary<(ActorId Person, string Path), (int Count, DateTimeOffset At)> _known = [];

    /// <returns>0 for a place of the menu that has no such list.</returns>
    public async Task<int> OfAsync(Visit visit, string path)
    {
        if (path is not (InboxItems.Path or NodeWork.Path))
            return 0;
        var isKnown = _known.TryGetValue((visit.Caller.User, path), out var known);
        if ((isKnown && visit.Now < known.At + Lifetime) || visit.Refused is not null)
            return known.Count;
        // Noted first, so that a list which cannot be read delays one page a minute and not each.
        Note(visit, path, known.Count);
        try
        {
            return path == InboxItems.Path
                ? (await InboxItems.FindAsync(visit)).Mine.Count
                : (await NodeWork.FindAsync((await visit.AsOperatorAsync())!)).Items.Count;
        }
        catch (Exception fault) when (visit.RefusalOf(fault) is not null)
        {
            // The list's own page reports the fault. Other pages must go on working.
            return known.Count;
        }
    }

    public void Note(Visit visit, string path, int count) => _known[(visit.Caller.User, path)] = (count, visit.Now);

    public void Forget(ActorId person)
    {
        _known.TryRemove((person, InboxItems.Path), out _);
        _known.TryRemove((person, NodeWork.Path), out _);
    }

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);
}
