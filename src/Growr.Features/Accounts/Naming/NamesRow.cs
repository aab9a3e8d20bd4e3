namespace Growr.Features.Accounts.Naming;

/// <summary>The names that the operator has given an organization. Unique indexes keep each to one owner.</summary>
internal sealed class NamesRow
{
    public required string TenantId { get; init; }
    public string? SmsSender { get; set; }
    public string? MailName { get; set; }
    public string? HostName { get; set; }

    /// <summary>See <see cref="NameRules.KeyOf"/>.</summary>
    public string? SmsKey { get; set; }

    /// <inheritdoc cref="SmsKey"/>
    public string? MailKey { get; set; }
}

/// <summary>
/// A host name that an organization has or had. Its certificate and its DNS record outlast the setting, and must not
/// lead to the sign-in of the whole node then.
/// </summary>
internal sealed class HostNameRow
{
    public required string Name { get; init; }
}
