using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>How a feature says what becomes of its data when an organization moves to another node.</summary>
internal static class MovingDeclarations
{
    extension(NodeBuilder node)
    {
        /// <summary>An organization's copy contains its rows of these tables.</summary>
        public NodeBuilder Travels(params string[] tables) => node.Add(new TableTravel(tables, Travels: true));

        /// <summary>No copy contains these tables. Those of <see cref="TableOwner.Nobody"/> always stay.</summary>
        public NodeBuilder StaysBehind(params string[] tables) => node.Add(new TableTravel(tables, Travels: false));

        /// <summary>A column with offsets of the journal, which change when the organization arrives.</summary>
        public NodeBuilder OffsetColumn(string table, string column, string where = "true") =>
            node.Add(new OffsetColumn(table, column, where));

        /// <summary>Changes the rows of a copy before it is written.</summary>
        public NodeBuilder OnLeaving(Action<MovingData> step) => node.Add(new LeavingStep(step));

        /// <summary>Checks or changes the rows of a copy, after the steps of a restore and before any is stored.
        /// </summary>
        public NodeBuilder OnArrival(Action<MovingData> step) => node.Add(new ArrivalStep(step));

        /// <summary>An organization that goes back to a backup keeps its present rows of these tables.</summary>
        public NodeBuilder OutlastsGoingBack(params string[] tables) => node.Add(new OutlastingTables(tables));

        /// <summary>Takes other things over from the schema <c>present</c>, before the steps of an arrival.</summary>
        public NodeBuilder OnGoingBack(Action<MovingData> step) => node.Add(new CarryOverStep(step));

        /// <summary>Drops what a service remembers of an organization that has gone back. Every process does it.
        /// </summary>
        public NodeBuilder Forgets<T>(Action<T, TenantId> forget) where T : notnull =>
            node.Add(new ForgettingStep((on, tenant) => forget(on.Get<T>(), tenant)));

        /// <summary>Work of a start that is done again when a running node has taken in an organization.</summary>
        public NodeBuilder BeforeServingAndAfterArrival(Func<GrowrNode, Task> work) =>
            node.BeforeServing(work).Add(new OpeningStep(work));
    }

    public static IEnumerable<FeatureTable> TravellingTables(this NodeFeatures features) =>
        features.All<FeatureTable>().IntersectBy(
            features.All<TableTravel>().Where(said => said.Travels).SelectMany(said => said.Tables),
            table => table.Name);
}

internal sealed record TableTravel(string[] Tables, bool Travels);

internal sealed record OffsetColumn(string Table, string Column, string Where);

internal sealed record LeavingStep(Action<MovingData> Run);

internal sealed record ArrivalStep(Action<MovingData> Run);

internal sealed record OutlastingTables(string[] Names);

internal sealed record CarryOverStep(Action<MovingData> Run);

internal sealed record ForgettingStep(Action<GrowrNode, TenantId> Run);

internal sealed record OpeningStep(Func<GrowrNode, Task> RunAsync);
