using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Clustering;
using Growr.Node.Hosting;
using Growr.Node.Outbound;
using Growr.Node.Tenancy;

namespace Growr.Node.Running;

/// <summary>What every node has, whichever entities live on it.</summary>
internal sealed class NodeBasics : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Messages(CommonWire.Types).Messages(MemberWire.Types)
        .Actor(EntityKinds.Homes, (on, id) => HomeOf(id, on.Homes!), when: on => on.Homes is not null)
        .Made(on => new EntityGateway(on.Router, GrowrNode.Deadline))
        .Made(on => new JournalReader(on.Actors, on.Folder.Journal)
        {
            Unreadable = (tenant, fault) => on.Guard.StopIfDamaged(tenant, fault),
        })
        .Made(on => new OutsideWeb(on.Settings))
        .Made(on => new NodeTenancy(on, on.Folder, on.Journal))
        .Made(ReadinessOf);

    private static Props HomeOf(EntityId slot, MemberHomes homes) => Props.Create(() => new SlotHomeActor(slot, homes));

    private static Readiness ReadinessOf(GrowrNode node) => new(
    [
        new NodePart("the database", () => AskDatabasesAsync(node))
        {
            Cause = () => node.Folder.Databases.Any(watch => watch.IsUnsafe) ? "a database with safe settings"
                : node.Folder.Databases.Any(watch => watch.AwaitsStandby) ? "the database's standby"
                : null,
        },
        node.Homes is { } homes
            ? new NodePart("the cluster", homes.AnswerAsync)
            : new NodePart("the loans and payments", () => AskEntityAsync(node)),
        new NodePart("the books", () =>
            node.Books.Values.FirstOrDefault(books => books is { IsWritten: true, IsClosed: false })?.AnswerAsync()
            ?? Task.CompletedTask),
        .. node.Get<IEnumerable<NodePart>>(),
    ]);

    private static Task AskDatabasesAsync(GrowrNode node)
    {
        _ = node.Folder.Journal.NewestOffset();
        return Task.WhenAll(node.Folder.Databases.Select(database => database.RequireWritableAsync()));
    }

    /// <summary>Asks an entity that never gets a command. It is made as every other one, and stays in memory.</summary>
    private static Task AskEntityAsync(GrowrNode node)
    {
        var tenant = node.Books.Keys.FirstOrDefault(new TenantId("health"));
        return node.Entities.HasDone(EntityId.Of(tenant, EntityKinds.Loans, "health"), new CommandId("health"));
    }
}
