using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Ends what an admin has set up, in the unit of work that removes or blocks the admin.</summary>
internal static class Departure
{
    /// <param name="db">The unit of work.</param>
    /// <param name="users">Strips the accounts of those who were invited.</param>
    /// <param name="row">Before its status changes. Only active admins and operators leave anything.</param>
    public static async Task EndAsync(AccountsDb db, UserAccounts users, UserRow row)
    {
        if (row is { Type: UserType.OriginatorAdmin or UserType.NodeOperator, Status: UserStatus.Active })
            await EndCodesAsync(db, row);
        if (row is not { Type: UserType.OriginatorAdmin, Status: UserStatus.Active })
            return;
        // Not only the code: the admin chose the address, to which anybody can have a new one sent.
        foreach (var invited in await db.Users.Where(one => one.TenantId == row.TenantId
            && one.Status == UserStatus.Invited && one.Type != UserType.Borrower).ToListAsync())
            if (invited.SetUpBy is null || AdminAccounts.SetUpBy(invited).Contains(new(row.Id)))
                await users.LeaveAsync(db, invited);
        foreach (var end in users.DepartureSteps)
            await end(db, row);
    }

    // A code for a new secret does not name its maker, so all end that this person may have been shown.
    private static async Task EndCodesAsync(AccountsDb db, UserRow leaver)
    {
        var isOperator = leaver.Type == UserType.NodeOperator || leaver.HasOperatorRights;
        var withCodes = db.Users.Where(user => user.Status == UserStatus.Active && user.InvitationHash != null)
            .Where(user => user.TenantId == leaver.TenantId || (isOperator && user.Type == UserType.OriginatorAdmin));
        foreach (var user in await withCodes.ToListAsync())
            user.EndCode();
    }
}
