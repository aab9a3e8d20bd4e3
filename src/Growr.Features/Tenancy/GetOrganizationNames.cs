using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Naming;
using Growr.Features.Core.Store;

namespace Growr.Features.Tenancy;

/// <summary>The names under which an organization appears; null if there is no such organization.</summary>
[Named("organizationNames"), Needs(Act.ManageNode)]
internal sealed record GetOrganizationNames(TenantId Id) : Query<OrganizationNames?>
{
    protected override async Task<OrganizationNames?> RunAsync(Call call) =>
        call.Node.FindOrganization(Id) is null ? null : await OrganizationNames.ReadAsync(call, Id);
}

/// <summary>The names under which an organization appears. Where one is null, the node's own is used.</summary>
/// <param name="SmsSender">The sender of its text messages, except reminders.</param>
/// <param name="MailName">The name in front of the node's address in its e-mails.</param>
/// <param name="HostName">Where it has its own front page, and only its own people sign in.</param>
internal sealed record OrganizationNames(string? SmsSender, string? MailName, string? HostName)
{
    internal static async Task<OrganizationNames> ReadAsync(Call call, TenantId id)
    {
        var row = await call.Get<AccountsStore>().DoAsync(async db => await db.Names.FindAsync(id.Value));
        return new(row?.SmsSender, row?.MailName, row?.HostName);
    }
}
