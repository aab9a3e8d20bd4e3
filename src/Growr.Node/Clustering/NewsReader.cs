using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>Reads what <see cref="MemberNews"/> points to.</summary>
internal sealed class NewsReader(GrowrNode node, NodeFolder folder, MissedNews missed)
{
    private readonly HashSet<EntityId> _due = [];
    private volatile IReadOnlyList<Organization>? _organizations;

    /// <summary>One call at a time. What a call that fails leaves undone is done by the next one.</summary>
    /// <param name="heard">Entities that stored events.</param>
    /// <param name="looks">Whether to look at the organizations, and for news that was lost.</param>
    public async Task LearnAsync(IEnumerable<EntityId> heard, bool looks)
    {
        _due.UnionWith(heard);
        if (looks)
            _due.UnionWith(missed.Look());
        // The keys of an organization that was just taken in must be known before its issuer is.
        if (_due.Any(id => node.FindOrganization(id.Tenant) is null))
            await Task.Run(folder.Refresh);
        await node.Issuers.LearnAsync([.. _due.Where(id => id.Kind != EntityKinds.Projects).Select(id => id.Tenant)]);
        if (_due.Count > 0)
            node.Actors.EventStream.Publish(new MemberNews([.. _due], OfOrganizations: false));
        _due.Clear();
        if (looks)
            await LearnOrganizationsAsync();
    }

    /// <summary>Safe for many threads.</summary>
    public async Task LearnOrganizationsAsync()
    {
        await Task.Run(folder.Refresh);
        var newest = node.Organizations;
        if (ReferenceEquals(newest, _organizations))
            return;
        // Another member may have accepted a time zone that this system lacks.
        foreach (var organization in newest)
            node.Guard.RequireTimeZone(organization);
        foreach (var organization in newest.Where(one => one.GoingBack is not null))
            node.Guard.OnGoingBack(organization.Id);
        await node.Issuers.LearnNewAsync();
        await node.RefreshAsync();
        _organizations = newest;
    }
}
