using Growr.Actors.Payments;
using Growr.Features.Core.Wording;
using Growr.Features.Sheets;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Collection sheets that need an admin or have not come, and the members to visit.</summary>
internal sealed class SheetRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindSheetsAsync, WorkKind.Groups))
        .Add(new InboxSource(FindVisitsAsync, WorkKind.Groups));

    private static async Task FindSheetsAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var sheets = await inbox.Visit.AskAsync(new ListSheets(ToCheck: true) { First = InboxItems.KindMax });
        foreach (var sheet in inbox.Some(sheets))
        {
            var (name, on, path) = (sheet.GroupName, sheet.On, $"office/sheets/{sheet.Id}");
            if (sheet.Status == SheetStatus.Open)
            {
                inbox.Add(T["The sheet of {0} for {1} has not come", name, on], path, inbox.DaysSince(on));
                continue;
            }
            if (sheet.CancelProposedBy is { } proposer)
            {
                await inbox.AddAsync(proposer,
                    T["Cancel the sheet of {0} for {1}", name, on], path,
                    new InboxDetails(T["The agent is then no longer charged with its cash."], sheet.Reason));
                continue;
            }
            var (title, what) = sheet switch
            {
                { Status: SheetStatus.Waiting } => (T["The sheet of {0} for {1} waits for approval", name, on],
                    string.Join(' ', sheet.Holds.Select(hold => SheetResult.Why(T, hold)))),
                _ when sheet.Conflicts.Any(one => !one.IsSettled) =>
                    (T["The sheet of {0} for {1} came twice, with other amounts", name, on],
                        T["Compare both with the paper, and correct what is wrong."]),
                _ => (T["A line on the sheet of {0} for {1} is not posted", name, on],
                    T.Say(sheet.Lines.First(line => line.Problem is not null).Problem!)),
            };
            var details = new InboxDetails(what, sheet.Lines.LastOrDefault(line => line.Reason is not null)?.Reason);
            if (sheet.EnteredBy is [var admin])
                await inbox.AddAsync(admin, title, path, details);
            else
                inbox.Found.Add(new(title, path, sheet.AgentId, true) { Details = () => Task.FromResult(details) });
        }
    }

    private static async Task FindVisitsAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        foreach (var visit in inbox.Some(
            await inbox.Visit.AskAsync(new ListMembersToVisit { First = InboxItems.KindMax })))
            inbox.Add(
                visit.IsShort
                    ? T["Visit {0}, whose line was short on {1}, and add a note", visit.Name, visit.On]
                    : T["Visit {0}, who was picked by chance, and add a note", visit.Name],
                $"office/people/{visit.MemberId}", inbox.DaysSince(visit.On));
    }
}
