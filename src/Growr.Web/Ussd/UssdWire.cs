using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Features.Accounts;
using Growr.Web.Ussd.Gateways;

namespace Growr.Web.Ussd;

/// <summary>
/// One request on its way to its dialogue, which lives with its organization. Answered with a screen.
/// </summary>
/// <param name="EntityId">The dialogue.</param>
/// <param name="User">Whose the number is.</param>
/// <param name="Stamp">See <see cref="Dialler.Stamp"/>.</param>
/// <param name="Step">Where the dialogue is.</param>
/// <param name="Input">May be a PIN.</param>
/// <param name="Sequence">The gateway's count.</param>
/// <param name="LengthMax">Of a screen.</param>
/// <param name="WithinMilliseconds">How long the answer may still take.</param>
internal sealed record Dial(
    EntityId EntityId, ActorId User, string Stamp, DialStep Step, string Input, int? Sequence, int LengthMax,
    int WithinMilliseconds) : IEntityMessage
{
    /// <summary>All accounts of a number that has several; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<DialledAccount>? Accounts { get; init; }

    /// <summary>In the first request of a <see cref="Handover"/>: the stamp with which the PIN has matched.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? MatchedStamp { get; init; }

    /// <summary>The same for a code that has matched.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? MatchedCode { get; init; }

    public override string ToString() => $"{Step} for {EntityId}";
}

/// <summary>One account of the number that dials, with its <see cref="Dialler.Stamp"/>.</summary>
internal sealed record DialledAccount(ActorId User, string Stamp);

/// <summary>What dialogues say, by their names on the wire. Nothing of it is stored.</summary>
internal static class UssdWire
{
    public static IEnumerable<WireType> Types =>
        [new("ussd.dial", typeof(Dial)), new("ussd.screen", typeof(Screen))];
}
