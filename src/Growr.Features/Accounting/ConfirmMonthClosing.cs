using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting;

/// <summary>
/// Closes a month that another admin has proposed, for good. The two accounts must be those of two persons: see
/// `confirmAdmin`.
/// </summary>
/// <param name="Id">ID of the proposal.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.OwnAnswer)]
internal sealed record ConfirmMonthClosing(string Id) : ApprovingCommand<MonthClosing>
{
    protected override async Task<MonthClosing> RunAsync(Call call)
    {
        var proposal = (await call.Get<Months>().AllAsync(call.OwnTenant)).Find(one => one.Id == Id) ?? throw Gone();
        var closed = proposal.ClosedBy is null ? await CloseAsync(call, proposal) : proposal;
        await call.Get<MonthHashes>().RecordAsync(call.Tenant);
        return closed;
    }

    // A closed month stays closed.
    protected override Task<MonthClosing> RepeatAsync(Call call) => RunAsync(call);

    private async Task<MonthClosing> CloseAsync(Call call, MonthClosing proposal)
    {
        await call.Get<Approvals>().RequireAsync(
            call, ApprovalRule.ClosingMonth, FirstAct.At(proposal.ProposedBy, proposal.ProposedAt));
        var now = DateTimeOffset.FromUnixTimeMilliseconds(call.Now.ToUnixTimeMilliseconds());
        return await call.Get<AccountsStore>().DoAsync(async db =>
        {
            var row = await Months.Of(db, call.Tenant).FirstOrDefaultAsync(one => one.Id == Id) ?? throw Gone();
            if (row.ClosedBy is null)
                (row.ClosedBy, row.ClosedAt) = (call.User.Value, now);
            return MonthClosing.Of(row);
        });
    }

    public static RefusedError Gone() =>
        RefusedError.NotFound("This proposal does not wait any more. Look at the month again.");
}
