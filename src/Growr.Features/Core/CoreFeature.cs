using Growr.Node.Hosting;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;

namespace Growr.Features.Core;

/// <summary>What all features share: the gate, the audit log, and the tables of both.</summary>
internal sealed class CoreFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Gate>()
        .Made(_ => new SignInLimit(0))
        .Made(_ => new FileTurns(readWithin: TimeSpan.FromSeconds(60)))
        .Made(_ => new OwnAddress(() => null))
        .Service<ApiMetrics>()
        .Service<AccountKeys>(on => [on.Keys, on.PersonKeys.Ring])
        .Service<AuditLog>()
        .Table<AuditRow>("audit", Entries, entry => entry.HasKey(row => new { row.TenantId, row.Seq }))
        .Table<FollowerRow>("followers", TableOwner.Organization, follower =>
        {
            follower.HasKey(row => new { row.TenantId, row.Name });
            follower.Property(row => row.Offset).IsConcurrencyToken();
        });

    // Entries of all organizations are stored together, so a refusal would fail the requests of others.
    private static TableOwner Entries => TableOwner.Organization with
    {
        InsteadOfRefusal = """DELETE FROM audit WHERE "TenantId" = NEW."TenantId" AND "Seq" = NEW."Seq" """,
    };
}
