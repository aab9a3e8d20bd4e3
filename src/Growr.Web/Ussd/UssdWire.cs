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
    public override string ToString() => $"{Step} for {EntityId}";
}

/// <summary>What dialogues say, by their names on the wire. Nothing of it is stored.</summary>
internal static class UssdWire
{
    public static IEnumerable<WireType> Types =>
        [new("ussd.dial", typeof(Dial)), new("ussd.screen", typeof(Screen))];
}
