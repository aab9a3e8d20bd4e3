using Growr.Actors.Rails;
using Growr.Features.Core.Work;

namespace Growr.Features.Rails.Watching;

/// <summary>A <see cref="Wallet"/>, and how far it was read. It is never removed.</summary>
internal sealed class WalletRow
{
    public required string TenantId { get; init; }
    public required string Provider { get; init; }
    public required int Number { get; init; }

    /// <summary>A <see cref="WalletSetup"/>, sealed; null for number 0.</summary>
    public string? Setup { get; set; }

    public DateTimeOffset ConnectedAt { get; init; }
    public bool IsCurrent { get; set; }
    public bool IsPaused { get; set; }

    /// <summary>Whether it may have given addresses that a restore has lost.</summary>
    public bool IsRestored { get; set; }

    public string? Cursor { get; set; }

    /// <summary>See <see cref="Watch.Since"/>.</summary>
    public DateTimeOffset Since { get; set; }

    /// <summary>Everything before this was read.</summary>
    public DateTimeOffset ReadUntil { get; set; }

    /// <summary>True while rows may be <see cref="SightingRow.IsSought"/>.</summary>
    public bool IsReadAgain { get; set; }

    public long? Height { get; set; }
    public string? Trouble { get; set; }
    public DateTimeOffset? TroubleSince { get; set; }

    /// <summary>Grows whenever one of the places that it watches is added, given or paid.</summary>
    public long PlacesVersion { get; set; }

    public long Version { get; set; }

    /// <summary>Whether it matters that its rail is not offered. A rail without a wallet can be given up.</summary>
    public bool IsMissed(DateTimeOffset now) => IsCurrent || ReadUntil > now.AddDays(-7);

    /// <summary>A former wallet may be gone for good. After a week it is still asked, but alarms nobody.</summary>
    public bool IsSilent(DateTimeOffset now) =>
        Trouble is not null && (Number == 0 || IsCurrent || TroubleSince > now.AddDays(-7));
}

/// <summary>What an admin has entered, with the keyed hashes of its <see cref="WalletCheck"/>.</summary>
internal sealed record WalletSetup(
    Dictionary<string, string> Settings, string Account, Dictionary<Branch, string> Keys, string? Label)
{
    public override string ToString() => "setup of a wallet";
}

/// <summary>Keyed hashes of a key that was connected, and of its organization. They outlive that.</summary>
internal sealed class WalletKeyRow
{
    public required string Id { get; init; }
    public required string Holder { get; init; }
}

/// <summary>An address or invoice that is watched.</summary>
internal sealed class PlaceRow
{
    public required string TenantId { get; init; }
    public required string Provider { get; init; }
    public required string Place { get; init; }
    public int Wallet { get; set; }
    public Branch Branch { get; set; }
    public int Number { get; set; }

    /// <summary>One of <see cref="Watching.Wallet.Keys"/>; null for invoices and typed addresses.</summary>
    public string? KeyId { get; set; }

    /// <summary>The <see cref="WalletRow.PlacesVersion"/> from which it is watched like this.</summary>
    public long AddedIn { get; set; }

    /// <summary>Its purpose and token as one text; null until it is given.</summary>
    public string? Owner { get; set; }

    /// <summary>Of the <see cref="Expected"/> with which it was first given.</summary>
    public string? Code { get; set; }

    /// <summary>The end of an invoice.</summary>
    public DateTimeOffset? Until { get; set; }

    public bool IsPaid { get; set; }
}

/// <summary>Leads from a place to its quotes, and from a code to its organization.</summary>
internal sealed class PlaceCodeRow
{
    public required string Code { get; init; }
    public required string TenantId { get; init; }
    public required string Place { get; init; }
    public required DateTimeOffset At { get; init; }
    public required DateTimeOffset Until { get; init; }
}

/// <summary>
/// The last sighting of one payment, which is stored with the cursor. Its <see cref="Arrival"/> is told from here, so
/// one that cannot answer loses nothing and holds up no other.
/// </summary>
internal sealed class SightingRow : IVersionedRow
{
    public required string TenantId { get; init; }
    public required string Key { get; init; }
    public required string Provider { get; init; }
    public required string Proof { get; init; }
    public required string? Hash { get; init; }

    /// <summary>When the money moved.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>When the node first heard of it.</summary>
    public required DateTimeOffset SeenAt { get; init; }

    /// <summary>When it last got its first confirmation; null before that, or if release 1.2.0 noted it.</summary>
    public DateTimeOffset? MinedAt { get; set; }

    /// <summary>The coins that it spends, with spaces between them; null if the rail names none.</summary>
    public string? Inputs { get; set; }

    /// <summary>The <see cref="Quotes.KeyOf"/> of the quote that covers its <see cref="QuotedUnits"/>.</summary>
    public string? Quote { get; set; }

    public string? QuotedUnits { get; set; }

    public string Place { get; set; } = "";
    public string Token { get; set; } = "";
    public string Units { get; set; } = "";
    public int Digits { get; set; }
    public int Confirmations { get; set; }
    public int Needed { get; set; }
    public SightState State { get; set; }
    public bool IsOwn { get; set; }
    public bool IsUnsure { get; set; }

    /// <summary>True while its rail is read again, and has not mentioned it.</summary>
    public bool IsSought { get; set; }

    public string? ProjectKey { get; set; }
    public string? LoanKey { get; set; }
    public string? IntentId { get; set; }

    /// <summary>Whether it needs an admin.</summary>
    public bool IsListed { get; set; }

    /// <summary>Whether the last look at it failed.</summary>
    public bool IsDelayed { get; set; }

    /// <summary>Null when nothing is left to do.</summary>
    public DateTimeOffset? DueAt { get; set; }

    public DateTimeOffset? LookedAt { get; set; }

    public long Version { get; set; }

    public EntityId Entity() => new(new(TenantId), EntityKinds.Arrivals, Key);

    public TokenAmount Tokens() => new(Token, Units, Digits);

    /// <summary>Whether two transactions spend the same coin, so that only one of them can be mined.</summary>
    public bool SharesCoinWith(SightingRow other) => Hash != other.Hash && Inputs is not null
        && other.Inputs is not null && Inputs.Split(' ').Intersect(other.Inputs.Split(' ')).Any();

    public void MakeDue() => (DueAt, Version) = (DateTimeOffset.UnixEpoch, Version + 1);

    public object[] PrimaryKey() => [TenantId, Key];
}
