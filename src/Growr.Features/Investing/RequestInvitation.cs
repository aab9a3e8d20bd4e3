using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Projects;

namespace Growr.Features.Investing;

/// <summary>
/// Asks a public project to invite you as an investor. FORBIDDEN if the project is `isInviteOnly`: its organization
/// then invites investors itself.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Message">Message to the organization, up to 500 characters.</param>
/// <param name="Amount">The amount that you have in mind. It is not binding.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record RequestInvitation(ProjectKey ProjectKey, string Message, Money? Amount = null)
    : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (desk, lender) = (call.Get<IntentDesk>(), await LenderAsync(call));
        var id = desk.Between(call.User, lender, ProjectKey);
        var asked = await desk.DoAsync(call, new IntentCommands.RequestInvitation(
            id, call.Command, call.User, ProjectKey, Amount, desk.Sealed(id, Input.Words(Message))));
        await call.Get<Outbox>().TellAsync(Notice.InvitationRequested, null, lender, call.Command);
        return asked;
    }

    /// <summary>Whose project takes the request, or has taken it before.</summary>
    private async Task<TenantId> LenderAsync(Call call)
    {
        var desk = call.Get<IntentDesk>();
        if (desk.LenderOf(call.User, ProjectKey) is { } known
            && await call.Node.Intents.HasDone(desk.Between(call.User, known, ProjectKey), call.Command))
            return known;
        var seen = await OpenProjects.FindAsync(call with { Scope = Scope.PublicOrInvited }, ProjectKey);
        // The same is said of a project that is not there, not public, takes no money now, or invites by itself.
        return seen?.TakesRequests() == true
            ? seen.OrganizationId
            : throw new RefusedError(Codes.Forbidden, "This project does not take requests from investors.");
    }
}
