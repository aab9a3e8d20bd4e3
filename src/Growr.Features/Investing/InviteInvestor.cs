using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Projects;

namespace Growr.Features.Investing;

/// <summary>
/// Invites an investor to a project, also without a request: by ID, or by e-mail address, which creates an account if
/// there is none. An investor on another node is invited by DID.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="InvestorId">ID of the investor's account.</param>
/// <param name="Email">An e-mail address.</param>
/// <param name="Name">Name of an investor who has no account yet.</param>
/// <param name="Note">Note for the investor, up to 500 characters.</param>
/// <param name="InvestorDid">The DID that an investor on another node got from `meetLender`.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record InviteInvestor(
    ProjectKey ProjectKey, ActorId? InvestorId = null, string? Email = null, string? Name = null, string? Note = null,
    string? InvestorDid = null) : Command<InvitedInvestor>
{
    protected override async Task<InvitedInvestor> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        if ((await call.ProjectAsync(ProjectKey)).Status == ProjectStatus.Closed)
            throw new RefusedError(Codes.IllegalState, "This project is closed.");
        if (InvestorDid is not null)
            Input.Either(InvestorDid, InvestorId?.Value ?? Email, otherName: Email is null ? "investorId" : "email");
        else if (InvestorId is null == Email is null)
            throw RefusedError.Invalid("email", "Give either `investorId` or `email`.");
        var words = Note is null ? null : Input.Words(Note);
        var (desk, (investor, invited)) = (call.Get<IntentDesk>(), await InvestorAsync(call));
        var id = desk.Between(investor, call.Tenant, ProjectKey);
        var note = words is null ? null : desk.Sealed(id, words);
        if (Email is not null && Name is not null && !await call.Node.Intents.HasDone(id, call.Command))
            await call.Get<Invitees>().KeepAsync(call.Tenant, investor, NewMember.Checked(Name));
        var intent = await desk.DoAsync(
            call, new IntentCommands.InviteInvestor(id, call.Command, call.User, ProjectKey, investor, note));
        await call.Get<Outbox>().TellAsync(Notice.InvitedToInvest, investor, call.Tenant, call.Command);
        return new InvitedInvestor(intent, invited?.Otp, invited?.SentBy);
    }

    private async Task<(ActorId Id, Invited? Invited)> InvestorAsync(Call call)
    {
        if (InvestorDid is { } did)
            return (await GuestAsync(call, did.Trim()), null);
        if (InvestorId is { } other && await call.Get<GuestAccounts>().FindAsync(other) is { } guest
            && call.Get<GuestAccounts>().IdOf(call.Tenant, guest.Did) == other)
            return (other, null);
        if (InvestorId is { } id)
            return await call.Get<UserAccounts>().FindAsync(id)
                is { Type: UserType.Investor, Status: UserStatus.Invited or UserStatus.Active } known
                ? (await RenewedAsync(call, known), null)
                : throw RefusedError.NotFound("No such investor.");
        var (email, name) = (Input.Email(Email), NewMember.Checked(Name ?? Email!.Split('@')[0]));
        var made = await call.Get<Invitations>().InviteAsync(
            UserType.Investor, MembershipRules.Node, name, email, NewMember.LocaleDefault, call.User, call.Tenant,
            call.Command);
        if (made is Answer<Invited>.Refused { Refusal.Code: Codes.Duplicate }
            && await call.Get<UserAccounts>().FindAsync(email) is { Type: UserType.Investor } there)
            return (await RenewedAsync(call, there), null);
        var invited = made.OrThrow();
        return (invited.User.Id, invited);
    }

    private async Task<ActorId> GuestAsync(Call call, string did)
    {
        if (call.Node.Settings.Find<NetworkSettings>() is null || call.Organization.IsSandbox)
            throw new RefusedError(Codes.IllegalState,
                "Investors on other nodes cannot reach this organization. Invite them by e-mail.", "investorDid");
        if (!SignedForm.IsDid(did))
            throw RefusedError.Invalid(
                "investorDid", "This is not an investor's DID. Copy it whole; it begins with did:key:z6Mk.");
        var name = Name is null ? null : NewMember.Checked(Name);
        await RequireUninvitedAsync(call, call.Get<GuestAccounts>().IdOf(call.Tenant, did));
        return await call.Get<GuestAccounts>().KeepAsync(call.Tenant, new Guest(did, name));
    }

    /// <summary>Refuses before the investor gets another name or code.</summary>
    private async Task RequireUninvitedAsync(Call call, ActorId investor)
    {
        var id = call.Get<IntentDesk>().Between(investor, call.Tenant, ProjectKey);
        if (ProjectInvestor.InvitationFault((await call.Node.Intents.Find(id))?.Intents ?? []) is { } fault
            && !await call.Node.Intents.HasDone(id, call.Command))
            throw new RefusedError(fault);
    }

    /// <summary>
    /// Somebody who was invited before and never came gets another code, or would be forgotten before hearing of this.
    /// It is for that person alone: where this node sends no mail, the one that was handed over stays.
    /// </summary>
    private async Task<ActorId> RenewedAsync(Call call, User investor)
    {
        await RequireUninvitedAsync(call, investor.Id);
        // Refused after three in a day, of which the last is good.
        if (investor.Status == UserStatus.Invited
            && call.Get<ForgottenSecrets>().Reaches(Contact.Email(investor.Email!)!))
            await call.Get<Invitations>().ResendAsync(investor, call.Tenant, call.Command);
        return investor.Id;
    }
}
