using Akka.Actor;
using Growr.Actors.Common;
using Growr.Host.Accounts;
using Growr.Host.Api;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Clustering;

/// <summary>
/// What a single node sets up at its first use, a member does before it is ready. Its first use is a take-over, and the
/// organizations would wait seconds for it.
/// </summary>
internal static class WarmUp
{
    public static Task RunAsync(ActorSystem system, GrowrSchema schema, AccountsStore accounts) =>
        Task.WhenAll(
            JournalWriter.StartAsync(system),
            Task.Run(WireSerializer.In(system).Types.Prepare),
            Task.Run(schema.Initialize),
            accounts.DoAsync(async db =>
            {
                // The queries of a session that is renewed, and of a first entry in the audit log.
                var tenant = "";
                await db.RefreshTokens.FindAsync("");
                await db.Sessions.FindAsync("");
                await db.Users.FindAsync("");
                return await db.Audit.AsNoTracking().Where(row => row.TenantId == tenant)
                    .OrderByDescending(row => row.Seq).FirstOrDefaultAsync();
            })
        );
}
