using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Watching;

/// <summary>Sources of capital on watched rails: with a typed address, or with places from a wallet.</summary>
internal sealed class WatchedSources(
    GrowrNode node, Wallets wallets, PayPlaces places, AccountsStore store, LoanLookup lookup,
    ILogger<WatchedSources> log)
    : IWatchedSources
{
    private const string Field = "source.fundingAddress";

    /// <summary>The rail on which the node finds a source's money; null where admins enter it.</summary>
    public IWatchedRail? RailOf(FundingSource source) =>
        wallets.On(source.NetworkName) is { } kind && kind.FindToken(source.TokenName) is not null
        && (source.HasPlaces() || (!kind.HasInvoices && kind.AddressOf(source.FundingAddress!.Trim()) is not null))
            ? kind
            : null;

    public bool IsWatched(FundingSource source) => RailOf(source) is not null;

    public async Task CheckAsync(TenantId tenant, ProjectKey project, FundingSource source)
    {
        var kind = wallets.On(source.NetworkName);
        if (source.HasPlaces() && (kind is null || await wallets.CurrentAsync(tenant, kind) is null))
            throw RefusedError.Invalid(Field, "Give the address that capital is sent to, or connect a wallet first.");
        if (kind is null || (kind.HasInvoices && !source.HasPlaces()))
            return;
        var token = kind.TokenOf(source.TokenName, "source.tokenName");
        if (source.HasPlaces())
            return;
        var address = kind.AddressOf(source.FundingAddress!.Trim()) ?? throw RefusedError.Invalid(
            Field, $"This is not an address of the {kind.Title} network that this node watches.");
        await RequireFreeAsync(tenant, PlacePurpose.OfSource(project, source.Id), token, address);
    }

    public async Task CheckDraftAsync(TenantId tenant, ProjectKey project)
    {
        if (wallets.Offered is [] || await node.Funding.Find(tenant, project) is not null)
            return;
        foreach (var (source, _, _) in (await node.Projects.Find(tenant, project))?.Funding ?? [])
            if (!source.HasPlaces() && RailOf(source) is not null)
                await CheckAsync(tenant, project, source);
    }

    private async Task RequireFreeAsync(TenantId tenant, PlacePurpose purpose, RailToken token, string address)
    {
        var owner = PayPlaces.OwnerOf(purpose, token.Name);
        var rows = await store.DoAsync(db => db.Places.Where(row => row.Place == address).ToListAsync());
        if (!rows.Exists(row => row.TenantId == tenant.Value && row.Owner == owner)
            && rows.Exists(row => row.TenantId != tenant.Value || row.Owner is not null || row.Branch > Branch.Loans))
            throw new RefusedError(PayPlaces.Taken.Refusal with { Field = Field });
    }

    /// <summary>Watches a source's typed address from now on. It may be repeated.</summary>
    /// <exception cref="RefusedError">It cannot be watched.</exception>
    public async Task<GivenPlace> ListenAsync(TenantId tenant, ProjectKey project, FundingSource source)
    {
        if (source.HasPlaces() || wallets.On(source.NetworkName) is not { HasInvoices: false } kind)
            throw NotWatched;
        await CheckAsync(tenant, project, source);
        var order = new PlaceOrder(OrderIdOf(project, source.Id), PlacePurpose.OfSource(project, source.Id))
        {
            Token = source.TokenName,
            Address = kind.AddressOf(source.FundingAddress!.Trim()),
        };
        return await places.GiveAsync(tenant, kind, order, node.Stopping);
    }

    /// <summary>The same for all sources that were ever open, of one project or of all.</summary>
    /// <returns>False if it must be tried again.</returns>
    public async Task<bool> ListenAsync(TenantId tenant, ProjectKey? only = null)
    {
        var isDone = true;
        foreach (var project in only is { } key ? [key] : lookup.ProjectKeys(tenant))
            foreach (var (source, _, _) in (await node.Funding.Find(tenant, project))?.Sources ?? [])
                try
                {
                    if (!source.HasPlaces() && wallets.On(source.NetworkName) is { HasInvoices: false })
                        await ListenAsync(tenant, project, source);
                }
                // A source from before the rail was offered stays with the admins.
                catch (RefusedError no)
                {
                    isDone &= !no.Refusal.Retryable;
                    log.LogWarning("source {Source} of {Project} is not watched: {Reason}",
                        source.Id, project, no.Message);
                }
        return isDone;
    }

    public async Task WatchAsync(Call call, ProjectKey project)
    {
        if (wallets.Offered is [])
            return;
        await ListenAsync(call.Tenant, project);
        call.Get<WalletWatcher>().Wake(call.Tenant);
    }

    public async Task<string?> AddressAsync(TenantId tenant, ProjectKey project, FundingSource source, IntentId intent)
    {
        if (!source.HasPlaces())
            return null;
        if (RailOf(source) is not { } kind || await wallets.CurrentAsync(tenant, kind) is not { } wallet)
            throw Wallets.NoWallet;
        var order = new PlaceOrder(
            $"intent {intent} {source.Id} {wallet.Account}", PlacePurpose.OfIntent(project, source.Id, intent))
        {
            Token = source.TokenName,
        };
        return kind.HasInvoices ? null : (await places.GiveAsync(tenant, kind, order, node.Stopping)).Place;
    }

    public static string OrderIdOf(ProjectKey project, string source) => $"source {project} {source}";

    public static RefusedError NotWatched =>
        new(Codes.RailUnavailable, "This source has no address that the node can watch.");
}
