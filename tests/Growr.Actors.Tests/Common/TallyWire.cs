using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

[JsonSerializable(typeof(TallyCommands.Add))]
[JsonSerializable(typeof(TallyCommands.AddOn))]
[JsonSerializable(typeof(TallyCommands.Carry))]
[JsonSerializable(typeof(TallyEvents.Added))]
[JsonSerializable(typeof(TallyEvents.Frowned))]
[JsonSerializable(typeof(TallyEvents.CarryBegun))]
[JsonSerializable(typeof(TallyEvents.CarryEnded))]
[JsonSerializable(typeof(TallyQueries.Get))]
[JsonSerializable(typeof(TallyQueries.Counted))]
internal sealed partial class TallyJson : JsonSerializerContext;

internal static class TallyWire
{
    private static readonly TallyJson Json = new(WireTypes.JsonOptions());

    public static IEnumerable<WireType> Types =>
    [
        new("tallies.add", typeof(TallyCommands.Add), Json),
        new("tallies.add-on", typeof(TallyCommands.AddOn), Json),
        new("tallies.carry", typeof(TallyCommands.Carry), Json),
        new("tallies.added", typeof(TallyEvents.Added), Json),
        new("tallies.frowned", typeof(TallyEvents.Frowned), Json),
        new("tallies.carry-begun", typeof(TallyEvents.CarryBegun), Json),
        new("tallies.carry-ended", typeof(TallyEvents.CarryEnded), Json),
        new("tallies.get", typeof(TallyQueries.Get), Json),
        new("tallies.counted", typeof(TallyQueries.Counted), Json),
    ];
}
