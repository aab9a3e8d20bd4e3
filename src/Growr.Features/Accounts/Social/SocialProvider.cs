using System.Text.Json;

namespace Growr.Features.Accounts.Social;

/// <summary>Somebody whose accounts are let in here: an OpenID Connect provider, and this node as its client.</summary>
public sealed record SocialProvider
{
    /// <summary>As clients of the API name it, such as google.</summary>
    public required string Name { get; init; }

    /// <summary>What its tokens call it; https, unless on loopback.</summary>
    public required Uri Issuer { get; init; }
    public required string ClientId { get; init; }
    public required string ClientSecret { get; init; }

    /// <summary>Where people may be sent back to, letter by letter.</summary>
    public required IReadOnlyList<string> RedirectUris { get; init; }

    public override string ToString() => $"provider {Name}";

    /// <summary>Reads the file that <c>--social</c> names: a JSON array of providers.</summary>
    /// <exception cref="UserError">It is not there, or is none.</exception>
    public static IReadOnlyList<SocialProvider> Read(string path)
    {
        try
        {
            var read = JsonSerializer.Deserialize<List<SocialProvider>>(GivenFile.Text(path), WireTypes.JsonOptions()) ?? [];
            return read.TrueForAll(IsRight) && read.Select(one => one.Name).Distinct().Count() == read.Count ? read : throw Wrong(path);
        }
        catch (Exception fault) when (fault is JsonException or IOException) { throw Wrong(path); }
    }

    private static bool IsRight(SocialProvider one) =>
        Ids.IsValid(one.Name) && one.Issuer.IsAbsoluteUri && IsSafe(one.Issuer) && one.ClientId.Length > 0 && one.RedirectUris.Count > 0
        && one.RedirectUris.All(uri => Uri.TryCreate(uri, UriKind.Absolute, out var to) && IsSafe(to));

    internal static bool IsSafe(Uri at) => at.Scheme == "https" || at.Scheme == "http" && at.IsLoopback;

    private static UserError Wrong(string path) => new(
        $"{path} is not a list of OpenID Connect providers. Write [{{\"name\", \"issuer\", \"clientId\", "
            + "\"clientSecret\", \"redirectUris\": [...]}], with https addresses.", UserError.Usage);
}
