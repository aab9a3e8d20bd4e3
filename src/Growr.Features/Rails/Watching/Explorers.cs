namespace Growr.Features.Rails.Watching;

/// <summary>The operator's links to block explorers, by the names of their rails.</summary>
internal sealed record Explorers(Dictionary<string, string> Links)
{
    public const string Hole = "{tx}";

    /// <summary>Where anybody can look a proof up; null without an explorer.</summary>
    public string? UrlOf(string provider, string proof) => Links.GetValueOrDefault(provider)
        ?.Replace(Hole, Uri.EscapeDataString(proof.Split(':')[0]), StringComparison.Ordinal);
}
