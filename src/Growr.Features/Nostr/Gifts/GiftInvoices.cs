using System.Globalization;
using System.Text.Json;
using System.Threading.RateLimiting;
using Growr.Actors.Projects;
using Growr.Features.Core.Store;
using Growr.Features.Projects;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Nostr.Gifts;

/// <summary>
/// Answers the Lightning address of a project (LUD-06 and LUD-16). Anybody may ask, so unpaid invoices are limited,
/// and a wallet makes one of them at a time: it stays free for repayments.
/// </summary>
internal sealed class GiftInvoices(
    GrowrNode node, AccountsStore store, AccountKeys keys, ProjectIdentities identities, Wallets wallets,
    GiftPlaces places, ILogger<GiftInvoices> log) : IDisposable
{
    public const string Terms = "Zaps and payments to this project are gifts. They are not repaid.";

    private readonly Lazy<PartitionedRateLimiter<TenantId>> _turns = new(() =>
        PartitionedRateLimiter.Create<TenantId, TenantId>(tenant => RateLimitPartition.GetConcurrencyLimiter(
            tenant, _ => new() { PermitLimit = 1, QueueLimit = GiftLimits.WaitingMax })));

    private string? _logged;

    /// <summary>The source through which a project takes gifts; null if it takes none.</summary>
    public string? SourceOf(ProjectShown project) =>
        identities.IsOnNostr(project) && project.Status == ProjectStatus.Activated
            ? project.Funding.FirstOrDefault(one =>
                one is { Status: FundingStatus.Active, Source.NetworkName: FundingNetwork.Lightning })?.Source.Id
            : null;

    /// <summary>Former wallets count, so that a profile does not change while admins connect another one.</summary>
    public async Task<bool> HasFitWalletAsync(TenantId tenant) =>
        wallets.On(PaymentRail.Lightning) is { } rail && await wallets.OfAsync(tenant, rail) is [.., var last] all
        && IsFit(all.Find(one => one.IsCurrent) ?? last);

    public async Task<bool> TakesGiftsAsync(TenantId tenant, ProjectKey project) =>
        await FindAsync(tenant, project) is not null;

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<GiftOffer> OfferAsync(string name)
    {
        var (wallet, project, _) = await NamedAsync(name);
        return new(identities.CallbackOf(wallet.Tenant, name), MetadataOf(name),
            GiftLimits.SatMin(await PaidCountAsync(wallet.Tenant, project)) * GiftLimits.MillisatPerSat,
            GiftLimits.SatMax * GiftLimits.MillisatPerSat, identities.ZapKeyOf(wallet.Tenant, project).Public);
    }

    /// <summary>Makes an invoice. It is stored before anybody sees it.</summary>
    /// <exception cref="RefusedError">NOT_FOUND, VALIDATION, RATE_LIMITED or RAIL_UNAVAILABLE.</exception>
    public async Task<string> InvoiceAsync(GiftWish wish, CancellationToken stop)
    {
        var taker = await NamedAsync(wish.Name);
        var (tenant, project) = (taker.Wallet.Tenant, taker.Project);
        if (tenant.Value != wish.Tenant) throw TakesNone;
        var least = GiftLimits.SatMin(await PaidCountAsync(tenant, project));
        if (!long.TryParse(wish.Millisat, NumberStyles.None, CultureInfo.InvariantCulture, out var millisat)
            || Math.DivRem(millisat, GiftLimits.MillisatPerSat) is not (var sat and <= GiftLimits.SatMax, 0)
            || sat < least)
            throw new RefusedError(Codes.Validation, $"Give {least} to {GiftLimits.SatMax} whole satoshis.");
        if (wish.Zap is { } zap && ZapRequest.RefusalOf(zap, identities.KeyOf(tenant, project).Public, millisat)
            is { } refusal) throw new RefusedError(refusal);
        using var turn = await _turns.Value.AcquireAsync(tenant, cancellationToken: stop);
        return turn.IsAcquired ? await MakeAsync(taker, wish, sat) : throw TooMany;
    }

    public void Dispose()
    {
        if (_turns.IsValueCreated) _turns.Value.Dispose();
    }

    // It goes on when the client hangs up, or the wallet would make invoices that no limit counts.
    private async Task<string> MakeAsync(Taker taker, GiftWish wish, long sat)
    {
        var (wallet, project, source) = taker;
        var asker = keys.Lookup("giver", wish.From);
        var askedAt = await store.DoAsync(db => AdmitAsync(db.GiftsOf(wallet.Tenant, project), asker)) ?? throw TooMany;
        var wanted = new PlaceWish(Branch.Capital, 0)
        {
            Units = $"{sat}",
            Lifetime = GiftLimits.Lifetime,
            HashedText = wish.Zap ?? MetadataOf(wish.Name),
        };
        if (await PlaceAsync(wallet, wanted) is not { Invoice: { } invoice, ExpiresAt: { } end } place)
            throw NoInvoice;
        var gift = new GiftRow
        {
            TenantId = wallet.Tenant.Value,
            Hash = place.Place,
            ProjectKey = project.Value,
            SourceId = source,
            Wallet = wallet.Number,
            Sat = sat,
            Invoice = invoice,
            Request = wish.Zap,
            Asker = asker,
            AskedAt = askedAt,
            ExpiresAt = end,
        };
        return await places.WatchAsync(wallet, gift) ? invoice : throw NoInvoice;
    }

    /// <returns>The time of the next invoice; null if it would be one too many.</returns>
    private async Task<DateTimeOffset?> AdmitAsync(IQueryable<GiftRow> gifts, string asker)
    {
        var since = node.Now.AddHours(-1);
        var recent = await gifts.Where(row => row.AskedAt > since).OrderBy(row => row.AskedAt)
            .Select(row => new { row.Asker, row.AskedAt }).ToListAsync();
        return recent.Count(row => row.Asker == asker) < GiftLimits.UnpaidPerClientMax
            && recent.Count(row => row.Asker is not null) < GiftLimits.UnpaidPerProjectMax
            && await gifts.CountAsync(row => row.PaidAt == null) < GiftLimits.UnpaidKeptMax
            ? node.Now.After(recent.LastOrDefault()?.AskedAt ?? default)
            : null;
    }

    // What is wrong with a wallet is not for strangers to know.
    private async Task<PayPlace?> PlaceAsync(Wallet wallet, PlaceWish wanted)
    {
        try { return await wallets.Open(wallet).PlaceAsync(wanted, node.Stopping); }
        catch (Exception fault) when (fault is RailTroubleException or RefusedError)
        {
            if (Interlocked.Exchange(ref _logged, fault.Message) != fault.Message)
                log.LogWarning("{Wallet} has made no invoice for a gift: {Reason}", wallet, fault.Message);
            return null;
        }
    }

    private async Task<Taker> NamedAsync(string name) =>
        Ids.IsValid(name)
        && await store.DoAsync(db => db.NostrProfiles.FirstOrDefaultAsync(row => row.Name == name)) is { } profile
        && await FindAsync(new(profile.TenantId), new(profile.ProjectKey)) is { } taker ? taker : throw TakesNone;

    private async Task<Taker?> FindAsync(TenantId tenant, ProjectKey key) =>
        node.Has(tenant) && !node.IsSuspended(tenant) && wallets.On(PaymentRail.Lightning) is { } rail
        && await node.Projects.Find(tenant, key) is { } project
        && SourceOf(ProjectShown.Of(node, tenant, project)) is { } source
        && await wallets.CurrentAsync(tenant, rail) is { IsPaused: false } wallet && IsFit(wallet)
            ? new(wallet, key, source)
            : null;

    private static bool IsFit(Wallet wallet) => wallet.Kind.AbilitiesOf(wallet.Settings)?.TakesGifts != false;

    private Task<int> PaidCountAsync(TenantId tenant, ProjectKey project) =>
        store.DoAsync(db => db.GiftsOf(tenant, project).CountAsync(row => row.PaidAt != null));

    // Wallets compare its hash with the invoice, so it has nothing that can change between their two requests.
    private string MetadataOf(string name) =>
        JsonSerializer.Serialize<string[][]>([["text/plain", Terms], ["text/identifier", identities.AddressOf(name)]]);

    private sealed record Taker(Wallet Wallet, ProjectKey Project, string SourceId);

    private static RefusedError TakesNone => RefusedError.NotFound("No project takes gifts at this address.");

    private static RefusedError NoInvoice =>
        new(Codes.RailUnavailable, "The project's wallet does not answer. Try again later.");

    private static RefusedError TooMany =>
        new(new Refusal(Codes.RateLimited, "Too many invoices are unpaid. Try again later.") { Retryable = true });
}

/// <summary>The first answer of a Lightning address, with the names of LUD-06 and NIP-57. Amounts are in msat.
/// </summary>
internal sealed record GiftOffer(
    string Callback, string Metadata, long MinSendable, long MaxSendable, string NostrPubkey,
    bool AllowsNostr = true, string Tag = "payRequest");

/// <summary>A stranger's request for an invoice, unchecked, and the network address that it came from.</summary>
internal sealed record GiftWish(string Tenant, string Name, string? Millisat, string? Zap, string From);
