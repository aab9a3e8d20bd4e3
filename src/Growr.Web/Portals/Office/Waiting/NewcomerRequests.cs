using Growr.Features.Newcomers;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>People who have asked on a public page to join or to invest.</summary>
internal sealed class NewcomerRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.People));

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var advice = T["Anybody can send such a request. Contact the person before you decide."];
        foreach (var request in inbox.Some(await visit.AskAsync(new ListJoinRequests { First = InboxItems.KindMax })))
        {
            var title = request.Phone is null
                ? T["{0} asks to become an investor", request.Name]
                : T["{0} asks to join", request.Name];
            inbox.Found.Add(new(title, "office/newcomers", visit.Caller.User, IsForMe: true)
            {
                Asker = request.Name,
                AgeDays = inbox.DaysSince(request.AskedAt),
                Details = () => Task.FromResult(new InboxDetails(advice, null)),
            });
        }
    }
}
