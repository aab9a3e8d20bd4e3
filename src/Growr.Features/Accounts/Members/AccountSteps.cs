using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>What features do to their own rows when an account changes, in the same unit of work.</summary>
internal static class AccountSteps
{
    /// <summary>Ends what an admin has set up, when that admin is removed or blocked.</summary>
    public static NodeBuilder OnDeparture(this NodeBuilder node, DepartureStep end) => node.Add(end);

    /// <summary>Deletes the rows of a user who is removed or erased.</summary>
    public static NodeBuilder DeletedWithAccount<TRow>(
        this NodeBuilder node, Func<AccountsDb, string, IQueryable<TRow>> rowsOfUser) where TRow : class =>
        node.Add(new ClosingStep(async (db, user) => db.RemoveRange(await rowsOfUser(db, user).ToListAsync())));

    /// <summary>Encrypts the rows of some users again, before the old data key is destroyed.</summary>
    public static NodeBuilder OnNewDataKey(this NodeBuilder node, DataKeyStep encrypt) => node.Add(encrypt);
}

internal delegate Task DepartureStep(AccountsDb db, UserRow admin);

internal delegate Task ClosingStep(AccountsDb db, string userId);

internal delegate Task DataKeyStep(AccountsDb db, AccountKeys keys, List<string> userIds);
