using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// The text messages that went to a borrower in the last 90 days, newest first and without their texts: for admins, and
/// for the agent who visits the borrower. Codes that the borrower asked for themselves are not listed.
/// </summary>
/// <param name="UserId">ID of the borrower's account.</param>
[Named("messages"), Needs(Act.ReadUsers)]
internal sealed record ListMessages(ActorId UserId) : ListQuery<Page<SentMessage>>
{
    protected override async Task<Page<SentMessage>> RunAsync(Call call)
    {
        call.Needs(Scope.UsersOfOwnOrganization, Scope.AssignedBorrowers);
        if (await call.Get<UserAccounts>().FindAsync(UserId) is not { Type: UserType.Borrower } person
            || !call.MayRead(person))
            throw RefusedError.NotFound("No such borrower.");
        var rows = await call.Get<AccountsStore>().DoAsync(db =>
            db.SentMessages.AsNoTracking().Where(row => row.UserId == UserId.Value).ToListAsync());
        return this.PageOf(
            rows, "message/",
            row => $"{long.MaxValue - row.At.UtcTicks:D20}/"
                + call.Get<AccountKeys>().Lookup("sent message", row.Id)[..16],
            row => new SentMessage(row.Kind, row.At, row.IsTaken, row.Parts ?? 1));
    }
}

/// <summary>A text message to a borrower.</summary>
/// <param name="Kind">What it was for.</param>
/// <param name="At">When it was tried last.</param>
/// <param name="IsTaken">Whether the gateway has taken it. Whether it reached the phone is not known.</param>
/// <param name="Parts">In how many parts it is sent, each of which is paid for.</param>
internal sealed record SentMessage(MessageKind Kind, DateTimeOffset At, bool IsTaken, int Parts);
