using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Notifications;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>
/// Asks each member of a group to pledge for the loans of the others. A pledge keeps its total until its member signs
/// again. Those who have declined are asked again. Only loans whose project asks for guarantors take pledges.
/// </summary>
/// <param name="GroupId">ID of the group.</param>
/// <param name="Total">The most that a member pays for all these loans. Without it, no new loan takes pledges.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record AskForPledges(string GroupId, Money? Total = null) : Command<GroupView>
{
    protected override async Task<GroupView> RunAsync(Call call)
    {
        var groups = call.Get<Groups>();
        if (await groups.OfAsync(call, Input.Id(GroupId, "groupId")) is [])
            throw Groups.Unknown;
        var currency = call.Organization.Currency;
        if (Total is { } total && (!total.IsPositive || total.Currency != currency))
            throw RefusedError.Invalid("total", $"Give an amount above zero in {currency}.");
        (await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var taken = await call.Get<DoneCommands>().TakeAsync(db, call, GroupId, Pledges.Write(Total));
            if (taken is Answer<bool>.Granted { Value: false })
                await AskAsync(db, call.Tenant.Value);
            return taken;
        })).OrThrow();
        await TellAsync(call);
        return (await groups.OfAsync(call, GroupId))[0];
    }

    private async Task AskAsync(AccountsDb db, string tenant)
    {
        (await db.Groups.FindAsync(tenant, GroupId))!.PledgeTotal = Pledges.Write(Total);
        var members = db.GroupMembers.Where(row => row.TenantId == tenant && row.GroupId == GroupId);
        foreach (var row in await members.ToListAsync())
            row.HasDeclined = false;
    }

    private async Task TellAsync(Call call)
    {
        var today = await call.TodayAsync();
        foreach (var member in await call.Get<Pledges>().OfGroupAsync(call.Tenant, GroupId))
            if (member.ToSignOn(today) is { } total
                && await call.Get<UserAccounts>().FindAsync(member.UserId) is { Status: UserStatus.Active } to)
                await call.Get<TextQueue>()
                    .AddAsync(to, $"pledge-asked:{call.Command}", MessageKind.News, new PledgeRequestText(total));
    }
}
