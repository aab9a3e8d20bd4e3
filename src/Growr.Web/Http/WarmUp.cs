using Akka.Actor;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Web.Http;

/// <summary>
/// What a single node sets up at its first use, a member does before it is ready. Its first use is a take-over, and the
/// organizations would wait seconds for it.
/// </summary>
internal static class WarmUp
{
    public static Task RunAsync(ActorSystem system, AccountsStore accounts) =>
        Task.WhenAll(
            JournalWriter.StartAsync(system),
            Task.Run(WireSerializer.In(system).Types.Prepare),
            Task.Run(() => accounts.DoAsync(RehearseAsync))
        );

    /// <summary>EF Core compiles code for each kind of row at its first use. Nothing here is committed.</summary>
    private static async Task<bool> RehearseAsync(AccountsDb db)
    {
        var tenant = Ids.NewRandom();
        await using var transaction = await db.Database.BeginTransactionAsync();
        foreach (var type in (Type[])[typeof(UserRow), typeof(SessionRow), typeof(RefreshRow), typeof(AuditRow)])
            db.Add(Blank(type, tenant));
        await db.SaveChangesAsync();
        db.ChangeTracker.Clear();
        await db.Users.FindAsync(tenant);
        (await db.Sessions.FindAsync(tenant))!.Version++;
        (await db.RefreshTokens.FindAsync(tenant))!.IsUsed = true;
        await db.SaveChangesAsync();
        await db.Audit.AsNoTracking().Where(row => row.TenantId == tenant)
            .OrderByDescending(row => row.Seq).FirstOrDefaultAsync();
        await transaction.RollbackAsync();
        return true;
    }

    /// <summary>A row with the same ID in every text, so that rows refer to each other.</summary>
    private static object Blank(Type type, string id)
    {
        var row = Activator.CreateInstance(type)!;
        foreach (var property in type.GetProperties().Where(property => property.CanWrite))
            if (property.PropertyType == typeof(string))
                property.SetValue(row, id);
            else if (property.PropertyType == typeof(byte[]))
                property.SetValue(row, Array.Empty<byte>());
        return row;
    }
}
