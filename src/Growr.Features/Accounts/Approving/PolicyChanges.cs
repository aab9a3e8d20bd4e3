using Growr.Actors.Books;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts.Approving;

/// <summary>Stores changes of the approval policy, and tells admins and investors of those that weaken it.</summary>
internal sealed class PolicyChanges(GrowrNode node, AdminAccounts admins, Outbox outbox)
{
    /// <summary>A repeated command sends its letters again, in case the first attempt ended before them.</summary>
    public async Task<Organization> ChangeAsync(TenantId tenant, OrganizationChange change)
    {
        // The investors are read first, so that nothing is relaxed while they cannot be told.
        var books = node.BooksOf(tenant);
        await books.CaughtUpIfHereAsync();
        var investors = IntentRows.Investors(books.Read("funding")).ToList();
        var after = node.ChangeOrganization(tenant, change).OrThrow();
        var at = after.Done.First(done => done.Id == change.Command).At;
        var isNotice = (after.PolicyRequests ?? []).Any(request => request.NoticeEndsAt == at + PolicyRules.Notice);
        if (!isNotice && after.PolicyRelaxedAt != at)
            return after;
        var notice = isNotice ? Notice.ActingAlone : Notice.PolicyRelaxed;
        await outbox.TellAsync(notice, null, tenant, change.Command);
        foreach (var investor in investors)
            await outbox.TellAsync(notice, investor, tenant, change.Command);
        return after;
    }

    /// <summary>Whether the caller is an operator who may also be behind an admin's act.</summary>
    public async Task<bool> IsAloneAsync(Call call, TenantId tenant, FirstAct act) =>
        call.Caller.Role == Role.NodeOperator && await admins.IsOperatorsAsync(tenant, act.By, act.TimeOn(node));

    /// <summary>Begins the notice that a caller needs to confirm an admin alone.</summary>
    /// <returns>False if none is needed, or it is over.</returns>
    /// <exception cref="RefusedError">ILLEGAL_STATE while it runs.</exception>
    public async Task<bool> GiveNoticeAsync(Call call, User admin)
    {
        if (admin is not { Status: UserStatus.Active, SetUpBy: [_, ..] }
            || !await IsAloneAsync(call, admin.Tenant, FirstAct.At(admin.Id, call.Now)))
            return false;
        var request = new PolicyRequest(call.NewId("policy request"), call.User, null, admin.Id);
        if (node.FindOrganization(admin.Tenant)!.RequestAbout(admin.Id) is { } open
            && open.Id != request.Id && open.NoticeEndsAt <= call.Now)
            return false;
        await ChangeAsync(admin.Tenant, new OrganizationChange.AnnounceAdmin(request) { Command = call.Command });
        return true;
    }

    /// <summary>An admin who has left cannot be confirmed, so investors are no longer warned of it.</summary>
    public void EndNoticeAbout(User admin, CommandId command)
    {
        if (node.FindOrganization(admin.Tenant)?.RequestAbout(admin.Id) is { } request)
            node.ChangeOrganization(
                admin.Tenant, new OrganizationChange.RejectRequest(request.Id) { Command = command }).OrThrow();
    }

    /// <summary>Call it when an admin has registered or was confirmed. A second person ends SOLE.</summary>
    public async Task CountAsync(User admin, CommandId command)
    {
        if (admin.StaffSetUpBy is not [] || node.FindOrganization(admin.Tenant) is not { } organization)
            return;
        var count = new OrganizationChange.CountAdmin(admin.Id)
        {
            Command = new($"count:{command.Value}"),
            IsSecond = (organization.ApprovalPolicy == ApprovalPolicy.Sole || organization.MayChooseSole)
                && admin.Type == UserType.OriginatorAdmin && await admins.HasTwoPersonsAsync(admin.Tenant),
        };
        if (count.IsSecond || organization.RequestAbout(admin.Id) is not null)
            node.ChangeOrganization(admin.Tenant, count).OrThrow();
    }
}
