using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Starts to change a person's phone number or e-mail address. A code, valid for ten minutes, goes to the new one, and
/// a warning to the old one. Admins can do this for people of their organization, operators for admins, investors and
/// other operators. If the node cannot send the code, it is in the answer.
/// </summary>
/// <param name="UserId">ID of the person's account.</param>
/// <param name="Contact">The new phone number of an agent or borrower, or the new e-mail address of anybody
/// else.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.RunAgain)]
internal sealed record RequestContactChange(ActorId UserId, string Contact) : Command<ContactCode>
{
    protected override async Task<ContactCode> RunAsync(Call call)
    {
        var (user, contact) = await call.NewContactAsync(UserId, Contact);
        return (await call.Get<ContactChanges>().AskAsync(user, contact, call.Command)).OrThrow();
    }
}
