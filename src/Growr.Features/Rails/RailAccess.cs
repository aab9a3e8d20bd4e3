using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>What use cases about mobile money share.</summary>
internal static class RailAccess
{
    public static Task<RailView> CurrentRailAsync(this Call call, string provider) =>
        call.Get<Wallets>().Asked(provider) is { } watched
            ? call.Get<WalletStates>().ShownAsync(call.OwnTenant, watched)
            : call.Get<ProviderConnections>().ShownAsync(call, KindOf(provider, call.Get<Wallets>()));

    public static Task<List<Rail>> RailsAsync(this Call call) => call.Get<RailAccounts>().OfAsync(call.OwnTenant);

    public static Task<RefusalNotes> RefusalsAsync(this Call call) => call.Get<RailRefusals>().OfAsync(call.OwnTenant);

    /// <summary>Drops what a provider has refused, and tries it again.</summary>
    public static async Task<RefusalNotes> TryAsync(this Call call, Rail rail)
    {
        await call.Get<RailRefusals>().ResumeAsync(rail.Tenant, rail.Kind.Name);
        await call.Get<RailRefusals>().TryAsync(rail);
        call.Get<MobileMoney>().Wake(rail.Tenant);
        return await call.RefusalsAsync();
    }

    /// <summary>The named provider if it can do something, or else the first that can.</summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE.</exception>
    public static async Task<Rail> RailAsync(this Call call, string? provider, Func<IMoneyProvider, bool> can) =>
        (await call.RailsAsync()).Find(rail =>
            rail.IsWorking && (provider ?? rail.Kind.Name) == rail.Kind.Name && can(rail.Provider))
        ?? throw new RefusedError(Codes.RailUnavailable, "No provider of mobile money is connected for this.");

    /// <summary>The same for money that is to leave.</summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE, also while payouts are held after a restore.</exception>
    public static async Task<Rail> PayingRailAsync(this Call call, string? provider, OrderKind kind)
    {
        var rail = await call.RailAsync(provider, one => one.Takes(kind));
        if ((await call.RefusalsAsync()).Stops(rail, kind))
            throw new RefusedError(Codes.RailUnavailable, RefusalCause.Password.Advice());
        if ((call.Get<SendingHold>().WhyHeld() ?? await LaterHostHold.OfAsync(call.Get<AccountsStore>(), rail.Tenant))
            is { } held)
            throw new RefusedError(held);
        return await call.Get<RestoreHolds>().AreOnAsync(rail)
            ? throw new RefusedError(Codes.RailUnavailable, "The node was restored from a backup, and may have sent "
                + "this money before. Reconcile the provider's statement first: under Mobile money in the office, or "
                + "with resumePayouts.")
            : rail;
    }

    /// <summary>A caller that also takes wallets passes them, so that the refusal names them too.</summary>
    public static ProviderKind KindOf(string provider, Wallets? wallets = null)
    {
        var names = MoneyProviders.All.Select(one => one.Name).Concat(wallets?.Offered.Select(one => one.Name) ?? []);
        return MoneyProviders.Named(provider)
            ?? throw RefusedError.Invalid("provider", $"Name one of these providers: {string.Join(", ", names)}.");
    }

    public static EntityId ArrivalId(this Call call, string key) =>
        EntityId.Of(call.OwnTenant, EntityKinds.Arrivals, Input.Id(key));

    public static async Task<ArrivedMoney?> FindArrivalAsync(this Call call, EntityId id)
    {
        if (await call.Get<WatchedMoney>().FindAsync(id) is { } seen)
            return await call.Get<WatchedMoney>().ShownAsync(seen);
        if (await call.Node.Entities.Query<ArrivalView>(new GetArrival(id)) is not { Facts: var facts } view)
            return null;
        var row = await call.Get<AccountsStore>().DoAsync(db =>
            db.RailItems.FindAsync(id.Tenant.Value, id.Kind, id.Key).AsTask());
        var payer = row is null ? null : call.Get<RailReports>().PayerOf(row);
        // A hash tells people nothing.
        return new(view.Key, facts.Provider, facts.Proof, facts.Amount, facts.At, view.Status, view.Doubt, view.LoanKey,
            view.PaymentKey, payer?.Reference, payer?.Phone.Length is > 0 and <= 20 ? payer.Phone : null)
        {
            IsCounted = view.Status == ArrivalStatus.Booked,
            Divided = view.Divided,
        };
    }

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<ArrivedMoney> ArrivalAsync(this Call call, string key) =>
        await call.FindArrivalAsync(call.ArrivalId(key)) ?? throw RefusedError.NotFound("No such payment.");

    /// <summary>Carries a command out, and shows its arrival.</summary>
    public static async Task<ArrivedMoney> ChangeAsync(this Call call, IArrivalCommand command)
    {
        (await call.Node.Entities.Send(command)).OrThrow();
        await call.LookAsync(command.EntityId);
        return await call.ArrivalAsync(command.EntityId.Key);
    }

    public static async Task<SentMoney?> FindPayoutAsync(this Call call, PaymentKey key) =>
        await call.Node.Entities.Query<PayoutView>(new GetPayout(Payout.IdOf(call.OwnTenant, key))) is { } view
        && await call.Node.Payments.Find(call.Tenant, key) is { } payment
        && (await call.RefusalsAsync()).Of(view) is var note
            ? new(key, payment.Facts.LoanKey, view.Order.Provider, view.Order.Amount, view.OrderedAt, view.Status,
                view.Doubt, view.Proof, view.Why ?? note?.Code)
            {
                Advice = view.Doubt is null || note?.Cause == RefusalCause.Lost ? note?.Cause.Advice() : null,
            }
            : null;

    /// <exception cref="RefusedError">ILLEGAL_STATE: a repayment that people have entered is this money.</exception>
    public static async Task RequireNotEnteredAsync(this Call call, ArrivedMoney money)
    {
        if (await call.Get<RailReports>().IsEnteredByHandAsync(call.Tenant, money.Proof))
            throw new RefusedError(Codes.IllegalState, "A repayment has this reference. Reverse it first.");
    }

    public static async Task<bool> IsEnteredAlikeAsync(this Call call, ArrivedMoney money, LoanKey loan) =>
        await call.Get<AlikeRepayments>().IsEnteredAsync(call.Tenant, loan, money.Proof, money.Amount,
            await call.Get<RailReports>().DayAsync(call.Tenant, money.At));

    /// <summary>One page of a list of the office, oldest first. What has been settled since is left out.</summary>
    public static async Task<CountedPage<T>> ListedAsync<T>(
        this Call call, IPaging paging, string kind, Func<EntityId, Task<T?>> shown) where T : class
    {
        var rows = await call.Get<MobileMoney>().ListedAsync(call.OwnTenant, kind);
        var page = paging.PageOf(rows, $"{kind}/", row => $"{row.At.UtcTicks:D20}/{row.Key}");
        var edges = (await Task.WhenAll(page.Edges.Select(async edge =>
            await shown(edge.Node.Entity()) is { } item ? new Edge<T>(edge.Cursor, item) : null))).OfType<Edge<T>>();
        var left = new Page<T>([.. edges], page.PageInfo);
        return new(left, rows.Count - page.Edges.Length + left.Edges.Length);
    }
}
