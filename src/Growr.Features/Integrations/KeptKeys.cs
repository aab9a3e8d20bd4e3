using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>
/// Whoever had the old password may have made an API key. Revoking all could stop a bank's feed, so the owner of the
/// new password says which stay.
/// </summary>
internal static class KeptKeys
{
    /// <exception cref="KeysUndecidedError">The account has keys, and no answer was given.</exception>
    public static async Task RevokeOthersAsync(
        AccountsDb db, UserRow owner, IReadOnlyList<ActorId>? kept, DateTimeOffset now)
    {
        var live = await db.ApiKeys.Where(key => key.TenantId == owner.TenantId && key.OwnerId == owner.Id)
            .Where(key => key.RevokedAt == null && key.ExpiresAt > now).OrderBy(key => key.CreatedAt).ToListAsync();
        if (live is [])
            return;
        // A mistyped ID must not revoke the key that was meant.
        if (kept is null || kept.Any(id => !live.Exists(key => key.Id == id.Value)))
            throw new KeysUndecidedError(live);
        foreach (var key in live.Where(key => !kept.Contains(new ActorId(key.Id))))
            key.RevokedAt = now;
    }
}

/// <summary>A page offers these keys to choose from.</summary>
internal sealed class KeysUndecidedError(IReadOnlyList<ApiKeyRow> keys) : RefusedError(Refusal.Invalid("keptKeys",
    $"Choose which of your API keys stay. The others are revoked. You have these: {Listed(keys)}"))
{
    public IReadOnlyList<ApiKeyRow> Keys { get; } = keys;

    private static string Listed(IEnumerable<ApiKeyRow> keys) =>
        string.Join(", ", keys.Select(key => $"{key.Name} ({key.Id})"));
}
