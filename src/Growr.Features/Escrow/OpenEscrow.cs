using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Investing;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Escrow;

/// <summary>
/// Opens an escrow for a contract that you have signed as its investor, if its source has an `arbiterKey`. The same key
/// gives the same address, also after a restore of the node.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="InvestorKey">The xpub of a new account of your wallet, with its fingerprint and path.</param>
/// <param name="Address">The address of an escrow that a restore has lost. Only that escrow is opened then.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.OwnAnswer)]
internal sealed record OpenEscrow(IntentId IntentId, string InvestorKey, string? Address = null) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (desk, wallets) = (call.Get<IntentDesk>(), call.Get<Wallets>());
        var ((tenant, _, _), intent) = await desk.IntentAsync(call, IntentId);
        await call.RequireNoResetAsync();
        var (rail, shown) = (wallets.Asked("BITCOIN")!, await desk.ShownAsync(call, tenant, intent));
        if (shown.ArbiterKey is not { } arbiter
            || intent.Contract is not { Investor.At: var signedAt, Commitment.FundingAddress: { } claimTo })
            throw new RefusedError(Codes.IllegalState, "An escrow needs a signed contract, and an arbiter.");
        // Money in a lost escrow must be able to go back, whatever has become of the contract.
        var backup = await wallets.RestoredFromAsync(tenant);
        if (backup is null && shown.Escrow is null && intent.LeftToPay() is not { IsPositive: true })
            throw new RefusedError(Codes.IllegalState, "No signed contract waits for money here.");
        var possible =
            await call.Get<EscrowKeys>().PossibleAsync(tenant, InvestorKey, arbiter, claimTo, shown.InvestorAddress!);
        var escrow = possible.Take(backup is null ? 1 : possible.Count)
                .FirstOrDefault(one => Address is null || one.Address == rail.AddressOf(Address))
            ?? throw RefusedError.Invalid("address", "This key does not lead to this address.");
        var since = backup is not { } from ? call.Now : Address is not null && from < signedAt ? from : signedAt;
        await call.Get<Escrows>().AddAsync(tenant, IntentId, escrow, since);
        call.Get<EscrowWatcher>().Wake(tenant);
        return await desk.ShownAsync(call, tenant, intent);
    }

    protected override Task<IntentView> RepeatAsync(Call call) => call.Get<IntentDesk>().CurrentAsync(call, IntentId);
}
