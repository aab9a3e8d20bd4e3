using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Gives payers addresses and invoices, with quotes. Nobody sees one before it is stored as watched.</summary>
// A replacement of a Bitcoin transaction keeps its quote if it spends one of the same coins and pays the same address.
internal sealed class PayPlaces(
    GrowrNode node, Wallets wallets, WalletAddresses addresses, ExchangeRates rates, AccountsStore store,
    AccountKeys keys, RailReports reports, DollarPegs pegs)
{
    // By organization and rail, from choosing an address until it is stored.
    private readonly KeyedLock _turns = new();

    public static RefusedError NoRate =>
        new(Codes.RailUnavailable, "There is no exchange rate at the moment. Try again later.");

    public static RefusedError Taken => new(Codes.Duplicate, "This address is already used for other money.");

    /// <summary>A loan keeps its address until it is paid, and an intent for good.</summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE; VALIDATION for a wrong token or too little.</exception>
    public async Task<GivenPlace> GiveAsync(
        TenantId tenant, IWatchedRail kind, PlaceOrder order, CancellationToken stop)
    {
        var (code, token) = (CodeOf(tenant, order.Id), kind.TokenOf(order.Token, "token"));
        var given = await FindAsync(tenant, code);
        if (given is null)
        {
            var wallet = order.Address is null
                ? await wallets.CurrentAsync(tenant, kind) ?? throw Wallets.NoWallet
                : null;
            var asked = await QuotedAsync(tenant, order, token, new(
                code, kind.Name, order.Purpose, order.Address ?? "", token.Name, node.Now, node.Now + Quotes.Lifetime));
            given = wallet is null ? await KeepAsync(tenant, kind, asked)
                : kind.HasInvoices ? await KeepAsync(tenant, kind, await InvoiceAsync(wallet, asked, order, stop))
                : await _turns.RunAsync([$"{tenant} {kind.Name}"],
                    async () => await KeepAsync(tenant, kind, await AddressAsync(wallet, asked, stop)));
        }
        else
            await WatchAsync(tenant, wallets.Named(given.Provider) ?? throw RefusedError.CommandReused, given);
        return (given.Provider, given.Purpose, given.Token, given.Quote?.Amount)
            == (kind.Name, order.Purpose, token.Name, order.Amount)
                ? given
                : throw RefusedError.CommandReused;
    }

    public string CodeOf(TenantId tenant, string orderId) => CodeOf(keys.Of(tenant), tenant, orderId);

    public static string CodeOf(OrganizationKeys keys, TenantId tenant, string orderId) =>
        Convert.ToHexStringLower(keys.CarriedSecret("place code", $"{tenant}\0{orderId}"))[..16];

    public Task<GivenPlace?> FindAsync(TenantId tenant, string code) =>
        node.Entities.Query<GivenPlace>(new GetPlace(Expected.IdOf(tenant, code)));

    /// <summary>How a place was first given, which says what it is for; null if it never was.</summary>
    public async Task<GivenPlace?> FirstAsync(TenantId tenant, string provider, string place) =>
        await store.DoAsync(db => db.Places.FindAsync(place, provider, tenant.Value).AsTask()) is { Code: { } code }
            ? await FindAsync(tenant, code)
            : null;

    /// <summary>What was promised for a place when money to it, or the payment that it replaces, was first seen.
    /// </summary>
    public async Task<List<GivenPlace>> QuotesAsync(SightingRow money)
    {
        List<SightingRow> earlier = money.Inputs is null ? [] : await store.DoAsync(db =>
            db.SightingsOf(new(money.TenantId))
                .Where(row => row.Place == money.Place && row.State != SightState.Confirmed)
                .OrderBy(row => row.At).ToListAsync());
        var first = earlier.Find(money.SharesCoinWith) ?? money;
        var codes = await store.DoAsync(db => db.PlaceCodes
            .Where(row => row.TenantId == money.TenantId && row.Place == money.Place)
            .Where(row => (row.At <= money.SeenAt && row.Until >= money.At)
                || (row.At <= first.SeenAt && row.Until >= first.At))
            .OrderBy(row => row.At).Select(row => row.Code).Take(QuotesMax).ToListAsync());
        return [.. (await Task.WhenAll(codes.Select(one => FindAsync(new(money.TenantId), one)))).OfType<GivenPlace>()];
    }

    public static string OwnerOf(PlacePurpose to, string token) =>
        $"{to.ProjectKey}/{to.LoanKey}/{to.SourceId}/{to.IntentId}/{to.IsGift}/{token}";

    /// <summary>How the owners of all places of a source begin.</summary>
    public static string OwnersOf(ProjectKey project, string source) => $"{project}//{source}/";

    private async Task<GivenPlace> QuotedAsync(TenantId tenant, PlaceOrder order, RailToken token, GivenPlace asked)
    {
        if (order.Amount is not { } amount)
            return asked with { Units = order.Units };
        if (await pegs.RefusalAsync(token.Name, amount.Currency) is { } lost)
            throw new RefusedError(lost);
        var rate = order.Like?.Quote?.Rate
            ?? await rates.FindAsync(tenant, token.Name, amount.Currency) ?? throw NoRate;
        // Wallets let people type eight decimals.
        var digits = Math.Min(token.Digits, TokenAmount.BitcoinDigits);
        var units = rate.TokensRoundingUp(amount, digits).Units + new string('0', token.Digits - digits);
        var least = TokenAmount.Of(token.Name, token.UnitsMin, token.Digits);
        if ((least with { Units = units }).Count() < token.UnitsMin)
            throw RefusedError.Invalid("amount", $"Pay at least {least} this way, or choose another way to pay.");
        var until = order.Like?.Until ?? (rate.IsFixed() ? asked.At + LifetimeWithoutRate : asked.Until);
        return asked with { Units = units, Quote = new(amount, rate), Until = until };
    }

    private async Task<GivenPlace> AddressAsync(Wallet wallet, GivenPlace asked, CancellationToken stop)
    {
        var (branch, key) = (BranchOf(asked), wallet.Keys[BranchOf(asked)]);
        var kept = await store.DoAsync(db => Owned(db, wallet, asked)
            .FirstOrDefaultAsync(row => row.KeyId == key && (branch == Branch.Capital || !row.IsPaid), stop));
        var (place, number) = kept is null
            ? await addresses.TakeAsync(wallet, branch, stop)
            : (kept.Place, kept.Number);
        return asked with { Wallet = wallet.Number, Place = place, Number = number };
    }

    private async Task<GivenPlace> InvoiceAsync(
        Wallet wallet, GivenPlace asked, PlaceOrder order, CancellationToken stop)
    {
        var soon = asked.At + Quotes.Lifetime / 3;
        if (order is { Amount: not null, Purpose.IsGift: false }
            && await store.DoAsync(db => Owned(db, wallet, asked).OrderByDescending(row => row.AddedIn)
                .FirstOrDefaultAsync(row => row.Wallet == wallet.Number && !row.IsPaid && row.Until > soon, stop))
                is { Code: { } code }
            && await FindAsync(wallet.Tenant, code) is { } open && open.Quote?.Amount == order.Amount
            && open.Until > soon)
            return open with { Code = asked.Code, At = asked.At };
        var made = await MakeAsync(wallet, new(BranchOf(asked), 0)
        {
            Units = asked.Units,
            Lifetime = TimeSpan.FromMinutes(Math.Round((asked.Until - asked.At).TotalMinutes)),
        }, stop);
        if (made is null || await wallets.FindPlaceAsync(wallet.Tenant, wallet.Kind, made.Place) is not null)
            throw new RefusedError(Codes.RailUnavailable, "The wallet has made no invoice. Try again later.");
        return asked with
        {
            Wallet = wallet.Number,
            Place = made.Place,
            Invoice = made.Invoice,
            ExpiresAt = made.ExpiresAt ?? asked.Until,
            Until = made.ExpiresAt < asked.Until ? made.ExpiresAt.Value : asked.Until,
        };
    }

    private async Task<PayPlace?> MakeAsync(Wallet wallet, PlaceWish wish, CancellationToken stop)
    {
        try
        {
            return await wallets.Open(wallet).PlaceAsync(wish, stop);
        }
        catch (RailTroubleException trouble)
        {
            throw new RefusedError(Codes.RailUnavailable, trouble.Message);
        }
    }

    public async Task<GivenPlace> KeepAsync(TenantId tenant, IWatchedRail kind, GivenPlace wanted)
    {
        var id = Expected.IdOf(tenant, wanted.Code);
        (await reports.SendAsync((command, by) => new GivePlace(id, command, by, wanted))).OrThrow();
        // The same order may have been quicker elsewhere.
        var given = (await FindAsync(tenant, wanted.Code))!;
        await WatchAsync(tenant, kind, given);
        return given;
    }

    private Task<bool> WatchAsync(TenantId tenant, IWatchedRail kind, GivenPlace given) => store.DoAsync(async db =>
    {
        if (await db.PlaceCodes.FindAsync(given.Code) is not null)
            return false;
        var line = await db.ChangePlacesAsync(tenant, kind, given.Wallet, node.Now);
        var row = await db.Places.FindAsync(given.Place, kind.Name, tenant.Value) ?? db.AddPlace(line, given.Place);
        var owner = OwnerOf(given.Purpose, given.Token);
        // The intents of a source share its typed address.
        if ((row.Owner ?? owner) != owner && row.Owner != OwnerOf(given.Purpose with { IntentId = null }, given.Token))
            throw Taken;
        if (row.Wallet == 0 && given.Wallet > 0)
        {
            var wallet = wallets.Of((await db.Wallets.FindAsync(tenant.Value, kind.Name, given.Wallet))!);
            (row.Wallet, row.Branch, row.Number) = (given.Wallet, BranchOf(given), given.Number);
            (row.KeyId, row.Until) = (wallet.Keys.GetValueOrDefault(row.Branch), given.ExpiresAt);
        }
        (row.Owner, row.Code) = (row.Owner ?? owner, row.Code ?? given.Code);
        db.PlaceCodes.Add(new()
        {
            Code = given.Code,
            TenantId = tenant.Value,
            Place = given.Place,
            At = given.At,
            Until = given.Until,
        });
        return true;
    });

    private static IQueryable<PlaceRow> Owned(AccountsDb db, Wallet wallet, GivenPlace asked)
    {
        var (tenant, owner) = (wallet.Tenant.Value, OwnerOf(asked.Purpose, asked.Token));
        return db.Places.Where(row => row.TenantId == tenant && row.Owner == owner && row.Provider == asked.Provider);
    }

    private static Branch BranchOf(GivenPlace place) => place.Purpose.LoanKey is null ? Branch.Capital : Branch.Loans;

    private static readonly TimeSpan LifetimeWithoutRate = TimeSpan.FromHours(1);

    private const int QuotesMax = 200;
}
