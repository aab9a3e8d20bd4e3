using Growr.Actors.Projects;
using Growr.Features.Core.Store;
using Growr.Features.Projects;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Escrow;

/// <summary>Sees to it that the three keys of an escrow are public, and come from three wallets.</summary>
internal sealed class EscrowKeys(BitcoinSettings settings, BitcoinRail rail, Wallets wallets, AccountsStore store)
    : ISourceGuard
{
    /// <exception cref="RefusedError">VALIDATION, in words that do not repeat the key.</exception>
    public static Descriptor Read(string typed, BitcoinNetwork network, string field) =>
        Descriptor.Read(typed, network, out var fault, isCosigner: true) ?? throw RefusedError.Invalid(field, fault!);

    /// <exception cref="RefusedError">Its arbiter cannot be one, or it would count an escrow as capital.</exception>
    public async Task CheckAsync(TenantId tenant, FundingSource source)
    {
        const string Field = "source.arbiterKey";
        var isBitcoin = rail.IsOffered && source.NetworkName == FundingNetwork.Bitcoin;
        if (isBitcoin && source.FundingAddress is { } typed && rail.AddressOf(typed) is { } address
            && await store.DoAsync(db => db.Escrows.AnyAsync(row => row.Address == address)))
            throw new RefusedError(PayPlaces.Taken.Refusal with { Field = "source.fundingAddress" });
        if (source.ArbiterKey is not { } key)
            return;
        if (!isBitcoin || !source.HasPlaces())
            throw RefusedError.Invalid(Field, "An escrow needs a connected Bitcoin wallet, and no typed address.");
        var arbiter = Read(key, settings.Network, Field).WithCheckedPaths(Field).Keys[0];
        RequireApart(arbiter, KeysOf(await wallets.OfAsync(tenant, rail)), Field);
    }

    /// <summary>One for each wallet of the office. The first is that of the contract, also if it was replaced.
    /// </summary>
    public async Task<List<EscrowState>> PossibleAsync(
        TenantId tenant, string investorKey, string arbiterKey, string claimTo, string refundTo)
    {
        const string Field = "investorKey";
        var (network, all) = (settings.Network, await wallets.OfAsync(tenant, rail));
        var investor = Read(investorKey, network, Field).WithCheckedPaths(Field).Keys[0];
        var arbiter = Read(arbiterKey, network, Field).Keys[0];
        RequireApart(investor, KeysOf(all).Append(arbiter), Field);
        // The office may have connected the arbiter's wallet since.
        RequireApart(arbiter, KeysOf(all), Field);
        var place = await wallets.FindPlaceAsync(tenant, rail, claimTo) ?? throw Wallets.NoWallet;
        var back = rail.AddressOf(refundTo) ?? throw new RefusedError(
            Codes.IllegalState, "Your address for repayments is not on this node's Bitcoin network.");
        return
        [
            .. from wallet in all
               orderby wallet.Number != place.Wallet
               let office = WalletAccounts.Read(wallet.Settings, network).Capital.Keys[0]
               select new EscrowScript(new(investor.Key, office.Key, arbiter.Key, claimTo, back), network).Open(),
        ];
    }

    private IEnumerable<AccountKey> KeysOf(List<Wallet> all) => all
        .Select(one => WalletAccounts.Read(one.Settings, settings.Network))
        .SelectMany(one => one.Capital.Keys.Concat(one.Loans.Keys));

    private static void RequireApart(AccountKey key, IEnumerable<AccountKey> others, string field)
    {
        if (others.Any(key.IsOfSameWallet))
            throw RefusedError.Invalid(
                field, "Investor, organization and arbiter each need a key from a wallet of their own.");
    }
}
