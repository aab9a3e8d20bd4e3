namespace Growr.Features.Rails.Watching;

/// <summary>A wallet that two admins have connected, now or earlier.</summary>
/// <param name="Tenant">Whose.</param>
/// <param name="Kind">Its rail.</param>
/// <param name="Number">From 1 for each organization and rail. Number 0 has no settings: through it a chain is
/// watched, for all wallets and typed addresses.</param>
/// <param name="Settings">By their names; none is empty.</param>
internal sealed record Wallet(
    TenantId Tenant, IWatchedRail Kind, int Number, IReadOnlyDictionary<string, string> Settings)
{
    /// <summary>A keyed hash of <see cref="WalletCheck.Account"/>, which events may contain.</summary>
    public string Account { get; init; } = "";

    /// <summary>Keyed hashes of <see cref="WalletCheck.Keys"/>.</summary>
    public IReadOnlyDictionary<Branch, string> Keys { get; init; } = new Dictionary<Branch, string>();

    public DateTimeOffset ConnectedAt { get; init; }

    /// <summary>False once it was replaced, disconnected or restored: it is watched, and gives no new place.</summary>
    public bool IsCurrent { get; init; }

    /// <summary>After a restore: it is not spoken to until admins let the rail go on.</summary>
    public bool IsPaused { get; init; }

    public override string ToString() => $"{Kind.Name} wallet {Number} of {Tenant}";
}
