using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounting;

/// <summary>
/// Sets the classes and provisions of all open months, and returns the table in force. Closed months keep theirs.
/// Under STRICT a table counts once a second admin has sent it too. Sending the table in force rejects a proposal.
/// </summary>
/// <param name="Table">The whole table.</param>
[Needs(Act.MoveLoans)]
internal sealed record SetProvisionTable(ProvisionTable Table) : ApprovingCommand<ProvisionTable>
{
    protected override async Task<ProvisionTable> RunAsync(Call call)
    {
        if (Table.Fault() is { } fault)
            throw new RefusedError(fault);
        call.Node.Release.Require(
            Table.Classes.Any(one => one.FromInstalments is not null) ? Releases.Fourth : Releases.Third);
        var (months, json) = (call.Get<Months>(), Months.Write(Table));
        var isChange = json != Months.Write(await months.TableAsync(call.OwnTenant));
        var counts = isChange && await IsApprovedAsync(call, json);
        var isRepeat = await call.Get<AccountsStore>().DoAsync(async db =>
        {
            if ((await call.Get<DoneCommands>().TakeAsync(db, call.Command, "provisions", json)).OrThrow())
                return true;
            await ProposeAsync(db, call, isChange && !counts ? json : null);
            if (counts)
                await StoreAsync(db, call.Tenant.Value, json);
            return false;
        });
        if (counts || isRepeat)
            await call.Get<Approvals>().TellAsync(call, ApprovalRule.SettingProvisions, Affected.All);
        return await months.TableAsync(call.Tenant);
    }

    private static async Task<bool> IsApprovedAsync(Call call, string json)
    {
        var open = await call.Get<AccountsStore>().DoAsync(db => ProvisionProposalRow.OfAsync(db, call.Tenant));
        ActorId? first = open?.Provisions == json ? new ActorId(open.ProposedBy) : null;
        return await call.Get<Approvals>().AgreeAsync(call, ApprovalRule.SettingProvisions, first) != Approved.NotYet;
    }

    /// <summary>Replaces the open proposal, or removes it if there is no table.</summary>
    private static async Task ProposeAsync(AccountsDb db, Call call, string? json)
    {
        var (open, by) = (await ProvisionProposalRow.OfAsync(db, call.Tenant), call.User.Value);
        if (open is not null && json is not null)
            (open.Provisions, open.ProposedBy) = (json, by);
        else if (open is not null)
            db.Remove(open);
        else if (json is not null)
            db.Add(new ProvisionProposalRow { TenantId = call.Tenant.Value, Provisions = json, ProposedBy = by });
    }

    private static async Task StoreAsync(AccountsDb db, string tenant, string json)
    {
        if (await db.Set<ProvisionRow>().FindAsync(tenant) is { } row)
            row.Provisions = json;
        else
            db.Add(new ProvisionRow { TenantId = tenant, Provisions = json });
    }
}
