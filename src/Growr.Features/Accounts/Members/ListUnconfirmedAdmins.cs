using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>The admins and voters of all organizations who have registered, and wait for `confirmAdmin`.</summary>
[Named("unconfirmedAdmins"), Needs(Act.ManageNode)]
internal sealed record ListUnconfirmedAdmins : ListQuery<CountedPage<User>>
{
    protected override async Task<CountedPage<User>> RunAsync(Call call)
    {
        var admins = await call.Get<AdminAccounts>().UnconfirmedAsync(call.Node);
        return new(this.PageOf(admins, "admin/", admin => admin.Id.Value), admins.Count);
    }
}
