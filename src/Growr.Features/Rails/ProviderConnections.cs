using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Connects providers of mobile money. Whoever sets the account or the API's address decides where borrowers pay, so
/// that needs approval, and waits in the same table as a wallet. New keys for the same account need none.
/// </summary>
internal sealed class ProviderConnections(
    RailAccounts accounts, Approvals approvals, AccountsStore store, AccountKeys keys)
{
    public async Task<RailView> RequestAsync(Call call, ProviderKind kind, RailSetup setup, bool isRenewed)
    {
        var (tenant, wish) = (call.OwnTenant, new Wish(setup, isRenewed));
        if (await accounts.HasAccountsOfAsync(tenant, kind, setup))
            return await ConnectAsync(call, kind, wish);
        if (await approvals.AgreeAsync(call, Rule, first: null) == Approved.NotYet)
            return await ProposeAsync(call, kind, wish);
        try
        {
            return await ConnectAsync(call, kind, wish);
        }
        finally
        {
            // The account also counts if the provider's answer was lost, and the command is refused.
            if (await accounts.HasAccountsOfAsync(tenant, kind, setup))
                await approvals.TellAsync(call, Rule, Affected.All);
        }
    }

    /// <summary>If the provider refuses the settings, the proposal stays open.</summary>
    public async Task<RailView> ConfirmAsync(Call call, ProviderKind kind, string id)
    {
        var row = await FindAsync(call, kind);
        if (row?.Id == id && row.ConfirmedBy == call.User.Value)
            return await ShownAsync(call, kind);
        if (row?.Id != id || row.Setup is null)
            throw Changed;
        await approvals.RequireAsync(call, Rule, new(row.ProposedBy));
        var connected = await ConnectAsync(call, kind, Opened(row));
        await EndAsync(call, kind, id, confirmedBy: call.User.Value);
        return connected with { Proposal = null };
    }

    public async Task<RailView> RejectAsync(Call call, ProviderKind kind, string id) =>
        await EndAsync(call, kind, id, confirmedBy: null) ? await ShownAsync(call, kind) : throw Changed;

    public async Task<RailView> ShownAsync(Call call, ProviderKind kind, string? madeAddress = null)
    {
        var rail = (await call.RailsAsync()).Find(one => one.Kind == kind);
        var view = RailView.Of(kind, rail, await call.RefusalsAsync(), madeAddress);
        if (await FindAsync(call, kind) is not { Setup: not null } row)
            return view;
        var setup = Opened(row).Setup;
        return view with
        {
            Proposal = new(
                row.Id, new(row.ProposedBy), row.ProposedAt, setup.Url.AbsoluteUri, RailView.SettingsOf(kind, setup)),
        };
    }

    private async Task<RailView> ConnectAsync(Call call, ProviderKind kind, Wish wish)
    {
        // A try whose answer was lost has made the address, and nobody has seen it yet.
        var made = (await call.RailsAsync()).Find(rail => rail.Kind == kind && rail.Setup.FormerAddressId is not null)
            ?.Row.AddressId ?? call.NewId("rail");
        if (await accounts.ConnectAsync(call.Tenant, kind, wish.Setup, call.NewId("rail"), wish.IsRenewed) is { } fault)
            throw new RefusedError(Codes.RailUnavailable, fault);
        await call.TryAsync(await call.RailAsync(kind.Name, _ => true));
        return await ShownAsync(call, kind, made);
    }

    // The settings are not tried yet, because that would tell the proposed server where payments are reported.
    private async Task<RailView> ProposeAsync(Call call, ProviderKind kind, Wish wish)
    {
        var (tenant, json) = (call.Tenant.Value, JsonSerializer.Serialize(wish));
        var id = keys.Lookup("provider proposal", $"{call.User} {call.Command} {json}")[..32];
        await store.DoAsync(async db =>
        {
            var row = await db.WalletProposals.FindAsync(tenant, kind.Name)
                ?? db.WalletProposals.Add(new() { TenantId = tenant, Provider = kind.Name }).Entity;
            if (row.Id == id)
                return false;
            (row.Id, row.Setup, row.Version) = (id, keys.SealAlike(OwnerOf(row), kind.Name, json), row.Version + 1);
            (row.ProposedBy, row.ProposedAt, row.ConfirmedBy) = (call.User.Value, call.Now, null);
            return true;
        });
        return await ShownAsync(call, kind);
    }

    private Task<bool> EndAsync(Call call, ProviderKind kind, string id, string? confirmedBy) =>
        store.DoAsync(async db =>
        {
            var row = await db.WalletProposals.FindAsync(call.OwnTenant.Value, kind.Name);
            if (row?.Id != id || row.ConfirmedBy is not null)
                return false;
            (row.Setup, row.ConfirmedBy, row.Version) = (null, confirmedBy, row.Version + 1);
            return true;
        });

    private Task<WalletProposalRow?> FindAsync(Call call, ProviderKind kind) =>
        store.DoAsync(db => db.WalletProposals.FindAsync(call.OwnTenant.Value, kind.Name).AsTask());

    private Wish Opened(WalletProposalRow row) =>
        JsonSerializer.Deserialize<Wish>(keys.OpenAlike(OwnerOf(row), row.Provider, row.Setup!))!;

    private static string OwnerOf(WalletProposalRow row) => $"rail proposal|{row.TenantId}";

    private static ApprovalRule Rule => ApprovalRule.ConnectingProvider;

    private static RefusedError Changed =>
        new(Codes.Conflict, "This proposal was replaced or decided. Look at the provider again.");

    private sealed record Wish(RailSetup Setup, bool IsRenewed);
}
