using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>What features do to their own rows when an account changes, in the same unit of work.</summary>
internal static class AccountSteps
{
    /// <summary>Ends what an admin has set up, when that admin is removed or blocked.</summary>
    public static NodeBuilder OnDeparture(this NodeBuilder node, DepartureStep end) => node.Add(end);

    /// <summary>Ends other ways into an account when it gets a new password. It can refuse the password.</summary>
    public static NodeBuilder OnNewPassword(this NodeBuilder node, PasswordStep end) => node.Add(end);

    /// <summary>Deletes the rows of a user who is removed or erased.</summary>
    public static NodeBuilder DeletedWithAccount<TRow>(
        this NodeBuilder node, Func<AccountsDb, string, IQueryable<TRow>> rowsOfUser) where TRow : class =>
        node.Add(new ClosingStep(async (db, user) => db.RemoveRange(await rowsOfUser(db, user).ToListAsync())));

    /// <summary>Encrypts the rows of some users again, before the old data key is destroyed.</summary>
    public static NodeBuilder OnNewDataKey(this NodeBuilder node, DataKeyStep encrypt) => node.Add(encrypt);

    /// <summary>The same for an organization's rows that belong to no user.</summary>
    public static NodeBuilder OnNewOrganizationKey(this NodeBuilder node, OrganizationKeyStep encrypt) =>
        node.Add(encrypt);

    /// <summary>Has the daily <c>Retention</c> delete the rows that have reached an age.</summary>
    public static NodeBuilder DeletedAfter<TRow>(
        this NodeBuilder node, TimeSpan age, Func<AccountsDb, DateTimeOffset, IQueryable<TRow>> rowsBefore) =>
        node.Add(new RetentionStep((db, now) => rowsBefore(db, now - age).ExecuteDeleteAsync()));
}

internal delegate Task OrganizationKeyStep(AccountsDb db, AccountKeys keys, TenantId tenant);

internal delegate Task RetentionStep(AccountsDb db, DateTimeOffset now);

internal delegate Task DepartureStep(AccountsDb db, UserRow admin);

internal delegate Task PasswordStep(AccountsDb db, UserRow user, IReadOnlyList<ActorId>? keptKeys, DateTimeOffset now);

internal delegate Task ClosingStep(AccountsDb db, string userId);

internal delegate Task DataKeyStep(AccountsDb db, AccountKeys keys, List<string> userIds);
