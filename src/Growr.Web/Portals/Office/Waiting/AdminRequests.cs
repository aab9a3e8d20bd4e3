using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Admins and voters who wait to be confirmed, and wishes to relax the approval policy.</summary>
internal sealed class AdminRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAdminsAsync, WorkKind.People))
        .Add(new InboxSource(FindVotersAsync, WorkKind.People))
        .Add(new InboxSource(FindPolicyAsync, WorkKind.Organization));

    private static async Task FindAdminsAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var why = T["Another admin has invited this admin or changed the account, and could sign in with it."];
        foreach (var admin in await visit.UnconfirmedAdminsAsync(visit.Caller.Tenant))
            inbox.Found.Add(new(T["Check who uses the admin account of {0}", admin.Name], $"office/people/{admin.Id}",
                admin.SetUpBy[0], inbox.IsApart(admin))
            {
                Details = () => Task.FromResult(
                    new InboxDetails($"{why} {T["A third admin or the operator of the node can confirm it."]}", null)),
            });
    }

    // Voters who are admins are listed as admins.
    private static async Task FindVotersAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        var T = visit.Words;
        if (!visit.Organization!.HasCommittee || visit.Caller.IsSuspended)
            return;
        var why = T["An admin has invited this voter or changed the account, and could sign in with it."];
        foreach (var voter in (await visit.AskAsync(new GetCreditCommittee()))?.Voters ?? [])
            if (await visit.AskAsync(new GetUser(voter.UserId))
                is { Type: UserType.Auditor, Status: UserStatus.Active, StaffSetUpBy: [var first, ..] } person)
                inbox.Found.Add(new(T["Check who uses the account of the voter {0}", person.Name],
                    "office/committee/voters", first, inbox.IsApart(person))
                {
                    Details = () => Task.FromResult(new InboxDetails(why, null)),
                });
    }

    private static async Task FindPolicyAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        if (visit.Organization!.MayChooseSole)
            inbox.Add(T["Choose your approval policy"], "office/settings/approvals");
        foreach (var request in visit.Organization.PolicyRequests)
        {
            await inbox.AddAsync(request.By, T["A change to approvals is requested"],
                "office/settings/approvals", new InboxDetails(request.Policy is null
                    ? T["The operator wants to confirm an admin alone."]
                    : T.Policy(ApprovalPolicy.Sole), null));
            if (request.Policy is null)
                inbox.Found[^1] = inbox.Found[^1] with { Asker = T["Node operator"] };
        }
    }
}
