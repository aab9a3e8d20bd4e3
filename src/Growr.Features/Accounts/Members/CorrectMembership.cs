using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Sets a borrower's member number and the day on which they joined. Credentials that were issued stay as they are.
/// Only admins can do this. What you leave out stays as it is.
/// </summary>
/// <param name="UserId">ID of the borrower's account.</param>
/// <param name="Number">Up to 40 characters; null for none.</param>
/// <param name="Since">When the person became a member; null if that is not known.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record CorrectMembership(ActorId UserId, string? Number = null, DateOnly? Since = null) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var hash = call.Get<MemberImports>().NumberHash(call.Tenant, Number);
        if (Number is not null && (hash is null || Number.Length > NumberLengthMax || Number.Any(TypedText.IsControl)))
            throw RefusedError.Invalid(
                "number", $"A member number has at most {NumberLengthMax} characters, such as M-0012.");
        if (await call.TodayAsync() is var today && Since > today)
            throw RefusedError.Invalid("since", ValueDate.ToCome(Since.Value, today).ToPhrase());
        return (await call.Get<AccountsStore>().DoAsync(db => CorrectAsync(call, db, hash))).OrThrow();
    }

    private async Task<Answer<User>> CorrectAsync(Call call, AccountsDb db, string? hash)
    {
        if (await db.Users.FindAsync(UserId.Value) is not
            { Type: UserType.Borrower, Status: not (UserStatus.Erased or UserStatus.Left) } row
            || row.TenantId != call.Tenant.Value)
            return new Refusal(Codes.NotFound, "No such borrower.");
        var users = call.Get<UserAccounts>();
        var taken = await call.Get<DoneCommands>().TakeAsync(db, call, "member", row.Id, Number, $"{Since:O}");
        if (taken is Answer<bool>.Refused reused)
            return reused.Refusal;
        if (taken is Answer<bool>.Granted { Value: true })
            return users.Shown(row);
        if (hash is not null && await db.Users.AnyAsync(one => one.MemberNumberHash == hash && one.Id != row.Id))
            return UserAccounts.Dropped(
                db, new Refusal(Codes.Duplicate, "Another member has this number.") { Field = "number" });
        var present = users.MembershipOf(row);
        var membership = new Membership(Number?.Trim(), Since, present?.Email).Keeping(present, GivenFields);
        row.Membership = call.Get<AccountKeys>().Seal(row, "membership", JsonSerializer.Serialize(membership));
        row.MemberNumberHash = IsOmitted("number") ? row.MemberNumberHash : hash;
        row.Version++;
        return users.Shown(row);
    }

    private const int NumberLengthMax = 40;
}
