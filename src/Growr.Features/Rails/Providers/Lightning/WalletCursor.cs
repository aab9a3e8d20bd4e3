using System.Collections.Immutable;
using System.Text.Json;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// How far a wallet has been read. Wallets list by the time when an invoice was made, not when it was paid. So each
/// poll reads the last hours, and now and then a sweep reads all invoices that could still have been paid.
/// </summary>
/// <param name="Since">Payments out before this do not concern the node.</param>
/// <param name="SweptAt">When the last complete sweep began.</param>
internal sealed record WalletCursor(DateTimeOffset Since, DateTimeOffset? SweptAt = null)
{
    /// <summary>The backup of the last restore. Until <see cref="LostUntil"/>, the node has lost what it did.</summary>
    public DateTimeOffset? LostFrom { get; init; }

    public DateTimeOffset? LostUntil { get; init; }

    /// <summary>True until attempts are listed a second time, when the lost node's requests have run out.</summary>
    public bool AwaitsLateRequests { get; init; }

    /// <summary>The list that is being read; null when the present is reached.</summary>
    public WalletPass? Pass { get; init; }

    /// <summary>Paid invoices that only a look-up has shown, by their hashes.</summary>
    public ImmutableSortedDictionary<string, Settlement> LookedUp { get; init; } =
        ImmutableSortedDictionary<string, Settlement>.Empty;

    /// <summary>Coinos lists a payment as settled while it is on its way, and deletes it if it fails.</summary>
    public ImmutableList<UnprovenPayment> Unproven { get; init; } = [];

    /// <summary>False if release 1.2.0 has written it, which ignored some entries.</summary>
    public bool ReportsAll { get; init; }

    public static WalletCursor Begin(Watch watch, bool isSweepDue, DateTimeOffset now)
    {
        var last = watch.Cursor is null
            ? new(watch.Since) { ReportsAll = true }
            : JsonSerializer.Deserialize<WalletCursor>(watch.Cursor)!;
        if (watch.RestoredFrom is { } backup && backup != last.LostFrom)
            return last with { LostFrom = backup, LostUntil = now, AwaitsLateRequests = true, Pass = Attempts(backup) };
        // Older income that is listed only after the first balance would look like a shortfall.
        if (last is { ReportsAll: false, Pass: not { IsOfAttempts: true } })
            return last with { ReportsAll = true, Pass = last.SweepAt(now) };
        return last is { AwaitsLateRequests: true, Pass: null, LostFrom: { } from } && now >= last.LostUntil + Late
            ? last with { AwaitsLateRequests = false, Pass = Attempts(from) }
            : last with { Pass = last.Pass ?? (isSweepDue ? last.SweepAt(now) : last.PassAt(now)) };

        static WalletPass Attempts(DateTimeOffset backup) => new(backup - Recent) { IsOfAttempts = true };
    }

    /// <summary>Follows the payments without a preimage through a page that <see cref="Pass"/> has asked for.</summary>
    /// <returns>At the end of the list, also those that it no longer has.</returns>
    public (WalletCursor Cursor, List<Sighting> Vanished) Follow(IReadOnlyList<WalletEntry> page, DateTimeOffset now)
    {
        if (Pass is not { IsOfAttempts: false } pass) return (this, []);
        var paid = page.Where(one => one is { IsOut: true, IsSettled: true, Hash: not "" }).ToList();
        var unproven = paid.Where(one => !one.Proves(one.Hash))
            .Select(one => new UnprovenPayment(one.Hash, one.AsMoneyOut(now).Units, one.CreatedAt));
        var isLast = pass.After(page) is null;
        var absent = Unproven.ExceptBy(paid.Select(one => one.Hash), one => one.Hash)
            .Select(one => pass.LastId is null ? one with { IsSought = one.At > pass.From } : one)
            .ToLookup(one => isLast && one.IsSought);
        var kept = unproven.Concat(absent[false]).Where(one => one.At > now - Stuck).OrderByDescending(one => one.At);
        return (this with { Unproven = [.. kept.Take(UnprovenMax)] }, [.. absent[true].Select(one => one.AsGone())]);
    }

