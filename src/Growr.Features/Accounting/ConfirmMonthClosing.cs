using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting;

/// <summary>
/// Closes a month that another admin has proposed, for good. The two accounts must be those of two persons: see
/// `confirmAdmin`.
/// </summary>
/// <param name="Id">ID of the proposal.</param>
[Needs(Act.MoveLoans)]
internal sealed record ConfirmMonthClosing(string Id) : Command<MonthClosing>
{
    protected override async Task<MonthClosing> RunAsync(Call call)
    {
        var proposal = (await call.Get<Months>().AllAsync(call.OwnTenant)).Find(one => one.Id == Id) ?? throw Gone();
        if (proposal.ClosedBy is not null)
            return proposal;
        if (proposal.ProposedBy == call.User)
            throw new RefusedError(Codes.Forbidden, "You proposed to close this month. Another admin must confirm it.");
        if (!await call.Get<AdminAccounts>().AreApartAsync(proposal.ProposedBy, call.User))
            throw new RefusedError(Codes.Forbidden, "One person may be behind your account and the one that proposed "
                + "this. Ask a third admin or an operator to confirm the account that was invited or changed.");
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
