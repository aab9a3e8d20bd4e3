using System.Collections.Immutable;
using System.Text.Json;

namespace Growr.Features.Core;

/// <summary>An API key that was shown and works.</summary>
/// <param name="Id">Of the key.</param>
/// <param name="Owner">The admin who made it.</param>
/// <param name="Rights">All that it may do.</param>
internal sealed record KeyGrant(ActorId Id, ActorId Owner, ImmutableArray<ApiRight> Rights)
{
    /// <param name="needed">Null for what no key may do.</param>
    /// <returns>Null if it may.</returns>
    public Refusal? RefusalOf(ApiRight? needed) =>
        needed is not { } right ? new(Codes.Forbidden, "An API key cannot do this. Sign in as a person.")
        : Rights.Contains(right) ? null
        : new(Codes.Forbidden, $"This API key lacks the right {NameOf(right)}. Ask an admin for a key that has it.");

    private static string NameOf(ApiRight right) => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{right}");
}
