using System.Globalization;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Accounts;

/// <summary>
/// Confirms that an admin's account belongs to the person it names, after another admin has invited, moved or reset it.
/// Speak to that person first: from then on the two can send payouts together. Operators can do this, and admins for
/// whom the account is a second person already. An operator who may be behind the account (see `declareOperator`) only
/// gives notice with the first call, and confirms with another after seven days. A second person turns SOLE to STRICT.
/// </summary>
/// <param name="UserId">ID of the account of an admin, an agent, or an auditor who votes on loans.</param>
/// <param name="ExpectedVersion">`version` of the account that you have checked; CONFLICT if it has changed. It
/// is required once the account has been reset.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ConfirmAdmin(ActorId UserId, int? ExpectedVersion = null) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var policies = call.Get<PolicyChanges>();
        var admin = await VoterForOperatorAsync(call)
            ?? await call.OtherAsync(
                UserId, "You cannot confirm your own account. Ask another admin or an operator.");
        if (admin is { Reset: not null, StaffSetUpBy.IsEmpty: false })
            Input.Required(ExpectedVersion?.ToString(CultureInfo.InvariantCulture), "expectedVersion");
        // A repeat finds the account confirmed, and its version raised.
        if (ExpectedVersion is { } read && read != admin.Version && !admin.StaffSetUpBy.IsEmpty)
            throw new RefusedError(Codes.Conflict,
                $"This profile has changed and is now at version {admin.Version}. Read it again.", "expectedVersion");
        if (await policies.GiveNoticeAsync(call, admin))
            return admin;
        admin = (await call.Get<AdminAccounts>().ConfirmAsync(UserId, call.AsAdmin(), call.Command)).OrThrow();
        await policies.CountAsync(admin, call.Command);
        return admin;
    }

    /// <summary>Operators otherwise handle only admins, and a small office has nobody else who could confirm.</summary>
    private async Task<User?> VoterForOperatorAsync(Call call) =>
        call.Scope == Scope.AdminsOfAnyOrganization
        && await call.Get<UserAccounts>().FindAsync(UserId) is { Type: UserType.Auditor } auditor
        && call.Node.FindOrganization(auditor.Tenant)?.Committee?.Has(UserId) == true
            ? auditor
            : null;

    protected override async Task<User> RepeatAsync(Call call) =>
        await call.Get<UserAccounts>().FindAsync(UserId) ?? throw MemberAccess.NoSuchUser;
}
