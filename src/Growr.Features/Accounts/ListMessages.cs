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
            db.SentMessages.AsNoTracking().Where(row => row.UserId == UserId.Value)
                .LeftJoin(db.DeliveryReports, row => row.ReportId, report => report.Id,
                    (row, report) => new { Sent = row, Report = report })
                .ToListAsync());
        return this.PageOf(
            rows, "message/",
            row => $"{long.MaxValue - row.Sent.At.UtcTicks:D20}/"
                + call.Get<AccountKeys>().Lookup("sent message", row.Sent.Id)[..16],
            row => new SentMessage(row.Sent.Kind, row.Sent.At, row.Sent.IsTaken, row.Sent.Parts ?? 1,
                row.Report is null ? null : row.Report.Problem is null,
                row.Sent.IsTaken ? row.Report?.Problem : row.Sent.Problem));
    }
}

/// <summary>A text message to a borrower.</summary>
/// <param name="Kind">What it was for.</param>
/// <param name="At">When it was tried last.</param>
/// <param name="IsTaken">Whether the gateway has taken it.</param>
/// <param name="Parts">In how many parts it is sent, each of which is paid for.</param>
/// <param name="IsDelivered">Whether it has reached the phone; null without a delivery report.</param>
/// <param name="Problem">Why it was not taken or not delivered, where that is known.</param>
public sealed record SentMessage(
    MessageKind Kind, DateTimeOffset At, bool IsTaken, int Parts, bool? IsDelivered, MessageProblem? Problem);
