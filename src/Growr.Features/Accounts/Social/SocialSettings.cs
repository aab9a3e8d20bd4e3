namespace Growr.Features.Accounts.Social;

/// <summary>Whose accounts let people in, besides their own here.</summary>
public sealed record SocialSettings(IReadOnlyList<SocialProvider> Providers);
