using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>How clients fared from the moment when a new primary was writable.</summary>
/// <param name="First">Until any command was acknowledged.</param>
/// <param name="Resumed">Until every organization had an acknowledged command.</param>
/// <param name="LaterStall">The longest silence of any organization after its first answer.</param>
internal sealed record Failover(TimeSpan First, TimeSpan Resumed, TimeSpan LaterStall)
{
    public const string Definition =
        "from the moment when the new primary is writable until every organization has an acknowledged command "
        + "(first: until any has); a later stall is the longest silence after that, until the pair is repaired";

    /// <param name="pulses">Each has had an answer since.</param>
    /// <param name="writable">A timestamp of <see cref="Stopwatch"/>.</param>
    public static Failover Of(IEnumerable<Pulse> pulses, long writable) =>
        Of([.. pulses.Select(pulse => pulse.AnswersSince(writable))]);

    /// <param name="answers">For each organization, the times of its answers since that moment.</param>
    public static Failover Of(TimeSpan[][] answers) => new(
        answers.Min(times => times[0]),
        answers.Max(times => times[0]),
        answers.SelectMany(times => times.Zip(times.Skip(1), (last, next) => next - last)).DefaultIfEmpty().Max());
}
