using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Operating;

/// <summary>
/// E-mails and text messages that wait to be sent, without their receivers and texts. Those that were given up are only
/// in the log.
/// </summary>
/// <param name="Failed">True for only those that were tried and not taken.</param>
[Named("outbox"), Needs(Act.ManageNode), Costly]
internal sealed record ListOutbox(bool Failed = false) : ListQuery<Page<UnsentMessage>>
{
    protected override async Task<Page<UnsentMessage>> RunAsync(Call call) => this.PageOf(
        (await UnsentMessage.AllAsync(call)).Select(one => one.Message).Where(one => !Failed || one.Tries > 0),
        "unsent/", one => one.Id);
}

/// <summary>A message that waits to be sent.</summary>
/// <param name="Id">ID of the message.</param>
/// <param name="Organization">Name of the organization that sends it; null for the node itself.</param>
/// <param name="Channel">By what it is sent.</param>
/// <param name="Tries">How often it was not taken.</param>
/// <param name="DueAt">When it is tried next.</param>
internal sealed record UnsentMessage(string Id, string? Organization, Channel Channel, int Tries, DateTimeOffset DueAt)
{
    public static async Task<IEnumerable<(UnsentMessage Message, DispatchRow Row)>> AllAsync(Call call) =>
        from row in await call.Get<AccountsStore>().DoAsync(db => db.Dispatches.AsNoTracking().ToListAsync())
        let id = call.Get<AccountKeys>().Lookup("unsent message", $"{row.UserId}\0{row.Command}")[..32]
        let sender = call.Node.Organizations.FirstOrDefault(one => one.Id.Value == row.FromTenant)
        select (new UnsentMessage(id, sender?.Name, row.Channel, row.Tries, row.DueAt), row);
}
