using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>Changes to the table of sightings, each as part of a unit of work on a line.</summary>
internal static class Sightings
{
    /// <summary>How far the time of a block can be from the node's clock.</summary>
    public static readonly TimeSpan ClockMargin = TimeSpan.FromHours(3);

    /// <returns>Whether it was news.</returns>
    public static async Task<bool> NoteAsync(
        AccountsDb db, WalletRow line, IWatchedRail kind, Sighting seen, DateTimeOffset now)
    {
        var place = await db.Places.FindAsync(seen.Place, line.Provider, line.TenantId);
        if (place is { IsPaid: false })
            (place.IsPaid, line.PlacesVersion) = (true, line.PlacesVersion + 1);
        var key = Arrival.IdOf(new(line.TenantId), line.Provider, seen.Proof).Key;
        var row = await db.Sightings.FindAsync(line.TenantId, key);
        if (row is null && (seen.IsGone || (seen.IsOwn && place is { Branch: > Branch.Loans, Owner: null })))
            return false;
        row ??= db.Sightings.Add(new()
        {
            TenantId = line.TenantId,
            Key = key,
            Provider = line.Provider,
            Proof = seen.Proof,
            Hash = SameMoney.TransactionOf(seen.Proof),
            At = seen.At < now ? seen.At.Value : now,
            SeenAt = now,
        }).Entity;
        if (!seen.IsGone && (row.Place, row.Token, row.Units) != (seen.Place, seen.Token, seen.Units))
            Describe(row, kind, seen);
        if (row.Confirmations == 0 && seen is { IsGone: false, Confirmations: > 0 })
            row.MinedAt = seen.At < now ? seen.At : now;
        if (seen.Inputs is not [])
            row.Inputs = string.Join(' ', seen.Inputs);
        (row.Confirmations, row.IsSought) = (seen.IsGone ? 0 : Math.Min(seen.Confirmations, row.Needed), false);
        (row.IsOwn, row.IsUnsure) = (row.IsOwn || seen.IsOwn, row.IsUnsure || seen.IsUnsure);
        row.State = seen.IsGone ? SightState.Gone
            : row.Confirmations < row.Needed ? SightState.Confirming
            : SightState.Confirmed;
        if (db.Entry(row).State == EntityState.Unchanged)
            return false;
        row.MakeDue();
        return true;
    }

    /// <summary>Drops a line's cursor. It begins no later than what is unread or still confirming.</summary>
    public static async Task ReadAgainAsync(AccountsDb db, WalletRow line, DateTimeOffset since)
    {
        var open = await Of(db, line).Where(row => row.State == SightState.Confirming || row.IsSought)
            .Select(row => row.At).ToListAsync();
        since = open.Append(since).Append(line.ReadUntil).Min();
        (line.Cursor, line.Since, line.ReadUntil) = (null, since - ClockMargin, since);
        (line.IsReadAgain, line.Version) = (true, line.Version + 1);
        // A settled invoice is final.
        if (line.Number == 0)
            foreach (var row in await Of(db, line).Where(row => row.At >= since).ToListAsync())
                (row.IsSought, row.Version) = (row.State != SightState.Gone, row.Version + 1);
    }

    /// <summary>The line has come to the present again: what it has not mentioned is in doubt.</summary>
    public static async Task EndReadingAgainAsync(AccountsDb db, WalletRow line)
    {
        line.IsReadAgain = false;
        // This unit of work may have found some.
        foreach (var row in (await Of(db, line).Where(row => row.IsSought).ToListAsync()).Where(row => row.IsSought))
        {
            (row.IsSought, row.State, row.Confirmations) = (false, SightState.Missing, 0);
            row.MakeDue();
        }
    }

    private static void Describe(SightingRow row, IWatchedRail kind, Sighting seen)
    {
        if (kind.SeenToken(seen.Token) is not { } token
            || seen.Units.Length is 0 or > UnitsLengthMax || !seen.Units.All(char.IsAsciiDigit))
            throw new RailTroubleException("A payment has an unknown token or amount. Tell the operator of the node.");
        (row.Place, row.Token, row.Units, row.Digits) = (seen.Place, seen.Token, seen.Units, token.Digits);
        row.Needed = Math.Max(1, kind.ConfirmationsFor(seen.Token, seen.Units));
    }

    private static IQueryable<SightingRow> Of(AccountsDb db, WalletRow line) =>
        db.Sightings.Where(row => row.TenantId == line.TenantId && row.Provider == line.Provider);

    // Of a number of 256 bits.
    private const int UnitsLengthMax = 78;
}
