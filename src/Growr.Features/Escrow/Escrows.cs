using System.Text.Json;
using Growr.Actors.Investing;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Escrow;

/// <summary>Stores and shows escrows. On a node that has never had wallets it reads nothing.</summary>
internal sealed class Escrows(
    GrowrNode node, BitcoinRail rail, Wallets wallets, AccountsStore store, AccountKeys keys, ExchangeRates rates)
    : IEscrows
{
    public async Task<(EscrowState State, EscrowLineRow Line)?> FindAsync(TenantId tenant, IntentId intent) =>
        !wallets.AreInUse ? null : await store.DoAsync<(EscrowState, EscrowLineRow)?>(async db =>
            await db.Escrows.FindAsync(tenant.Value, intent.Value) is { } row
                ? (Read(row), (await db.EscrowLines.FindAsync(tenant.Value))!)
                : null);

    public async Task<bool> HasMoneyAsync(TenantId tenant, IntentId intent) =>
        (await FindAsync(tenant, intent))?.State.HasMoney() == true;

    public async Task<List<EscrowState>> AllAsync(TenantId tenant) =>
        wallets.AreInUse ? (await store.DoAsync(db => db.EscrowsOf(tenant).ToListAsync())).ConvertAll(Read) : [];

    public async Task<List<(IntentId Intent, EscrowState State)>> WithUnsentAsync(TenantId tenant) =>
        (await store.DoAsync(db => db.EscrowsOf(tenant).Where(row => row.HasUnsent).ToListAsync()))
        .ConvertAll(row => (new IntentId(row.IntentId), Read(row)));

    /// <inheritdoc cref="EscrowState.ValueOf"/>
    public async Task<ArrivalValue?> ValueOfAsync(SightingRow money, IntentId? intent) =>
        intent is { } id ? (await FindAsync(new(money.TenantId), id))?.State.ValueOf(money.Proof, money.At) : null;

    /// <summary>May be repeated. Its money is looked for from <paramref name="since"/>.</summary>
    public Task AddAsync(TenantId tenant, IntentId intent, EscrowState escrow, DateTimeOffset since) =>
        store.DoAsync(async db =>
        {
            if (await db.Escrows.FindAsync(tenant.Value, intent.Value) is { } known)
                return known.Address == escrow.Address ? known : throw new RefusedError(
                    Codes.Duplicate, "This investment already has an escrow with another key.", "investorKey");
            if (await db.Escrows.AnyAsync(row => row.Address == escrow.Address)
                || await db.Places.AnyAsync(row => row.Place == escrow.Address))
                throw new RefusedError(Codes.Duplicate,
                    "This key was used for another escrow. Use a new account of your wallet.", "investorKey");
            var line = await db.EscrowLines.FindAsync(tenant.Value)
                ?? db.EscrowLines.Add(new() { TenantId = tenant.Value }).Entity;
            (line.Cursor, line.Since, line.Version) = (null, line.Since < since ? line.Since : since, line.Version + 1);
            var added = new EscrowRow { TenantId = tenant.Value, IntentId = intent.Value, Address = escrow.Address };
            return db.Escrows.Add(Write(added, escrow)).Entity;
        });

    public Task<EscrowState> ChangeAsync(TenantId tenant, IntentId intent, Func<EscrowState, EscrowState> change) =>
        store.DoAsync(async db => Change((await db.Escrows.FindAsync(tenant.Value, intent.Value))!, change));

    public EscrowState Change(EscrowRow row, Func<EscrowState, EscrowState> change)
    {
        var next = change(Read(row));
        Write(row, next);
        return next;
    }

    /// <summary>Those that wait for money which their investors can soon take back alone.</summary>
    public async Task<List<Intent>> EndingAsync(TenantId tenant)
    {
        var ids = !rail.IsOffered ? [] : await store.DoAsync(db => (
            from row in db.EscrowsOf(tenant)
            join line in db.EscrowLines on row.TenantId equals line.TenantId
            where line.Height - row.HeldSince + 1 >= EscrowState.AlarmBlocks
            orderby row.HeldSince
            select row.IntentId).ToListAsync());
        var intents = await Task.WhenAll(ids.Select(id => node.Intents.Find(tenant, new IntentId(id))));
        return [.. intents.OfType<Intent>().Where(one => one.LeftToPay() is { IsPositive: true })];
    }

    public async Task<EscrowView?> ShownAsync(TenantId tenant, Intent intent)
    {
        if (await FindAsync(tenant, intent.Id) is not var (escrow, line))
            return null;
        var owed = intent.LeftToPay() is { IsPositive: true } left
            ? (await rates.FindAsync(tenant, TokenAmount.Bitcoin, left.Currency))
                ?.TokensRoundingUp(left, TokenAmount.BitcoinDigits)
            : null;
        var shown = ViewOf(escrow, line, intent.LeftToPay(), owed, node.Now);
        return rail.IsOffered ? shown : shown with { Trouble = Wallets.NotOffered(rail).Message };
    }

    private static EscrowView ViewOf(
        EscrowState escrow, EscrowLineRow line, Money? left, TokenAmount? owed, DateTimeOffset now)
    {
        var deposits =
            from coin in escrow.Coins
            orderby coin.Height ?? int.MaxValue, coin.Sat
            let spend = escrow.SpendOf(coin)
            let blocks = coin.BlocksToRefund(line.Height)
            select new EscrowDeposit(coin.Coin, TokenAmount.Satoshis(coin.Sat), coin.Confirmations(line.Height),
                spend is null ? EscrowFate.Held : spend.Height is null ? EscrowFate.Leaving : spend.Fate,
                spend?.Fate == EscrowFate.SpentUnseen ? null : spend?.By, blocks, now.AddMinutes(10 * blocks));
        // Nobody is asked to sign a claim that is out of date: its signature would be valid on the chain.
        var transfers =
            from draft in escrow.Drafts.Where(escrow.IsOpen)
            where draft.Price is not { } price || price.Holds(left, now) || escrow.IsSent(draft)
                || (price.Left == left && draft.Signatures.Count >= draft.SignaturesNeeded())
            orderby draft.Kind
            select new EscrowTransfer(draft.Kind, draft.Psbt, TokenAmount.Satoshis(draft.ClaimSat),
                TokenAmount.Satoshis(draft.RefundSat), TokenAmount.Satoshis(draft.FeeSat),
                [.. draft.Signatures.Keys.Order()], escrow.IsSent(draft));
        return new(escrow.Descriptor, escrow.Address, escrow.Terms.ClaimTo, escrow.Terms.RefundTo,
            owed, [.. deposits], [.. transfers], line.Trouble);
    }

    private EscrowState Read(EscrowRow row) =>
        JsonSerializer.Deserialize<EscrowState>(
            keys.Of(row.TenantId).OpenAlike($"escrow|{row.TenantId}", row.IntentId, row.Box))!;

    public static void Carry(Carrying carrying)
    {
        foreach (var row in carrying.Rows<EscrowRow>()) carrying.Text($"escrow|{row.TenantId}", row.IntentId, row.Box);
    }

    private EscrowRow Write(EscrowRow row, EscrowState escrow)
    {
        row.Box = keys.Of(row.TenantId)
            .SealAlike($"escrow|{row.TenantId}", row.IntentId, JsonSerializer.Serialize(escrow));
        (row.HeldSince, row.HasUnsent, row.Version) = (escrow.HeldSince(), escrow.Unsent().Any(), row.Version + 1);
        return row;
    }
}
