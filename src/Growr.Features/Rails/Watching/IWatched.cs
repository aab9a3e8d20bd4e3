namespace Growr.Features.Rails.Watching;

/// <summary>One wallet on a watched rail. Thread-safe. It decides nothing about money.</summary>
internal interface IWatched
{
    /// <summary>An address, which needs no network, or a new invoice; null if the wallet was not reached.</summary>
    Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop);

    /// <summary>What has happened since a cursor; null if nobody was reached. The same cursor may come again.</summary>
    /// <exception cref="RailTroubleException">There is a better reason than that.</exception>
    Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop);
}

/// <summary>An address by its branch and number, or an invoice.</summary>
internal sealed record PlaceWish(Branch Branch, int Number)
{
    /// <summary>Of an invoice, in the token's smallest unit.</summary>
    public string? Units { get; init; }

    /// <summary>Of an invoice.</summary>
    public TimeSpan Lifetime { get; init; }

    /// <summary>The text whose SHA-256 the invoice must have; null for a description without a person.</summary>
    public string? HashedText { get; init; }
}

/// <summary>Where money can be sent.</summary>
/// <param name="Place">As sightings name it: an address in its one form, or the hash of an invoice.</param>
/// <param name="Invoice">Null for an address.</param>
/// <param name="ExpiresAt">Of the invoice.</param>
internal sealed record PayPlace(string Place, string? Invoice = null, DateTimeOffset? ExpiresAt = null);

/// <summary>One question to a rail.</summary>
/// <param name="Cursor">Of the last answer that was stored; null at first, and when admins have it read again.</param>
/// <param name="Since">Without a cursor, reading begins no later than this.</param>
/// <param name="Places">The same object for each poll. It changes only between polls, and on a chain only grows.
/// </param>
internal sealed record Watch(string? Cursor, DateTimeOffset Since, IReadOnlyDictionary<string, WatchedPlace> Places)
{
    /// <summary>The time of the backup from which the node was last restored; null if it never was.</summary>
    public DateTimeOffset? RestoredFrom { get; init; }
}

/// <summary>Where a place comes from.</summary>
/// <param name="Wallet">See <see cref="Wallet.Number"/>; 0 for a typed address.</param>
/// <param name="Branch">Of an address of a wallet.</param>
/// <param name="Number">In that branch.</param>
internal readonly record struct WatchedPlace(int Wallet, Branch Branch, int Number)
{
    /// <summary>When an invoice expires.</summary>
    public DateTimeOffset? Until { get; init; }
}

/// <summary>The answer of a rail. Its news and its cursor are stored together, or not at all.</summary>
/// <param name="Cursor">Whatever the rail needs to go on. It is written whenever it differs.</param>
/// <param name="News">At least once. Of several with one proof the last counts.</param>
internal sealed record Sighted(string Cursor, IReadOnlyList<Sighting> News)
{
    /// <summary>True if the rail has not come to the present yet, and is asked again at once.</summary>
    public bool HasMore { get; init; }

    /// <summary>The wait before the next poll, even if there is more; null for the usual one.</summary>
    public TimeSpan? Pause { get; init; }

    /// <summary>After a restore: true while money may be leaving that the rail has not reported yet.</summary>
    public bool HasUnreadSpends { get; init; }

    /// <summary>Why some payments cannot be found although the rail is read, for admins; null if all can.</summary>
    public string? Trouble { get; init; }

    /// <summary>The last block that was read.</summary>
    public long? Height { get; init; }
}

/// <summary>How one payment stands now. It is told again when that changes, up to the confirmations needed.</summary>
/// <param name="Proof">The transaction, a colon and the place in it; or the hash of an invoice.</param>
/// <param name="Place">Where it went.</param>
/// <param name="Token">A <see cref="RailToken.Name"/>.</param>
/// <param name="Units">Digits, in the token's smallest unit.</param>
/// <param name="Confirmations">0 while it is in no block; 1 for a settled invoice.</param>
/// <param name="IsGone">True if it was replaced or dropped. It may come again.</param>
/// <param name="IsOut">True for money that left. Only an <see cref="ISightingListener"/> hears of it.</param>
internal sealed record Sighting(
    string Proof, string Place, string Token, string Units, int Confirmations, bool IsGone = false, bool IsOut = false)
{
    /// <summary>Ends the proof of money that left only as a fee. It has no place and no units.</summary>
    public const string OnlyFee = ":fee";

    /// <summary>The time of its block or settlement; null for now. That of the first sighting is kept.</summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>True if it was paid from one of the watched places. Only an admin can make it count.</summary>
    public bool IsOwn { get; init; }

    /// <summary>True if the rail is not sure that it is a payment. Only an admin can make it count.</summary>
    public bool IsUnsure { get; init; }

    /// <summary>The coins that it spends. Of money that left, only those of the wallet.</summary>
    public IReadOnlyList<string> Inputs { get; init; } = [];

    /// <summary>The fee of the whole transaction that left, or what the wallet has kept of units that came.</summary>
    public long FeeSat { get; init; }

    /// <summary>How a Lightning payment that left is known.</summary>
    public SpendOrigin Origin { get; init; }
}

/// <summary>How a Lightning payment is known. Its number is stored, and only grows.</summary>
internal enum SpendOrigin
{
    Other,

    /// <summary>The wallet has answered that it is paid, but has not listed its hash.</summary>
    Answer,
    ListWithHash,
    ListWithoutHash,
}

/// <summary>Why a rail cannot be read, in a sentence for admins that has no secret.</summary>
internal sealed class RailTroubleException(string message) : Exception(message);
