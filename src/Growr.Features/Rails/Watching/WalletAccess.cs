using Growr.Actors.Investing;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Rails.Watching;

/// <summary>What use cases about wallets share.</summary>
internal static class WalletAccess
{
    /// <summary>By default the first. Sources call bitcoin by any of its units.</summary>
    public static RailToken? FindToken(this IWatchedRail kind, string? name) =>
        name?.Trim().ToUpperInvariant() is not { } wanted ? kind.Tokens[0] : kind.Tokens.FirstOrDefault(token =>
            token.Name.Equals(wanted, StringComparison.OrdinalIgnoreCase)
            || (!token.IsDollar && wanted is "BTC" or "SAT" or "MSAT"));

    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static RailToken TokenOf(this IWatchedRail kind, string? name, string field) =>
        kind.FindToken(name) ?? throw RefusedError.Invalid(
            field, $"Name one of these tokens: {string.Join(", ", kind.Tokens.Select(one => one.Name))}.");

    public static async Task<string> AddressAsync(
        this IWatched wallet, Branch branch, int number, CancellationToken stop) =>
        (await wallet.PlaceAsync(new(branch, number), stop) ?? throw Wallets.NoWallet).Place;

    /// <summary>What a signed contract still waits for; null without one.</summary>
    public static Money? LeftToPay(this Intent intent) =>
        intent is { Status: IntentStatus.Signed or IntentStatus.Funded, Contract.Commitment.Amount: var amount }
            ? amount - (intent.Capital?.Funded ?? Money.Zero(amount.Currency))
            : null;

    /// <summary>Has a changed rail watched at once, and shows it.</summary>
    public static Task<RailView> ShownAsync(this Call call, IWatchedRail kind)
    {
        call.Get<WalletWatcher>().Wake(call.Tenant);
        return call.Get<WalletStates>().ShownAsync(call.OwnTenant, kind);
    }

    /// <inheritdoc cref="SightingQueue.LookAsync(EntityId)"/>
    public static Task LookAsync(this Call call, EntityId arrival) =>
        call.Get<Wallets>().Offered is [] ? Task.CompletedTask : call.Get<SightingQueue>().LookAsync(arrival);

    /// <summary>Gives a place, ten times an hour for each person and purpose.</summary>
    /// <param name="call">Of the payer, or of staff.</param>
    /// <param name="tenant">Who is paid.</param>
    /// <param name="kind">The rail.</param>
    /// <param name="order">What for.</param>
    /// <param name="refusal">What speaks against it, unless it is a repeat.</param>
    public static async Task<GivenPlace> AnnounceAsync(
        this Call call, TenantId tenant, IWatchedRail kind, PlaceOrder order, RefusedError? refusal)
    {
        var places = call.Get<PayPlaces>();
        if (await places.FindAsync(tenant, places.CodeOf(tenant, order.Id)) is null)
        {
            if (refusal is not null)
                throw refusal;
            var name = $"{PayPlaces.OwnerOf(order.Purpose, kind.Name)} {call.Now:yyyyMMddHH}";
            (await call.Get<AttemptLimits>().CountAsync(
                call.Get<AccountKeys>().Lookup($"places {call.User}", name), LockPolicy.PaybillCode,
                () => Task.FromResult<Answer<bool>>(true))).OrThrow();
        }
        var given = await places.GiveAsync(tenant, kind, order, call.Node.Stopping);
        call.Get<WalletPolls>().Expect(tenant, given);
        return given;
    }
}
