using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Projects;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>What senior terms ask of admins: a breach, and a due day that is near or past.</summary>
internal static class DueTasks
{
    public static async Task<List<WorkItem>> FindAsync(Visit visit)
    {
        var T = visit.Words;
        var tasks = new List<WorkItem>();
        foreach (var (key, state, due) in await visit.AllAsync(new ListNextDues()))
        {
            var name = (await visit.AskAsync(new GetProject(key)))?.Offer.Name;
            if (state != HealthState.Good)
                Add(Health.Said(T, state), "capital", isWarning: true);
            if (due.On <= visit.Today.AddDays(Rooms.MarginDays))
                Add(T["{0} is due to senior investors on {1}", due.Unpaid, due.On], "investors", due.On <= visit.Today);

            void Add(string text, string tab, bool isWarning) => tasks.Add(
                new($"{name}: {text}", $"office/projects/{key}/{tab}")
                {
                    IsWarning = isWarning,
                    Kind = WorkKind.Capital,
                });
        }
        return tasks;
    }
}
