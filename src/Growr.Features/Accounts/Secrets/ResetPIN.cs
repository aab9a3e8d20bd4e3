using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Sends a code to a person who forgot their PIN, who then chooses a new one with `setPIN` within ten minutes. Admins
/// can do this for people of their organization, agents for the borrowers they visit. If this node sends no text
/// messages, or `phone` is a card number, an admin gets the code and hands it over.
/// </summary>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ResetPIN(string Phone) : Command<PinReset>
{
    protected override async Task<PinReset> RunAsync(Call call)
    {
        var (country, secrets) = (call.Node.CountryOf(call.Tenant), call.Get<ForgottenSecrets>());
        var phone = await call.Get<UserAccounts>().KnownAsync(Phone, country) ?? Input.Phone(Phone, country);
        if (await call.Get<UserAccounts>().FindAsync(call.Tenant, phone) is not { } found
            || !MembershipRules.MayResetPin(call.Scope, call.Tenant, found.Type, found.Tenant,
                found.AgentId == call.User))
            throw MemberAccess.NoSuchUser;
        if (phone.IsCard)
            call.RequireCardMaker();
        // An agent who saw the code could come in as the borrower, and confirm money in the borrower's name.
        if (call.Scope == Scope.BorrowersToInvite && !secrets.Reaches(phone))
            throw new RefusedError(Codes.RailUnavailable, "This node sends no text messages. Ask an admin of your "
                + "organization to reset the PIN and hand over the code.");
        return (await secrets.AskAsync(found, call.Tenant, call.Command, call.User)).OrThrow();
    }
}
