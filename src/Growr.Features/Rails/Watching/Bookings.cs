using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Escrow;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Finds what confirmed money is for and what it is worth, and has it booked or left to an admin.</summary>
internal sealed class Bookings(
    JuniorSharing junior,
    GrowrNode node, PayPlaces places, QuotedValues values, HandEntries hand, FundedLoans funded, RailReports reports,
    AccountsStore store, Escrows escrows, SightingGuard guard, DollarPegs pegs)
{
    /// <param name="row">Its sighting.</param>
    /// <param name="arrival">Confirmed, and not left to people.</param>
    /// <param name="given">How its place was first given; null if it never was.</param>
    public async Task MatchAsync(SightingRow row, ArrivalView arrival, GivenPlace? given)
    {
        var id = row.Entity();
        var purpose = arrival.Booking?.For ?? (given is null ? null : await PurposeAsync(row, given));
        var doubt = arrival.Booking is null ? await DoubtAsync(row, given, purpose) : null;
        var booking = doubt is null ? await PlanAsync(row, arrival, purpose!, null) : null;
        // Dust that strangers send must not fill the list.
        var isWorthless = booking?.Value.Amount.IsZero
            ?? (doubt is not null && arrival.Facts.Amount.IsZero && row.Units.Length <= row.Digits);
        if (booking is null)
            doubt ??= ArrivalDoubt.NoRate;
        else if (arrival.Booking is null
            && await pegs.IsUnpricedAsync(id.Tenant, row.Token, booking.Value.Amount.Currency))
            doubt = ArrivalDoubt.UnpricedToken;
        (await hand.InTurnAsync(purpose, async () =>
        {
            doubt = await guard.DoubtAsync(row, booking) ?? doubt;
            return await reports.SendAsync((command, by) =>
                isWorthless ? new ArrivalCommands.Dismiss(id, command, by, "It is worth nothing.")
                : doubt is { } why ? new ArrivalCommands.LeaveUnmatched(id, command, by, why, purpose?.LoanKey)
                : new SightCommands.Book(id, command, by, booking!));
        })).OrThrow();
    }

    /// <summary>Books money as an admin says.</summary>
    /// <exception cref="RefusedError">It has no rate, or may have been entered by hand.</exception>
    public async Task AssignAsync(Call call, SightingRow row, PlacePurpose purpose, DateOnly? day, bool isSeparate)
    {
        var id = row.Entity();
        var arrival = await node.Entities.Query<ArrivalView>(new GetArrival(id))
            ?? throw RefusedError.NotFound("No such payment.");
        if (await node.Entities.HasDone(id, call.Command))
        {
            if (purpose != (arrival.Wish?.For ?? arrival.Booking?.For))
                throw RefusedError.CommandReused;
            return;
        }
        if (day > await call.TodayAsync())
            throw RefusedError.Invalid("valueDate", "The value date cannot be in the future.");
        var booking = await PlanAsync(row, arrival, purpose, day) ?? throw PayPlaces.NoRate;
        // One admin can type any address, or move the wallet's own coins. A repayment by hand takes two as well.
        var needsSecond = purpose.LoanKey is not null && (row.IsOwn
            || await store.DoAsync(db => db.Places.FindAsync(row.Place, row.Provider, row.TenantId).AsTask())
                is { Wallet: 0 });
        needsSecond |= arrival.Doubt == ArrivalDoubt.LostPeg || await HasLostPegAsync(row, purpose);
        (await hand.InTurnAsync(purpose, async () =>
        {
            var wish = (await node.Entities.Query<ArrivalView>(new GetArrival(id)))!.Wish;
            var isAlone = wish is not null && wish.For == purpose && await call.Get<Approvals>()
                .RequireAsync(call, ApprovalRule.AssigningArrival,
                    FirstAct.Last<SightEvents.BookingWished>(wish.By, id), purpose.LoanKey) == Approved.Alone;
            var book = new SightCommands.Book(id, call.Command, call.User, booking);
            return !isSeparate && await guard.DoubtAsync(row, booking) is not null
                ? throw SightingGuard.MayBeEntered
                : await node.Entities.Send(book with { NeedsSecond = needsSecond, IsAlone = isAlone });
        })).OrThrow();
    }

    /// <summary>
    /// A typed address does not say who paid. While contracts wait for money there, it is for the only one that waits
    /// for exactly this amount; null if there is no such contract.
    /// </summary>
    public async Task<PlacePurpose?> PurposeAsync(SightingRow row, GivenPlace given)
    {
        if (given.Purpose is not { LoanKey: null, IntentId: null, IsGift: false } source)
            return given.Purpose;
        var (tenant, quotes) = (new TenantId(row.TenantId), await places.QuotesAsync(row));
        var books = node.BooksOf(tenant);
        await books.WholeAsync();
        var intents = await Task.WhenAll(IntentRows.All(books.Read("funding"))
            .Where(one => one.Project == source.ProjectKey).Select(one => node.Intents.Find(tenant, one.Id)));
        var named =
            intents.OfType<Intent>().Where(one => one.Contract?.Commitment.SourceId == source.SourceId).ToList();
        return named is [] ? source
            : named.FindAll(Fits) is [var only] ? source with { IntentId = only.Id }
            : null;

        bool Fits(Intent intent) => intent.LeftToPay() is { IsPositive: true } left
            && (quotes.Exists(one => one.Purpose.IntentId == intent.Id && one.Units == row.Units)
                || Quotes.ValueOf(row.Tokens(), ExchangeRate.Fixed(row.Token, left.Currency, row.At))?.Amount == left);
    }

    private async Task<ArrivalDoubt?> DoubtAsync(SightingRow row, GivenPlace? given, PlacePurpose? purpose) =>
        row.IsOwn ? ArrivalDoubt.OwnTransfer
        : given is null || row.At < given.At - Sightings.ClockMargin ? ArrivalDoubt.UnknownPlace
        : given.Token != row.Token ? ArrivalDoubt.OtherToken
        : row.IsUnsure || IsNotInvoiced(row, given) ? ArrivalDoubt.UnsurePayment
        : purpose is null ? ArrivalDoubt.UnknownInvestor
        : (await TwinsAsync(row)).Exists(twin => twin.IsLeftToPeople || twin.Status == ArrivalStatus.Booked)
            ? ArrivalDoubt.CameAgain
        : purpose.LoanKey is { } loan
            && !LoanFinder.IsBeingRepaid((await node.Lending.Find(new(row.TenantId), loan, null))!)
            ? ArrivalDoubt.NoOpenLoan
        : await HasLostPegAsync(row, purpose) ? ArrivalDoubt.LostPeg
        : null;

    private async Task<bool> HasLostPegAsync(SightingRow row, PlacePurpose to) =>
        await pegs.IsLostAsync(row.Token, await CurrencyAsync(new(row.TenantId), to));

    private async Task<Currency> CurrencyAsync(TenantId tenant, PlacePurpose of) =>
        (await node.Projects.Find(tenant, of.ProjectKey))!.Offer.Amount.Currency;

    // Payers add up to 1 % to hide the amount.
    private static bool IsNotInvoiced(SightingRow row, GivenPlace given) => given.Invoice is not null
        && (row.Tokens().Count(), (row.Tokens() with { Units = given.Units! }).Count()) is var (came, asked)
        && (came < asked || came > asked + (asked + 99) / 100);

    /// <returns>Null without a rate.</returns>
    public async Task<ArrivalBooking?> PlanAsync(SightingRow row, ArrivalView arrival, PlacePurpose to, DateOnly? day)
    {
        var tenant = new TenantId(row.TenantId);
        var currency = await CurrencyAsync(tenant, to);
        var earlier = arrival.Booking ?? (await TwinsAsync(row)).Find(twin => twin.Booking is not null)?.Booking;
        var value = earlier?.Value.Amount.Currency == currency ? earlier.Value
            : await escrows.ValueOfAsync(row, to.IntentId) ?? await values.OfAsync(row, to, currency);
        var valueDate = day ?? earlier?.ValueDate ?? await reports.DayAsync(tenant, row.At);
        return value is null ? null : new(
            to, value, await reports.TodayAsync(tenant), valueDate,
            to.LoanKey is null ? await CapitalAsync(tenant, to) : null);
    }

    private async Task<CapitalUse> CapitalAsync(TenantId tenant, PlacePurpose to)
    {
        var account = (await node.Funding.Find(tenant, to.ProjectKey))!;
        var intent = to.IntentId is { } id ? await node.Intents.Find(tenant, id) : null;
        var isSenior = account.Sources.Any(one => one.Source.Id == to.SourceId && one.Source.Tranche == Tranche.Senior);
        return new(
            intent?.Investor.Value, FundingAccess.SignedHash(intent), FundingAccess.AgreedBy(intent, account.Currency),
            isSenior ? (await funded.RiskAsync(tenant, account)).Impaired()
                : to.IsGift ? null : await junior.SumsAsync(tenant, account, to.SourceId, to.IntentId?.Value));
    }

    // A reorganization can give the same transfer another number in its block, and so another proof.
    private async Task<List<ArrivalView>> TwinsAsync(SightingRow row)
    {
        var twins = await store.DoAsync(db => db.SightingsOf(new(row.TenantId))
            .Where(one => one.Hash != null && one.Hash == row.Hash && one.State >= SightState.Gone)
            .Where(one => one.Place == row.Place && one.Token == row.Token && one.Units == row.Units).ToListAsync());
        var found = await Task.WhenAll(
            twins.Select(one => node.Entities.Query<ArrivalView>(new GetArrival(one.Entity()))));
        return [.. found.OfType<ArrivalView>()];
    }
}
