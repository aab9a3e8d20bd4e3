using Growr.Actors.Common;

namespace Growr.Actors.Tests.Common;

internal static class TallyWire
{
    public static IEnumerable<WireType> Types =>
    [
        new("tallies.add", typeof(TallyCommands.Add)),
        new("tallies.add-on", typeof(TallyCommands.AddOn)),
        new("tallies.carry", typeof(TallyCommands.Carry)),
        new("tallies.added", typeof(TallyEvents.Added)),
        new("tallies.frowned", typeof(TallyEvents.Frowned)),
        new("tallies.carry-begun", typeof(TallyEvents.CarryBegun)),
        new("tallies.carry-ended", typeof(TallyEvents.CarryEnded)),
        new("tallies.get", typeof(TallyQueries.Get)),
        new("tallies.counted", typeof(TallyQueries.Counted)),
    ];
}
