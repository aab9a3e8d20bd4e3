using Growr.Features.Core.Work;

namespace Growr.Features.Rails;

/// <summary>An organization's account with a provider. The row stays when it is disconnected.</summary>
internal sealed class RailRow
{
    public required string TenantId { get; init; }
    public required string Provider { get; init; }

    /// <summary>A <see cref="RailSetup"/>, sealed; null while it is disconnected.</summary>
    public string? Setup { get; set; }

    /// <summary>The same without secrets, of a disconnected paybill. Its provider still reports to the node.</summary>
    public string? FormerSetup { get; set; }

    /// <summary>From it follows the secret address at which payments are reported.</summary>
    public string AddressId { get; set; } = "";

    /// <summary>The <see cref="AddressId"/> of the time when an admin was last removed or blocked.</summary>
    public string? ExposedAddressId { get; set; }

    /// <summary>Earlier payments were entered in other ways, and are not fetched.</summary>
    public DateTimeOffset ConnectedAt { get; set; }

    /// <summary>After a restore: the provider is not spoken to until an admin connects again.</summary>
    public bool IsPaused { get; set; }
    public long Version { get; set; }
}

/// <summary>When an arrival, a prompt or a payout is looked at again. What it is stands in its events.</summary>
internal sealed class RailItemRow : IVersionedRow
{
    public required string TenantId { get; init; }
    public required string Kind { get; init; }
    public required string Key { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>False while no event of it was seen.</summary>
    public bool IsKnown { get; set; }

    /// <summary>Whether the office's lists show it.</summary>
    public bool IsListed { get; set; }

    /// <summary>Null when nothing is left to do.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>When its provider was last spoken to.</summary>
    public DateTimeOffset? TriedAt { get; set; }

    /// <summary>A <see cref="Payer"/>, sealed. It is removed when the money is booked or gone.</summary>
    public string? Payer { get; set; }

    /// <summary>With the next two, its <see cref="Balances.MovedMoney"/>; null in rows of older releases.</summary>
    public string? Provider { get; set; }
    public long Moved { get; set; }
    public long UnderWay { get; set; }
    public long Version { get; set; }

    public EntityId Entity() => new(new(TenantId), Kind, Key);

    public static RailItemRow New(EntityId id, DateTimeOffset at) =>
        new() { TenantId = id.Tenant.Value, Kind = id.Kind, Key = id.Key, At = at, Provider = "" };

    public object[] PrimaryKey() => [TenantId, Kind, Key];
}

/// <summary>Who has sent money, as far as the provider says.</summary>
/// <param name="Reference">What was typed as the account.</param>
/// <param name="Phone">Digits, masked digits, or their hash.</param>
internal sealed record Payer(string Reference, string Phone)
{
    public override string ToString() => "payer";
}
