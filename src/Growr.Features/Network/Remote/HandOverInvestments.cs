using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Gives all investments of an account on other nodes to a fund of this node, for good. Their keys, contracts and
/// accounts for repayments stay as they are. An investor hands over their own. For a blocked account, an operator
/// proposes it, and an admin of the fund confirms it with the same arguments.
/// </summary>
/// <param name="OrganizationId">ID of the fund.</param>
/// <param name="Password">Your password.</param>
/// <param name="UserId">ID of the blocked account; by default your own.</param>
[Needs(Act.ChangeUsers), OnRepeat(Repeat.OwnAnswer)]
internal sealed record HandOverInvestments(TenantId OrganizationId, string Password, ActorId? UserId = null)
    : Command<HandOver>
{
    protected override async Task<HandOver> RunAsync(Call call)
    {
        var (account, role) = (UserId ?? call.User, call.Caller.Role);
        var isFund = role == Role.OriginatorAdmin && call.Caller.IsOfFund && call.Tenant == OrganizationId;
        if (!(isFund || role == Role.NodeOperator || (role == Role.Investor && account == call.User)))
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
        await call.RequireNoResetAsync();
        if (call.Node.FindOrganization(OrganizationId) is not { IsFund: true, Status: OrganizationStatus.Active })
            throw new RefusedError(Codes.NotFound, "No such organization.", "organizationId");
        (await call.Get<Logins>().ProveAsync(call.User, Password)).OrThrow();
        var row = await call.Get<AccountsStore>().DoAsync(async db =>
            await call.HasActedAsync(db) ? null : await KeepAsync(db, call, account.Value, isFund));
        return row is null ? await RepeatAsync(call) : await HandOver.OfAsync(call, row);
    }

    protected override async Task<HandOver> RepeatAsync(Call call)
    {
        var account = (UserId ?? call.User).Value;
        var row = await call.Get<AccountsStore>().DoAsync(db => db.HandOvers.FindAsync(account).AsTask());
        return row?.TenantId == OrganizationId.Value ? await HandOver.OfAsync(call, row) : await base.RepeatAsync(call);
    }

    private async Task<HandOverRow> KeepAsync(AccountsDb db, Call call, string account, bool isFund)
    {
        var (row, person) = (await db.HandOvers.FindAsync(account), await db.Users.FindAsync(account));
        if (isFund && row?.TenantId != OrganizationId.Value)
            throw RefusedError.NotFound("No operator has proposed this hand-over.");
        if (row is { IsDone: true })
            return row.TenantId == OrganizationId.Value ? row : throw new RefusedError(
                Codes.IllegalState, "These investments already belong to another fund.");
        if (call.Caller.Role != Role.Investor && person is not { Type: UserType.Investor, Status: UserStatus.Blocked })
            throw new RefusedError(
                Codes.IllegalState, "Others can hand over only the investments of an investor who is blocked.");
        row ??= db.HandOvers.Add(new() { HolderId = account, TenantId = "", By = "", At = call.Now }).Entity;
        if (!isFund)
            (row.TenantId, row.By) = (OrganizationId.Value, call.User.Value);
        (row.At, row.IsDone) = (call.Now, call.Caller.Role != Role.NodeOperator);
        return row;
    }
}

/// <summary>The investments of one account, on their way to a fund or in its hands.</summary>
/// <param name="UserId">ID of the account.</param>
/// <param name="Name">Name of the investor; empty after an erasure.</param>
/// <param name="OrganizationId">ID of the fund.</param>
/// <param name="At">When it was done, or else proposed.</param>
/// <param name="IsDone">False while an operator's proposal waits for an admin of the fund.</param>
internal sealed record HandOver(ActorId UserId, string Name, TenantId OrganizationId, DateTimeOffset At, bool IsDone)
{
    public static async Task<HandOver> OfAsync(Call call, HandOverRow row) => new(
        new(row.HolderId), (await call.Get<UserAccounts>().FindAsync(new ActorId(row.HolderId)))?.Name ?? "",
        new(row.TenantId), row.At, row.IsDone);

    public override string ToString() => $"hand-over of {UserId}";
}
