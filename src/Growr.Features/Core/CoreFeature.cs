using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>What all features share: the gate, the audit log, and the tables of both.</summary>
internal sealed class CoreFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Gate>()
        .Made(services => new SignInLimit(services.Get<RequestRates>().OfAddress))
        .Made(_ => new FileTurns(readWithin: TimeSpan.FromSeconds(60)))
        .Service<KeptFiles>(on => [new Func<TenantId, bool>(on.Has)])
        .Service<ApiMetrics>()
        .Service<AccountKeys>(on => [on.Keys, on.PersonKeys.Ring])
        .Service<AuditLog>()
        // An HTTP server adds its own in place of these two.
        .Made(_ => new OwnAddress(() => null)).Made(_ => new RequestRates(0, 0))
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
