using System.Security.Cryptography;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Keeps money from counting once by its arrival and once by an admin's entry, in either order. Where the node
/// watches, an entry must name its transaction. Of two that only look alike, the second needs an admin's word.
/// </summary>
internal sealed class SightingGuard(GrowrNode node, Wallets wallets, AccountsStore store, LoanLookup lookup)
    : IEntryGuard
{
    public static RefusedError MayBeEntered => new(Codes.Duplicate, "Somebody may have entered this money by hand. "
        + "Take that entry back first, or say that this is a separate payment.", "isSeparate");

    public bool TakesTurns => wallets.AreInUse;

    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) => !wallets.AreInUse ? null : entry switch
    {
        HandEntry.Incoming { TransferTotal: not null } part when await FindAsync(call.Tenant, part.Proof) is { } row =>
            await PartRefusalAsync(row, part.Rail, part.IsSeparate),
        HandEntry.PaymentConfirmation { Payment: { Facts: { TransferTotal: not null, Proof: { } proof } facts } }
            when await FindAsync(call.Tenant, proof) is { } row =>
            await PartRefusalAsync(row, facts.Rail, isSeparate: true),
        HandEntry.Incoming money => await RefusalAsync(call.Tenant, money),
        HandEntry.PaymentConfirmation { Payment: var payment } when await IsBookedSinceAsync(call.Tenant, payment) =>
            Seen,
        _ => null,
    };

    /// <summary>Money keeps the value of its first booking, or of its first part.</summary>
    public async Task<(Money Total, DateOnly On)?> ReportedAsync(Call call, string proof, LoanView loan)
    {
        if (!wallets.AreInUse || await FindAsync(call.Tenant, proof) is not { } row
            || await ArrivalAsync(row) is not { Facts.Rail: { } rail } arrival)
            return null;
        if (await node.ProofHolders.TransferAsync(call.Tenant, rail, proof) is { } transfer)
            return (transfer.Total, transfer.On);
        var purpose = PlacePurpose.OfLoan(loan.ProjectKey, loan.Key);
        var booking = await call.Get<Bookings>().PlanAsync(row, arrival, purpose, null) ?? throw PayPlaces.NoRate;
        return (booking.Value.Amount, booking.ValueDate);
    }

    /// <summary>Capital from a wallet is listed as unmatched again as soon as its entry is reversed.</summary>
    public Task EnteredAsync(Call call, HandEntry entry) =>
        entry is HandEntry.FundingReversal reversal && Arrival.Behind(call.Tenant, reversal.Key) is { } arrival
            ? call.LookAsync(arrival)
            : Task.CompletedTask;

    /// <summary>Why an arrival may have been entered already; null if nothing looks like it.</summary>
    public async Task<ArrivalDoubt?> DoubtAsync(SightingRow money, ArrivalBooking? booking)
    {
        var tenant = new TenantId(money.TenantId);
        foreach (var form in SameMoney.FormsOf(money.Proof).Concat(await MisspellingsAsync(tenant, money.Proof)))
            if ((await node.ProofHolders.CountingAsync(tenant, form)).Exists(one => !IsSeen(one.Split('/')[^1])))
                return ArrivalDoubt.ReferenceUsed;
        var entries =
            booking is null ? [] : (await WithOtherLoansAsync(tenant, booking.For)).FindAll(one => !IsSeen(one.Key));
        return entries.Exists(one => MayName(one.Proof, money.Proof)) ? ArrivalDoubt.ReferenceUsed
            : entries.Exists(one => SameMoney.IsAlike(one.Amount, one.On, booking!.Value.Amount, booking.ValueDate))
                ? ArrivalDoubt.EnteredAlike
            : null;
    }

    private async Task<RefusedError?> PartRefusalAsync(SightingRow row, PaymentRail? rail, bool isSeparate)
    {
        if (await ArrivalAsync(row) is not { } arrival || !arrival.TakesParts() || arrival.Facts.Rail != rail)
            return Seen;
        var mayBeEntered = arrival.Doubt == ArrivalDoubt.EnteredAlike
            || (await node.ProofHolders.TransferAsync(new(row.TenantId), rail!.Value, row.Proof) is null
                && await DoubtAsync(row, booking: null) is not null);
        return mayBeEntered && !isSeparate ? MayBeEntered : null;
    }

    private async Task<SightingRow?> FindAsync(TenantId tenant, string proof) =>
        (await NamedAsync(tenant, proof)).Find(row => Reference.IsSame(row.Proof, proof));

    private Task<ArrivalView?> ArrivalAsync(SightingRow row) =>
        node.Entities.Query<ArrivalView>(new GetArrival(row.Entity()));

    // The money of a repayment can be booked while its entry waits for a second admin.
    private async Task<bool> IsBookedSinceAsync(TenantId tenant, PaymentView waiting)
    {
        if (waiting is not { Facts.Direction: PaymentDirection.Repayment, Status: PaymentStatus.Pending }
            || waiting.Proof is null)
            return false;
        foreach (var row in (await MeantAsync(tenant, waiting.Proof)).Where(row => row.SeenAt >= waiting.AddedAt))
            if (await ArrivalAsync(row) is { Status: ArrivalStatus.Booking or ArrivalStatus.Booked })
                return true;
        return false;
    }

    private async Task<RefusedError?> RefusalAsync(TenantId tenant, HandEntry.Incoming entry)
    {
        var named = await MeantAsync(tenant, entry.Proof);
        if (named.Exists(row => !entry.IsSeparate || Reference.IsSame(row.Proof, entry.Proof)))
            return Seen;
        if (await IsWatchedAsync(tenant, entry) && !await IsTransactionAsync(tenant, entry.Proof))
            return RefusedError.Invalid("proof", "The node finds such payments itself. So that this one counts once, "
                + "give only its transaction ID, or on Lightning its payment hash.");
        var isByWallet = IsWallet(entry.Rail);
        // Most loans have no such money, and need no look at the books.
        if (entry.IsSeparate || (!isByWallet && entry.For.LoanKey is { } loan
            && !(await node.Lending.Find(tenant, loan, null))!.Payments.Any(one => IsSeen(one.PaymentKey.Value))))
            return null;
        var known = await (isByWallet ? WithOtherLoansAsync(tenant, entry.For) : EntriesAsync(tenant, entry.For));
        return known.Find(one => IsSeen(one.Key) && one.Rail != PaymentRail.MobileMoney
            && SameMoney.IsAlike(one.Amount, one.On, entry.Amount, entry.On)) is { } alike
            ? new RefusedError(Codes.Duplicate, $"The node has booked {alike.Amount} from a wallet at about that "
                + $"time. Enter this only if it is a separate payment, and say so.", "isSeparate")
            : null;
    }

    // By what is stored: a wallet's places outlast its connection, and are read again when an option comes back.
    private async Task<bool> IsWatchedAsync(TenantId tenant, HandEntry.Incoming entry)
    {
        if (entry.For.SourceId is { } source && PayPlaces.OwnersOf(entry.For.ProjectKey, source) is var owners)
            return await store.DoAsync(db =>
                db.Places.AnyAsync(row => row.TenantId == tenant.Value && row.Owner!.StartsWith(owners)));
        return IsWallet(entry.Rail)
            && (await wallets.KnownAsync(tenant)).Find(one => one.Rail == entry.Rail) is { } kind
            && (await wallets.RowsAsync(tenant, kind)).Exists(row => row.Number > 0);
    }

    // Lightning wallets show the preimage as the proof of a payment, and it looks like its hash.
    private async Task<bool> IsTransactionAsync(TenantId tenant, string reference)
    {
        if (!SameMoney.IsTransaction(reference))
            return false;
        var paid =
            Convert.ToHexStringLower(SHA256.HashData(Convert.FromHexString(SameMoney.TransactionOf(reference)!)));
        return !await store.DoAsync(db => db.Places.AnyAsync(row => row.Place == paid && row.TenantId == tenant.Value));
    }

    private async Task<List<SightingRow>> NamedAsync(TenantId tenant, string reference) =>
        SameMoney.TransactionOf(reference) is { } hash
            ? (await store.DoAsync(db => db.SightingsOf(tenant).Where(row => row.Hash == hash).ToListAsync()))
                .FindAll(row => SameMoney.Names(reference, row.Proof))
            : [];

    // No index finds a mistyped hash, so only the newest sightings are searched for one.
    private async Task<List<SightingRow>> MeantAsync(TenantId tenant, string reference)
    {
        if (SameMoney.TransactionOf(reference) is not { } hash)
            return [];
        // Two wrong characters leave one third of a hash intact.
        var start = hash[..21];
        var middle = hash[21..42];
        var end = hash[42..];
        var close = await store.DoAsync(db => db.SightingsOf(tenant)
            .OrderByDescending(row => row.SeenAt).Take(SearchedMax)
            .Where(row => row.Hash!.StartsWith(start) || row.Hash!.Contains(middle) || row.Hash!.EndsWith(end))
            .ToListAsync());
        var named = await NamedAsync(tenant, reference);
        return [.. named, .. close.Where(row => SameMoney.Misspells(reference, row.Proof))];
    }

    // LIMIT: no index finds a mistyped hash, so each arrival scans the references of all payments of its organization.
    private async Task<List<string>> MisspellingsAsync(TenantId tenant, string proof)
    {
        if (SameMoney.TransactionOf(proof) is not { } hash)
            return [];
        var lists = await node.ListsAsync(tenant);
        // Two wrong characters leave one third of a hash intact.
        var ofPayments =
            from third in Reference.Canonical(hash).Chunk(22)
            let query = new RowQuery().Where("sought_proof", "LIKE", $"%{new string(third)}%")
            from payment in lists.Rows(Tables.Payments, query)
            select payment.Proof;
        var ofCapital = node.BooksOf(tenant).Read("funding").Rows(BookKeys.AllFunding)
            .Select(row => (string?)row.Value["proof"]);
        return [.. ofPayments.Concat(ofCapital).OfType<string>().Where(typed => SameMoney.Misspells(typed, proof))];
    }

    // The first of the two may have gone to another loan of the borrower, or paid one off.
    private async Task<List<Entry>> WithOtherLoansAsync(TenantId tenant, PlacePurpose to)
    {
        var entries = await EntriesAsync(tenant, to);
        if (to.LoanKey is not { } loan
            || await lookup.BorrowerOfAsync(tenant, (await node.Lending.Find(tenant, loan, null))!) is not { } borrower)
            return entries;
        foreach (var other in (await lookup.LoansOfAsync(tenant, borrower.Id)).Where(one => one.Key != loan))
            entries.AddRange((await EntriesAsync(tenant, PlacePurpose.OfLoan(other.ProjectKey, other.Key)))
                .Where(one => one.Rail is null ? IsSeen(one.Key) : IsWallet(one.Rail)));
        return entries;
    }

    // What counts or waits, without cash, which its borrower has confirmed.
    private async Task<List<Entry>> EntriesAsync(TenantId tenant, PlacePurpose to)
    {
        if (to.LoanKey is not { } loan)
            return
            [
                .. from one in (await node.Funding.Find(tenant, to.ProjectKey))?.Rows ?? []
                   let row = one.Row
                   where one.Status != FundingRowStatus.Reverted && MayBeFor(row, to)
                   select new Entry(row.Key.Value, row.Amount, row.ValueDate, row.Proof, Rail: null),
            ];
        var books = node.BooksOf(tenant);
        await books.WholeAsync();
        var booked = books.Read("payments").Rows(BookKeys.PaymentsOf(loan)).Select(row => PaymentEntry.Of(row.Value))
            .ToList();
        return
        [
            .. from one in booked
               where one is { Direction: PaymentDirection.Repayment, Rail: not PaymentRail.Cash }
                   && one.Status is PaymentStatus.Pending or PaymentStatus.Confirmed
               select new Entry(one.Key.Value, one.Amount, one.On, one.Proof, one.Rail),
            // The books can be a moment behind.
            .. from one in (await node.Lending.Find(tenant, loan, null))!.Payments
               where !one.IsReversed && !booked.Exists(known => known.Key == one.PaymentKey)
               select new Entry(one.PaymentKey.Value, one.Amount, one.On, null, Rail: null),
        ];
    }

    private static bool MayBeFor(FundingRow row, PlacePurpose to) =>
        row is { PaymentType: FundingDirection.Incoming, Reverts: null }
        && (row.IntentId is not null && to.IntentId is { } intent
            ? row.IntentId == intent.Value
            : row.FundingId is null || to.SourceId is null || row.FundingId == to.SourceId);

    private static bool MayName(string? reference, string proof) =>
        SameMoney.Names(reference, proof) || SameMoney.Misspells(reference, proof);

    private static bool IsWallet(PaymentRail? rail) =>
        rail is not (null or PaymentRail.Cash or PaymentRail.Bank or PaymentRail.MobileMoney);

    private static bool IsSeen(string key) => Arrival.Behind(new EntityId(default, "", key)) is not null;

    private static RefusedError Seen =>
        new(Codes.Duplicate, "The node has seen this transaction itself. Look for it under Wallets.", "proof");

    private sealed record Entry(string Key, Money Amount, DateOnly On, string? Proof, PaymentRail? Rail);

    private const int SearchedMax = 5_000;
}
