using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>
/// Connects providers of mobile money. Whoever sets the account or the API's address decides where borrowers pay, so
/// that needs approval. New keys for the same account need none.
/// </summary>
internal sealed class ProviderAccountProposal(ProviderKind kind)
    : RailProposalKind(ApprovalRule.ConnectingProvider, kind.Name)
{
    public override RefusedError NotOpen =>
        new(Codes.Conflict, "This proposal was replaced or decided. Look at the provider again.");

    // The settings are not tried yet, because that would tell the proposed server where payments are reported.
    public Task<ProposalOutcome> SubmitAsync(Call call, ProposedProviderAccount account)
    {
        var keys = call.Keys;
        var json = JsonSerializer.Serialize(account);
        var id = keys.Lookup("provider proposal", $"{call.User} {call.Command} {json}")[..32];
        var change = new ProposedRail(id, keys.SealAlike(OwnerOf(call), kind.Name, json));
        return call.Get<Proposals>().SubmitAsync(call, this, kind.Name, change);
    }

    public override async Task<bool> NeedsApprovalAsync(Call call, ProposedRail change) =>
        !await IsConnectedAsync(call, Opened(call, change).Setup);

    public override async Task CarryOutAsync(Call call, Agreed<ProposedRail> agreed)
    {
        var (setup, isRenewed) = Opened(call, agreed.Change);
        if (await call.Get<RailAccounts>().ConnectAsync(call.Tenant, kind, setup, call.NewId("rail"), isRenewed)
            is { } fault)
            throw new RefusedError(Codes.RailUnavailable, fault);
        await call.TryAsync(await call.RailAsync(kind.Name, _ => true));
    }

    public ProposedProviderAccount Opened(Call call, ProposedRail change) =>
        JsonSerializer.Deserialize<ProposedProviderAccount>(
            call.Keys.OpenAlike(OwnerOf(call), kind.Name, change.Setup))!;

    private Task<bool> IsConnectedAsync(Call call, RailSetup setup) =>
        call.Get<RailAccounts>().HasAccountsOfAsync(call.Tenant, kind, setup);

    private static string OwnerOf(Call call) => $"rail proposal|{call.Tenant.Value}";
}

internal sealed record ProposedProviderAccount(RailSetup Setup, bool IsRenewed);
