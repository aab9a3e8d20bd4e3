using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Projects;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Office;

/// <summary>What senior terms ask of admins: a breach, and a due day that is near or past.</summary>
internal static class DueTasks
{
    public static async Task<List<(string Path, string Text)>> FindAsync(Visit visit)
    {
        var (T, tasks) = (visit.Words, new List<(string, string)>());
        foreach (var (key, state, due) in await visit.AllAsync(new ListNextDues()))
        {
            var name = (await visit.AskAsync(new GetProject(key)))?.Offer.Name;
            if (state != HealthState.Good)
                tasks.Add(($"office/projects/{key}/capital", $"{name}: {Health.Said(T, state)}"));
            if (due.On <= visit.Today.AddDays(Rooms.MarginDays))
                tasks.Add(($"office/projects/{key}/investors",
                    $"{name}: {T["{0} is due to senior investors on {1}", due.Unpaid, due.On]}"));
        }
        return tasks;
    }
}
