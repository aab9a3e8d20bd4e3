using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>Pledges for groups. A member gets their own, if they have one or are asked for one.</summary>
/// <param name="GroupId">For the office: the group whose members to list. Without it, admins get the pledges that wait
/// for `confirmPledge`.</param>
[Named("pledges"), Needs(Act.ReadLoans), Essential]
internal sealed record ListPledges(string? GroupId = null) : Query<IReadOnlyList<Pledge>>
{
    protected override async Task<IReadOnlyList<Pledge>> RunAsync(Call call)
    {
        var shown = new List<Pledge>();
        foreach (var member in await MembersAsync(call, call.Get<Pledges>()))
            if (member is not { Asked: null, Signed: null } && await Pledge.OfAsync(call, member) is var pledge
                && ((pledge.ToSign ?? pledge.Total) is not null || (GroupId is not null && pledge.HasDeclined)))
                shown.Add(pledge);
        return shown;
    }

    private async Task<List<Pledger>> MembersAsync(Call call, Pledges pledges)
    {
        if (GroupId is not null)
            return await call.Get<Groups>().OfAsync(call, Input.Id(GroupId, "groupId")) is []
                ? throw Groups.Unknown
                : await pledges.OfGroupAsync(call.Tenant, GroupId);
        call.Needs(Scope.Self, Scope.OwnOrganization);
        if (call.Scope == Scope.OwnOrganization)
            return (await pledges.SignedAsync(call.Tenant)).FindAll(member => member.Signed!.AwaitsConfirmation);
        return await pledges.OfAsync(call.Tenant, call.User) is { } own ? [own] : [];
    }
}

/// <summary>A member's permission that loans of the other members of the group take guarantees from them.</summary>
/// <param name="UserId">The member.</param>
/// <param name="Name">Name of the member.</param>
/// <param name="GroupId">ID of the group.</param>
/// <param name="GroupName">Name of the group.</param>
/// <param name="ToSign">The total that the member is asked to sign for; null if nothing waits.</param>
/// <param name="Total">The most that the member pays for all these loans; null without a valid pledge.</param>
/// <param name="Until">The last day on which a loan can take it, or could if it were signed today.</param>
/// <param name="AwaitsConfirmation">True if a signature by card waits for `confirmPledge`.</param>
/// <param name="Free">For the member: the part of the total that further loans can take. Otherwise null.</param>
internal sealed record Pledge(
    ActorId UserId, string Name, string GroupId, string GroupName, Money? ToSign, Money? Total, DateOnly Until,
    bool AwaitsConfirmation, Money? Free)
{
    /// <summary>True after `declinePledge`, until the office asks again.</summary>
    public bool HasDeclined { get; init; }

    public override string ToString() => $"pledge of {UserId}";

    internal static async Task<Pledge> OfAsync(Call call, ActorId member) =>
        await OfAsync(call, await call.Get<Pledges>().OfAsync(call.Tenant, member) ?? throw Groups.Unknown);

    internal static async Task<Pledge> OfAsync(Call call, Pledger member)
    {
        var today = await call.TodayAsync();
        var signed = member.ValidOn(today);
        var free = signed is null || member.UserId != call.User
            ? (Money?)null
            : await PledgeRoom.FreeOfAsync(
                call.Node, signed, await call.Get<Guarantors>().GivenAsync(call.Tenant, member.UserId));
        return new(member.UserId, (await call.Get<UserAccounts>().FindAsync(member.UserId))!.Name, member.GroupId,
            member.GroupName, member.ToSignOn(today), signed?.Total, signed?.Until() ?? SignedPledge.UntilFrom(today),
            signed?.AwaitsConfirmation == true, free)
        {
            HasDeclined = member.HasDeclined,
        };
    }
}
