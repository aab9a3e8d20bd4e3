using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Social;

/// <summary>Signing in with an account elsewhere.</summary>
internal sealed class SocialFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(new SocialSettings([]))
        .Service<SocialLogins>(on =>
            [on.Settings.Find<SocialSettings>()?.Providers ?? [], (TenantId id) => on.IsSuspended(id)])
        .StaysBehind(Fate.Stays, "social_accounts")
        .Table<SocialRow>("social_accounts", AccountsFeature.OfPeople, account =>
        {
            account.HasKey(row => row.Hash);
            account.HasIndex(row => row.UserId);
        });
}

internal static class SocialTables
{
    extension(AccountsDb db)
    {
        public DbSet<SocialRow> SocialAccounts => db.Set<SocialRow>();
    }
}
