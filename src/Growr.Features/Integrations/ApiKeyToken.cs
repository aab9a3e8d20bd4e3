namespace Growr.Features.Integrations;

/// <summary>What a program sends as its bearer token. Its beginning lets scanners find one that has leaked.</summary>
/// <param name="Tenant">So that any member of a cluster knows where to pass the request.</param>
/// <param name="Id">Of the key.</param>
/// <param name="Secret">In base64url.</param>
internal sealed record ApiKeyToken(TenantId Tenant, string Id, string Secret)
{
    /// <summary>Null for what does not have the form of a key.</summary>
    public static ApiKeyToken? Read(string? text) =>
        text?.StartsWith(Prefix, StringComparison.Ordinal) == true
        && text[Prefix.Length..].Split('.', 3) is [var id, var secret, var tenant]
        && Ids.IsValid(id) && Ids.IsValid(tenant)
            ? new(new TenantId(tenant), id, secret)
            : null;

    public string Reveal() => $"{Prefix}{Id}.{Secret}.{Tenant}";

    public override string ToString() => $"token of {Id}";

    private const string Prefix = "growr_";
}
