using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>How a feature says what becomes of its data when an organization moves, or goes back to a backup.
/// </summary>
internal static class MovingDeclarations
{
    extension(NodeBuilder node)
    {
        /// <summary>An organization's copy contains its rows of these tables.</summary>
        public NodeBuilder Travels(Fate fate, params string[] tables) =>
            node.Add(new StoredKind(Storage.Table, tables, fate));

        /// <summary>
        /// No copy contains these tables, so going back empties them unless they stay. Neither a move nor going back
        /// touches the tables of <see cref="TableOwner.Nobody"/>.
        /// </summary>
        public NodeBuilder StaysBehind(Fate fate, params string[] tables) =>
            node.Add(new StoredKind(Storage.Table, tables, fate, Travels: false));

        /// <summary>The events of these kinds of entity.</summary>
        public NodeBuilder Events(Fate fate, params string[] kinds) =>
            node.Add(new StoredKind(Storage.Events, kinds, fate));

        /// <summary>
        /// The keys in custody whose names begin with this, up to the colon. No destroyed key returns, and an
        /// organization's seeds and data keys always stay.
        /// </summary>
        public NodeBuilder Keys(Fate fate, string kind) => node.Add(new StoredKind(Storage.Keys, [kind], fate));

        public NodeBuilder Documents(Fate fate) => node.Add(new StoredKind(Storage.Documents, ["documents"], fate));

        /// <summary>A column with offsets of the journal, which change when the organization arrives.</summary>
        public NodeBuilder OffsetColumn(string table, string column, string where = "true") =>
            node.Add(new OffsetColumn(table, column, where));

        /// <summary>Changes the rows of a copy before it is written.</summary>
        public NodeBuilder OnLeaving(Action<MovingData> step) => node.Add(new LeavingStep(step));

        /// <summary>Checks or changes the rows of a copy, after the steps of a restore and before any is stored.
        /// </summary>
        public NodeBuilder OnArrival(Action<MovingData> step) => node.Add(new ArrivalStep(step));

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
            features.NamesOf(Storage.Table, said => said.Travels), table => table.Name);

    /// <summary>What stays as it is when an organization goes back.</summary>
    public static List<string> Staying(this NodeFeatures features, Storage storage) =>
        features.NamesOf(storage, said => said.Fate == Fate.Stays);

    private static List<string> NamesOf(this NodeFeatures features, Storage storage, Func<StoredKind, bool> isMeant) =>
        [.. features.All<StoredKind>().Where(said => said.Storage == storage && isMeant(said))
            .SelectMany(said => said.Names)];
}

/// <summary>What becomes of one kind of stored thing when its organization goes back to a backup.</summary>
internal sealed class Fate
{
    private Fate() { }

    public static Fate GoesBack { get; } = new();

    /// <summary>Rows of a copy that have a <c>UserId</c> are still lost with their account, and return with it.
    /// </summary>
    public static Fate Stays { get; } = new();

    public Action<MovingData>? CarryOver { get; private init; }

    /// <summary>It goes back, except for what a step takes from the schema <c>present</c> before the arrival.</summary>
    public static Fate Split(Action<MovingData> carryOver) => new() { CarryOver = carryOver };
}

internal enum Storage { Table, Events, Keys, Documents }

internal sealed record StoredKind(Storage Storage, string[] Names, Fate Fate, bool Travels = true)
{
    /// <summary>The key of a credit record has only its person's ID as a name.</summary>
    public const string RecordKeys = "";

    public static string OfKey(ActorId holder) => holder.Value[..(holder.Value.IndexOf(':') + 1)];
}

internal sealed record OffsetColumn(string Table, string Column, string Where);

internal sealed record LeavingStep(Action<MovingData> Run);

internal sealed record ArrivalStep(Action<MovingData> Run);

internal sealed record ForgettingStep(Action<GrowrNode, TenantId> Run);

internal sealed record OpeningStep(Func<GrowrNode, Task> RunAsync);
