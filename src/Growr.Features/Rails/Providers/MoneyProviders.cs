namespace Growr.Features.Rails.Providers;

/// <summary>The providers that the node has adapters for.</summary>
internal static class MoneyProviders
{
    public static IReadOnlyList<ProviderKind> All { get; } = [Daraja.Kind, MtnMomo.Kind];

    /// <summary>The provider with exactly this name; null if there is none.</summary>
    public static ProviderKind? Named(string name) => All.FirstOrDefault(kind => kind.Name == name);
}
