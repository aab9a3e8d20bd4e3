using Growr.Actors.Common;

namespace Growr.Host.Tests.Simulation;

/// <summary>The cells of an exported row, by their headings.</summary>
internal sealed class ExportRow(IEnumerable<KeyValuePair<string, object?>> cells) : Dictionary<string, object?>(cells)
{
    /// <summary>False for money that waits, has failed, is taken back, or takes other money back.</summary>
    public bool Counts => this["Status"] is "CONFIRMED" && this.GetValueOrDefault("Takes back") is null;

    public DateOnly On => (DateOnly)this["Value date"]!;

    public decimal Amount(string column = "Amount") => ((Money?)this[column])?.Units() ?? 0;
}
