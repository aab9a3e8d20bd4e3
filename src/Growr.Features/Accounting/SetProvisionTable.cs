using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Accounting;

/// <summary>
/// Sets the classes and provisions of all open months, and returns the table in force. Closed months keep theirs.
/// Under STRICT a table counts once a second admin has sent it too. Sending the table in force rejects a proposal.
/// </summary>
/// <param name="Table">The whole table.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SetProvisionTable(ProvisionTable Table) : ApprovingCommand<ProvisionTable>
{
    protected override async Task<ProvisionTable> RunAsync(Call call)
    {
        if (Table.Fault() is { } fault)
            throw new RefusedError(fault);
        var months = call.Get<Months>();
        var json = Months.Write(Table);
        var kind = new ProvisionTableProposal(json);
        if (json == Months.Write(await months.TableAsync(call.OwnTenant)))
            await call.Get<Proposals>().RejectAsync(call, kind, call.Tenant.Value);
        else
            await call.Get<Proposals>().SubmitAsync(call, kind, call.Tenant.Value, json);
        return await months.TableAsync(call.Tenant);
    }
}
