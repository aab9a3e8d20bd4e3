using Growr.Features.Core.Repeats;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>What all features share: the gate, the audit log, and the tables of both.</summary>
internal sealed class CoreFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Made(StoreOf).Preparing(on => on.Get<AccountsStore>().MigrateAsync())
        .Made(on => new SpareCache(on.Get<AccountsStore>().DropCache))
        .Service<Gate>().Service<RepeatGuard>().Service<CommandReceipts>()
        .Made(on => new SignInLimit(on.Get<RequestRates>().OfAddress))
        .Made(_ => new FileTurns(readWithin: TimeSpan.FromSeconds(60)))
        .Service<KeptFiles>(on => [new Func<TenantId, bool>(on.Has)])
        .Service<ApiMetrics>()
        .Service<AccountKeys>(on => [on.Keys, on.PersonKeys.Ring, KeyOwners.Of(on)])
        .Service<AuditLog>()
        .Service<OwnAddress>()
        // The feature of HTTP adds its own rates in place of these.
        .Made(_ => new RequestRates(0, 0))
        .Carried(CarriedAudit.Rehash).CarriedAnywhere(OfficeReasons.Carry)
        .Forgets<AccountKeys>((keys, tenant) => keys.Forget(tenant)).Forgets<AuditLog>((log, _) => log.ForgetEnds())
        .Travels(Fate.Split(KeepBoth), CarriedAnswers.Table)
        .Travels(Fate.Stays, "audit").Travels(Fate.GoesBack, Mark.Table)
        // A paper is the evidence of what was signed, also for a loan that is lost. The export has it.
        .Documents(Fate.Stays)
        .Table<AuditRow>("audit", Entries, entry => entry.HasKey(row => new { row.TenantId, row.Seq }))
        .Table<CommandReceipt>(CommandReceipts.Table, TableOwner.Nobody, receipt => receipt.HasKey(row => row.Id))
        .AfterRestore(CommandReceipts.Table, (tables, _) => CommandReceipts.ForgetNewest(tables))
        .Table<CarriedRow>(CarriedAnswers.Table, TableOwner.Organization,
            answer => answer.HasKey(row => new { row.TenantId, row.Id }))
        .Table<MarkRow>(Mark.Table, TableOwner.Organization, follower =>
        {
            follower.HasKey(row => new { row.TenantId, row.Name });
            follower.Property(row => row.Offset).IsConcurrencyToken();
        });

    private static void KeepBoth(MovingData data) =>
        data.Tables.Run("INSERT OR IGNORE INTO carried SELECT * FROM present.carried");

    private static AccountsStore StoreOf(GrowrNode node)
    {
        var fence = node.PersonKeys.Ring is { IsShared: true } ring ? new SealingFence(ring) : null;
        return AccountsStore.Of(
            node.Features, node.Settings.DataFolder, node.Settings.Database, node.DatabaseHolder, fence);
    }

    // Entries of all organizations are stored together, so a refusal would fail the requests of others.
    private static TableOwner Entries => TableOwner.Organization with
    {
        InsteadOfRefusal = """DELETE FROM audit WHERE "TenantId" = NEW."TenantId" AND "Seq" = NEW."Seq" """,
    };
}
