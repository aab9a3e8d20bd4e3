using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounting;

/// <summary>Sets the classes and provisions of all open months. Closed months keep theirs.</summary>
/// <param name="Table">The whole table.</param>
[Needs(Act.MoveLoans)]
internal sealed record SetProvisionTable(ProvisionTable Table) : Command<ProvisionTable>
{
    protected override Task<ProvisionTable> RunAsync(Call call)
    {
        if (Table.Fault() is { } fault)
            throw new RefusedError(fault);
        call.Node.Release.Require(
            Table.Classes.Any(one => one.FromInstalments is not null) ? Releases.Fourth : Releases.Third);
        var (tenant, json) = (call.OwnTenant.Value, Months.Write(Table));
        return call.Get<AccountsStore>().DoAsync(async db =>
        {
            if ((await call.Get<DoneCommands>().TakeAsync(db, call.Command, "provisions", json)).OrThrow())
                return Table;
            if (await db.Set<ProvisionRow>().FindAsync(tenant) is { } row)
                row.Provisions = json;
            else
                db.Add(new ProvisionRow { TenantId = tenant, Provisions = json });
            return Table;
        });
    }
}