    /// <summary>Whether the reading has yet to find a payment that may have failed just now.</summary>
    public bool MissesPayment(DateTimeOffset now) => Unproven.Exists(one => one.IsSought && one.At > now - SweepEvery);

    /// <summary>Goes on after such a page, or ends the reading there if the rest is known.</summary>
    public WalletCursor After(IReadOnlyList<WalletEntry> page, bool isRestKnown, DateTimeOffset now) =>
        Pass!.After(page) is { } next && !isRestKnown ? this with { Pass = next }
        // A reading that an outage has interrupted does not reach the present.
        : Pass.IsOfAttempts || (Pass.SweepBeganAt ?? SweptAt) + Recent < now ? this with { Pass = SweepAt(now) }
        : this with { Pass = null, SweptAt = Pass.SweepBeganAt ?? SweptAt };

    /// <summary>Adds look-ups, and forgets those that the list names itself or that no sweep reaches again.</summary>
    public WalletCursor With(IEnumerable<WalletEntry> lookedUp, IEnumerable<string> listed, Watch watch) => this with
    {
        LookedUp = LookedUp.RemoveRange(listed)
            .RemoveRange(LookedUp.Where(one => !watch.Places.ContainsKey(one.Key) && !(one.Value.At >= SweptAt - Stuck))
                .Select(one => one.Key))
            .SetItems(lookedUp.Select(one => KeyValuePair.Create(one.Hash, one.Settlement))),
    };

    public bool IsLost(DateTimeOffset? at) => LostFrom - InvoiceChecks.ClockSkewMax <= at && at <= LostUntil;

    /// <summary>Whether a payment that the wallet began then may be one that the lost node has asked for.</summary>
    public bool MayBeLostRequest(DateTimeOffset? at) =>
        LostFrom - InvoiceChecks.ClockSkewMax <= at && at <= LostUntil + Late;

    public string Write() => JsonSerializer.Serialize(this);

    private WalletPass PassAt(DateTimeOffset now) =>
        SweptAt is { } swept && swept <= now && now < swept + SweepEvery ? new(swept - Recent) : SweepAt(now);

    private WalletPass SweepAt(DateTimeOffset now)
    {
        var last = SweptAt ?? Since;
        var reach = ReportsAll && SweptAt?.UtcDateTime.Date == now.UtcDateTime.Date ? Payable : Stuck;
        return new((last < now ? last : now) - reach) { SweepBeganAt = now };
    }

    private const int UnprovenMax = 100;

    /// <summary>Alby Hub carries out a request that is up to six hours old, whatever its expiry.</summary>
    private static readonly TimeSpan Late = TimeSpan.FromHours(6) + InvoiceChecks.ClockSkewMax;

    private static readonly TimeSpan SweepEvery = TimeSpan.FromMinutes(10);

    /// <summary>An hour in which invoices are usually paid, and an hour of overlap.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromHours(2);
    private static readonly TimeSpan Payable = InvoiceChecks.LifetimeMax + TimeSpan.FromDays(1) + Recent;

    /// <summary>A payment can hang on its route for 2,016 blocks. This is read once a day.</summary>
    private static readonly TimeSpan Stuck = Payable + TimeSpan.FromDays(15);
}

/// <summary>A payment that the list calls settled, without its preimage.</summary>
/// <param name="Hash">Of its invoice.</param>
/// <param name="Units">In satoshis.</param>
/// <param name="At">When the wallet began it.</param>
/// <param name="IsSought">True if the present reading should have it, and has not shown it yet.</param>
internal sealed record UnprovenPayment(string Hash, string Units, DateTimeOffset? At, bool IsSought = false)
{
    public Sighting AsGone() => new(Hash, "", TokenAmount.Bitcoin, Units, 0, IsGone: true, IsOut: true);
}
