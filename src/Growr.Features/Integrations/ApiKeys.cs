using System.Buffers.Text;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>The API keys of all organizations. Each use reads its key and owner, so an end counts at once.</summary>
internal sealed class ApiKeys(
    GrowrNode node, AccountsStore store, AccountKeys keys, AdminAccounts admins, TimeProvider clock)
{
    /// <summary>Of one organization, neither revoked nor expired.</summary>
    public const int LiveMax = 50;

    /// <summary>Runs before each request whose key works.</summary>
    public Func<Task>? BeforeUse { get; set; }

    /// <summary>Null unless the token is right, and its key works.</summary>
    public async Task<KeyGrant?> UseAsync(ApiKeyToken shown)
    {
        // Before the database is asked: guessing costs it nothing.
        var right = Encoding.UTF8.GetBytes(TokenOf(shown.Tenant, shown.Id).Secret);
        if (!CryptographicOperations.FixedTimeEquals(right, Encoding.UTF8.GetBytes(shown.Secret))
            || await FindAsync(shown.Tenant, shown.Id) is not { Status: ApiKeyStatus.Active } key)
            return null;
        if (BeforeUse is { } prepare)
            await prepare();
        var now = clock.GetUtcNow();
        if (!(now - key.LastUsedAt < UseNotedEvery))
            await store.ChangeAsync(db => db.ApiKeys.Where(row => row.Id == shown.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.LastUsedAt, now)));
        return new KeyGrant(key.Id, key.OwnerId, key.Rights) { Withheld = await WithheldAsync(shown.Tenant, key) };
    }

    public ApiKeyToken TokenOf(TenantId tenant, string id) =>
        new(tenant, id, Base64Url.EncodeToString(keys.TokenSecret("api key", $"{tenant}\0{id}")));

    public async Task<ApiKey?> FindAsync(TenantId tenant, string id) =>
        (await ReadAsync(db => db.ApiKeys.Where(row => row.Id == id && row.TenantId == tenant.Value)))
        .SingleOrDefault();

    public Task<List<ApiKey>> ListAsync(TenantId tenant) =>
        ReadAsync(db => db.ApiKeys.Where(row => row.TenantId == tenant.Value));

    /// <summary>Does nothing where there is a key with its ID.</summary>
    /// <returns>False if the organization has too many.</returns>
    public Task<bool> AddAsync(ApiKeyRow key) => store.DoAsync(async db =>
    {
        if (await db.ApiKeys.AnyAsync(row => row.Id == key.Id))
            return true;
        var live = db.ApiKeys.Where(row =>
            row.TenantId == key.TenantId && row.RevokedAt == null && row.ExpiresAt > key.CreatedAt);
        if (await live.CountAsync() >= LiveMax)
            return false;
        db.ApiKeys.Add(key);
        return true;
    });

    public Task RevokeAsync(TenantId tenant, string id)
    {
        var now = clock.GetUtcNow();
        return store.ChangeAsync(db => db.ApiKeys
            .Where(row => row.Id == id && row.TenantId == tenant.Value && row.RevokedAt == null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.RevokedAt, now)));
    }

    /// <summary>
    /// What a key enters counts as its owner's act. So a key that another admin may have made must not begin anything
    /// for two persons, once that admin counts as the owner's second person.
    /// </summary>
    private async Task<ImmutableArray<ApiRight>> WithheldAsync(TenantId tenant, ApiKey key)
    {
        ImmutableArray<ApiRight> rights = [.. key.Rights.Where(BeginsDecision)];
        if (rights.IsEmpty || node.FindOrganization(tenant)?.ApprovalPolicy != ApprovalPolicy.Strict)
            return [];
        var owner = await admins.FindAsync(key.OwnerId);
        return owner.During(ActTime.At(key.CreatedAt)).SetUpBy.Except(owner.SetUpBy).Any() ? rights : [];
    }

    // Whoever invites a member can sign in as that member, so an invitation begins a cash payout.
    private static bool BeginsDecision(ApiRight right) => right
        is ApiRight.RecordRepayments or ApiRight.RecordFunding or ApiRight.RecordPayouts or ApiRight.ManageMembers;

    private Task<List<ApiKey>> ReadAsync(Func<AccountsDb, IQueryable<ApiKeyRow>> wanted) =>
        store.DoAsync(async db => (await wanted(db).AsNoTracking().Select(row => new
        {
            Row = row,
            HasOwner = db.Set<UserRow>().Any(user => user.Id == row.OwnerId && user.TenantId == row.TenantId
                && user.Type == UserType.OriginatorAdmin && user.Status == UserStatus.Active),
        }).ToListAsync()).ConvertAll(found => ApiKey.Of(found.Row, found.HasOwner, clock.GetUtcNow())));

    // Otherwise each request of a program would wait for the disk.
    private static readonly TimeSpan UseNotedEvery = TimeSpan.FromMinutes(5);
}
