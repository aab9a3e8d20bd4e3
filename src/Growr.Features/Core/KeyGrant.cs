using System.Collections.Immutable;
using System.Text.Json;

namespace Growr.Features.Core;

/// <summary>An API key that was shown and works.</summary>
/// <param name="Id">Of the key.</param>
/// <param name="Owner">The admin who made it.</param>
/// <param name="Rights">All that it may do.</param>
internal sealed record KeyGrant(ActorId Id, ActorId Owner, ImmutableArray<ApiRight> Rights)
{
    /// <summary>The rights that it cannot use, because another admin may have made it in its owner's account.</summary>
    public ImmutableArray<ApiRight> Withheld { get; init; } = [];

    /// <param name="needed">Null for what no key may do.</param>
    /// <returns>Null if it may.</returns>
    public Refusal? RefusalOf(ApiRight? needed) =>
        needed is not { } right ? new(Codes.Forbidden, "An API key cannot do this. Sign in as a person.")
        : Withheld.Contains(right) ? new(Codes.Forbidden, "This API key was made before its admin's account was "
            + "confirmed, so it cannot record money any more. Ask an admin for a new key.")
        : Rights.Contains(right) ? null
        : new(Codes.Forbidden, $"This API key lacks the right {NameOf(right)}. Ask an admin for a key that has it.");

    private static string NameOf(ApiRight right) => JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{right}");
}
