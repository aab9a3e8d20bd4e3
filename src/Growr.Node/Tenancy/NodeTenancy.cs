using Growr.Actors.Common;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Node.Tenancy;

/// <summary>
/// What a node does with organizations as a whole: it measures them, limits them and deletes them. Quotas are stored
/// with each organization, deletions in a table beside the journal; what is counted in memory starts again at zero.
/// </summary>
internal sealed class NodeTenancy : IDisposable
{
    public NodeTenancy(GrowrNode node, NodeFolder folder, JournalReader journal)
    {
        Tables = new TenantTables(folder.Journal, folder.Path, node.Features.All<FeatureTable>());
        Quotas = new Quotas(folder.Organizations, Tables, folder.Documents, node.Settings.Clock, node.Actors);
        Deletions = new Deletions(node, folder, Tables, journal);
        Departures = new Departures(folder, Tables);
        if (folder.Homes is not null)
            node.Actors.ActorOf(TrafficActor.Props(Quotas), TrafficActor.Name);
    }

    public TenantTables Tables { get; }

    public Quotas Quotas { get; }

    public Deletions Deletions { get; }

    public Departures Departures { get; }

    public void Dispose()
    {
        foreach (var file in Tables.All.Where(database => database.IsFile)) file.Close();
    }
}
