using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Paying;

/// <summary>
/// Links for repayments. A link gets its quote only when somebody asks, because a text message is often read after a
/// rate has run out, and a USSD screen cannot wait for a wallet.
/// </summary>
internal sealed class PayLinks(
    GrowrNode node, Wallets wallets, PayPlaces places, WatchedMoney money, AccountsStore store, AccountKeys keys,
    AttemptLimits limits, ExchangeRates rates, WalletPolls polls)
{
    // A link gets one quote at a time.
    private readonly KeyedLock _turns = new();

    /// <summary>What comes before a code; null if the node does not know its public address.</summary>
    public string? Root => node.Settings.PublicUrl is not NodeSettings.PublicUrlDefault and var url
        ? $"{url.TrimEnd('/')}/pay/"
        : null;

    public async Task<List<WalletWay>> WaysAsync(TenantId tenant)
    {
        var found = new List<WalletWay>();
        foreach (var kind in wallets.Offered.OrderBy(one => one.Name, StringComparer.Ordinal))
            if ((await wallets.RowsAsync(tenant, kind)).Exists(row => row is { Number: > 0, IsCurrent: true }))
                found.Add(new(kind.Name, kind.Title, [.. kind.Tokens.Select(token => token.Name)]));
        return found;
    }

    /// <returns>Its code, the same for a repeat.</returns>
    public async Task<string> CreateAsync(Call call, LoanView loan, Money amount)
    {
        var code = Convert.ToHexStringLower(keys.TokenSecret("pay link", $"{call.Tenant}\0{call.Command}"))[..Length];
        if (await FindAsync(code) is { } known)
            return known.LoanKey == loan.Key.Value && AmountOf(known, loan) == amount
                ? code
                : throw RefusedError.CommandReused;
        if (new AnnouncePayment(loan.Key, amount).RefusalOf(loan) is { } refusal)
            throw refusal;
        if (await WaysAsync(call.Tenant) is [])
            throw Wallets.NoWallet;
        await CountAsync($"{call.Tenant} {loan.Key}");
        var (tenant, old) = (call.Tenant.Value, node.Now - ShownFor);
        await store.ChangeAsync(db =>
            db.Set<PayLinkRow>().Where(row => row.TenantId == tenant && row.At <= old).ExecuteDeleteAsync());
        await store.DoAsync(async db => await db.Set<PayLinkRow>().FindAsync(code) ?? db.Add(new PayLinkRow
        {
            Code = code,
            TenantId = tenant,
            LoanKey = loan.Key.Value,
            MinorUnits = amount.MinorUnits,
            At = node.Now,
        }).Entity);
        return code;
    }

    public async Task<PayLinkRow?> FindAsync(string code) =>
        wallets.Offered is not [] && code.Length == Length && code.All(char.IsAsciiHexDigitLower)
        && await store.DoAsync(db => db.Set<PayLinkRow>().FindAsync(code).AsTask()) is { } row
        && node.Now < row.At + ShownFor
            ? row
            : null;

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<PayLink> ShownAsync(string code, LoanKey? only = null) =>
        await ReadAsync(code) is var (link, _, loan) && loan.Key == (only ?? loan.Key) ? link : throw NoSuchLink;

    /// <exception cref="RefusedError">The link takes no money, or no rail gives a place.</exception>
    public async Task<PayLink> QuoteAsync(string code, string? token, CancellationToken stop)
    {
        using var held = await _turns.AcquireAsync([code], stop);
        var (link, tenant, loan) = await ReadAsync(code);
        if (link.Ways is [])
            throw new RefusedError(Codes.IllegalState, "This link takes no more payments.");
        var tokens = link.Ways.SelectMany(way => way.Tokens).Distinct().ToList();
        var wanted = token ?? tokens[0];
        if (!tokens.Contains(wanted))
            throw RefusedError.Invalid("token", $"Name one of these tokens: {string.Join(", ", tokens)}.");
        if (link.Quote?.PayTo.Token == wanted)
            return link;
        if (new AnnouncePayment(loan.Key, link.Amount + await UnderWayAsync(tenant, loan)).RefusalOf(loan) is not null)
            throw new RefusedError(Codes.IllegalState, "Another payment for this is on its way. Wait until it counts.");
        await CountAsync(code);
        var given = await GiveAsync(tenant, link.Ways.Where(way => way.Tokens.Contains(wanted)),
            new("", PlacePurpose.OfLoan(loan.ProjectKey, loan.Key)) { Amount = link.Amount, Token = wanted });
        await store.DoAsync(async db =>
        {
            var row = await db.Set<PayLinkRow>().FindAsync(code) ?? throw NoSuchLink;
            row.Places = string.Join(' ', Split(row.Places).Union(given.Select(one => one.Place)));
            return row.Quotes = string.Join(' ', given.Select(one => one.Code));
        });
        return await ShownAsync(code);
    }

    /// <summary>About how much of a debt is paid and waits for confirmations.</summary>
    private async Task<Money> UnderWayAsync(TenantId tenant, LoanView loan)
    {
        var (key, sum) = (loan.Key.Value, Money.Zero(loan.ContractAmount.Currency));
        foreach (var row in await store.DoAsync(db => db.SightingsOf(tenant)
            .Where(row => row.LoanKey == key && row.State == SightState.Confirming).ToListAsync()))
            if (Quotes.ValueOf(row.Tokens(), await rates.FindAsync(tenant, row.Token, sum.Currency)) is { } value)
                sum += Money.Min(value.Amount, loan.OutstandingAmount);
        return sum;
    }

    /// <summary>One rail is enough: a wallet can be silent, and a chain takes no small amounts.</summary>
    private async Task<List<GivenPlace>> GiveAsync(TenantId tenant, IEnumerable<WalletWay> ways, PlaceOrder order)
    {
        var (given, refusals) = (new List<GivenPlace>(), new List<RefusedError>());
        // The invoice comes first, since an open one is used again with its older rate.
        foreach (var kind in ways.Select(way => wallets.Named(way.Provider)!).DistinctBy(one => one.HasInvoices)
            .OrderBy(one => !one.HasInvoices))
            try
            {
                given.Add(await places.GiveAsync(
                    tenant, kind, order with { Id = Ids.NewRandom(), Like = given.FirstOrDefault() }, node.Stopping));
                polls.Expect(tenant, given[^1]);
            }
            catch (RefusedError refused)
            {
                refusals.Add(refused);
            }
        return given is [] ? throw refusals[0] : given;
    }

    private async Task<(PayLink Link, TenantId Tenant, LoanView Loan)> ReadAsync(string code)
    {
        var row = await FindAsync(code) ?? throw NoSuchLink;
        var (tenant, shown) = (new TenantId(row.TenantId), Split(row.Places));
        var organization = node.FindOrganization(tenant) ?? throw NoSuchLink;
        var loan = await node.Lending.Find(tenant, new(row.LoanKey), await node.Dates.OfAsync(tenant))
            ?? throw NoSuchLink;
        var (amount, payments) =
            (AmountOf(row, loan), Array.ConvertAll(await money.OfPlacesAsync(tenant, shown), SeenPayment.Of));
        var isOpen = node.Now < row.At + OpenFor && shown.Count <= PlacesMax
            && payments.All(one => one.State == SeenState.Gone)
            && new AnnouncePayment(loan.Key, amount).RefusalOf(loan) is null;
        return (new(code, organization.Name, organization.TimeZone, amount, isOpen ? await WaysAsync(tenant) : [],
            isOpen ? await HeldAsync(tenant, row) : null, shown is not [], payments), tenant, loan);
    }

    /// <summary>A wallet that was replaced may be in other hands, so its places are not shown again.</summary>
    private async Task<PayQuote?> HeldAsync(TenantId tenant, PayLinkRow row)
    {
        var held = new List<PayQuote>();
        foreach (var code in Split(row.Quotes))
            if (await places.FindAsync(tenant, code) is { } given && node.Now < given.Until
                && wallets.Named(given.Provider) is { } kind
                && (await wallets.CurrentAsync(tenant, kind))?.Number == given.Wallet)
                held.Add(PayQuote.Of(kind, given));
        return held is [] ? null : held.Aggregate(PayQuote.Join);
    }

    private async Task CountAsync(string what) => (await limits.CountAsync(
        keys.Lookup("pay links", $"{what} {node.Now:yyyyMMddHH}"), LockPolicy.PaybillCode,
        () => Task.FromResult<Answer<bool>>(true))).OrThrow();

    private static Money AmountOf(PayLinkRow row, LoanView loan) => new(row.MinorUnits, loan.ContractAmount.Currency);

    private static List<string> Split(string list) => [.. list.Split(' ', StringSplitOptions.RemoveEmptyEntries)];

    private static RefusedError NoSuchLink =>
        RefusedError.NotFound("This link is mistyped or too old. Ask for a new one.");

    // 80 bits, which still fit into one text message.
    private const int Length = 20;
    private const int PlacesMax = 50;

    private static readonly TimeSpan OpenFor = TimeSpan.FromDays(7), ShownFor = TimeSpan.FromDays(30);
}
