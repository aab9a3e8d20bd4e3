using Growr.Features.Investing;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>New accounts for the repayments of investors.</summary>
internal sealed class AccountRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(new InboxSource(FindAsync, WorkKind.Capital));

    private static async Task FindAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var intent in inbox.Some(await visit.AskAsync(new ListNewAccounts { First = InboxItems.KindMax })))
        {
            var title = T["{0} asks for repayments to another account", intent.Investor];
            var path = $"office/projects/{intent.ProjectKey}/investors";
            var details = new InboxDetails(
                T["Check it with somebody you know there, by a phone number that you already had."], null)
            {
                Reset = intent.NewAccount!.Reset,
            };
            if (intent.NewAccount.CheckedBy is { } first)
                await inbox.AddAsync(first, title, path, details);
            else
                inbox.Found.Add(new(title, path, visit.Caller.User, IsForMe: true)
                {
                    Asker = intent.Investor,
                    Details = () => Task.FromResult(details),
                });
        }
    }
}
