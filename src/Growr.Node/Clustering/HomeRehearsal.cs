using Akka.Cluster;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Identity.Schemas;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Clustering;

/// <summary>
/// A member that has never been a home spends most of its first take-over compiling code. So it runs that code ahead,
/// with the largest organization of the others, and again when that has grown enough to have new kinds of events.
/// </summary>
internal sealed class HomeRehearsal(GrowrNode node)
{
    private const int Growth = 4;
    private long _blocks;

    /// <returns>Whether it was due, and has succeeded.</returns>
    public bool TryRun()
    {
        if (Cluster.Get(node.Actors) is not { State.Members.Count: > 1 } cluster
            || !cluster.SelfRoles.Contains(MemberRoles.Tenants) || node.OrganizationsHere.Any())
            return false;
        try
        {
            var (tenant, books, blocks) = node.Books
                .Select(one => (one.Key, one.Value.Handles, Blocks: one.Value.Handles.Sum(LengthOf)))
                .DefaultIfEmpty().MaxBy(one => one.Blocks);
            if (blocks / Growth <= _blocks) return false;
            _blocks = blocks;
            _ = CredentialCategory.All;
            BookRehearsal.Run(node.Actors, node.Journal, tenant, books);
            return true;
        }
        // Whatever is wrong with one organization must not end the members that stand by.
        catch (Exception fault)
        {
            node.Settings.Log.LogWarning(fault, "A take-over could not be prepared, and may be slower");
            return false;
        }
    }

    private static long LengthOf(BookHandle book) => (long)book.Core.Head.LengthBlocks;
}
