using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Hosting;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Host.Tests.Features.SampleRail;

/// <summary>
/// A rail that no file of the program knows. A provider reports vouchers to a route, an entity takes each once, a
/// worker copies them into a table, and a use case counts them.
/// </summary>
internal sealed class SampleRailFeature : IFeature
{
    public const string Kind = "vouchers";

    public void AddTo(NodeBuilder node) => node
        .Entity<Voucher, ReportVoucher, VoucherReported>(Kind)
        .Messages([new("vouchers.report", typeof(ReportVoucher)), new("vouchers.reported", typeof(VoucherReported))])
        .Travels(Fate.GoesBack, "vouchers").Events(Fate.GoesBack, Kind)
        .Table<VoucherRow>("vouchers", TableOwner.Organization,
            row => row.HasKey(one => new { one.TenantId, one.Code }))
        .Job<VoucherJob>().Cursor(VoucherJob.Cursor)
        .Endpoint<VoucherEndpoint>()
        .Exported<VoucherFile>()
        .AfterRestore("vouchers", (tables, _) => tables.Run("""UPDATE vouchers SET "IsRestored" = true"""));
}

internal sealed record ReportVoucher(EntityId EntityId, CommandId CommandId, ActorId By) : IEntityCommand;

internal sealed record VoucherReported(EventMeta Meta) : IDomainEvent;

internal sealed record Voucher(EntityId Id, bool IsKnown = false) : IAggregate<Voucher, ReportVoucher, VoucherReported>
{
    public static Voucher Empty(EntityId id) => new(id);

    public Decision<VoucherReported> Decide(ReportVoucher command, EventMeta meta) =>
        IsKnown ? Decision.AlreadyDone<VoucherReported>() : Decision.Accept(new VoucherReported(meta));

    public Voucher Apply(VoucherReported @event) => this with { IsKnown = true };

    public IWire Answer(IEntityQuery query) => new Replies.NotUnderstood(Id, query.GetType().Name);
}

internal sealed class VoucherRow
{
    public required string TenantId { get; init; }

    public required string Code { get; init; }

    public bool IsRestored { get; init; }
}

[Migration("9001_Vouchers")]
internal sealed class VoucherMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.CreateTable(
        "vouchers",
        table => new
        {
            TenantId = table.Column<string>(),
            Code = table.Column<string>(),
            IsRestored = table.Column<bool>(),
        },
        constraints: table => table.PrimaryKey("PK_vouchers", row => new { row.TenantId, row.Code }));
}

internal sealed class VoucherEndpoint(EntityGateway entities) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes => [new("/vouchers/{tenant}/{code}", ReportAsync)];

    private async Task ReportAsync(HttpContext http)
    {
        var id = EntityId.Of(new(http.Value("tenant")), SampleRailFeature.Kind, http.Value("code"));
        (await entities.Send(new ReportVoucher(id, new(Ids.NewRandom()), ActorId.System))).OrThrow();
    }
}

internal sealed class VoucherJob(GrowrNode node, AccountsStore store) : Job<TenantId>("vouchers")
{
    public static readonly Mark<long> Cursor = Mark.Position(SampleRailFeature.Kind);

    private readonly JournalFollower _journal = new(node, store, Cursor);

    public override IReadOnlyCollection<string> Kinds => [SampleRailFeature.Kind];

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop) =>
        await _journal.NextAsync(key, events => Task.FromResult<Func<AccountsDb, Task>?>(db => db.AddRangeAsync(
            events.Where(one => one.Event is VoucherReported)
                .Select(one => new VoucherRow { TenantId = key.Value, Code = one.Entity.Key }), stop)))
            ? Next.Now
            : Next.Done;

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];
}

internal sealed class VoucherFile(AccountsStore store) : IExportedFile
{
    public string Name => "vouchers.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var row in await store.DoAsync(db =>
            db.Set<VoucherRow>().Where(row => row.TenantId == tenant.Value).ToListAsync()))
            yield return new { row.Code };
    }
}

/// <summary>How many vouchers the organization has.</summary>
[Needs(Act.ReadLoans), Named("voucherCount")]
internal sealed record CountVouchers : Query<int>
{
    protected override Task<int> RunAsync(Call call) => call.Get<AccountsStore>()
        .DoAsync(db => db.Set<VoucherRow>().CountAsync(row => row.TenantId == call.Tenant.Value));
}
