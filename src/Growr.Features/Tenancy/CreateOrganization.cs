using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Upgrades;

namespace Growr.Features.Tenancy;

/// <summary>
/// Creates an organization with its own books. With `admin`, its first admin is invited too, as by `addMember`.
/// </summary>
[Needs(Act.ManageNode), OnRepeat(Repeat.RunAgain)]
internal sealed record CreateOrganization(NewOrganization Organization, NewAdmin? Admin = null)
    : Command<CreatedOrganization>
{
    protected override async Task<CreatedOrganization> RunAsync(Call call)
    {
        var (wanted, admin) = (Organization.With(new TenantId(call.NewId("organization"))), Admin?.Checked());
        if (admin is not null && await call.Get<Invitations>().IsTakenAsync(admin.Contact, call.User, call.Command))
            throw new RefusedError(Codes.Duplicate, "Another account already uses this e-mail address.", "admin.email");
        await call.Get<FoundingTurn>().WaitAsync();
        try { await MakeAsync(call, wanted, call.Command); }
        finally { call.Get<FoundingTurn>().Release(); }
        var made = await call.ShownAsync(call.Node.FindOrganization(wanted.Id)!);
        var invited = admin is null ? null : (await call.Get<Invitations>().InviteAsync(
            UserType.OriginatorAdmin, made.Id, admin.Name, admin.Contact, admin.Locale, call.User, made.Id,
            call.Command, mayKnowAll: true)).OrThrow();
        if (invited is not null && admin!.IsOperator)
            invited = invited with { User = await call.Get<AdminAccounts>().DeclareOperatorAsync(invited.User.Id) };
        return new CreatedOrganization(made, invited);
    }

    /// <summary>Call it during the <see cref="FoundingTurn"/>. A repeat finishes what was cut short.</summary>
    internal static async Task MakeAsync(Call call, Organization wanted, CommandId command)
    {
        if (call.Node.FindOrganization(wanted.Id) is { } earlier)
        {
            if (earlier.Version == 1 && earlier with { Done = wanted.Done, HasOwnKeys = false } != wanted)
                throw new RefusedError(Codes.Conflict, "This command id was used for something else.");
            await call.Node.OpenBooksAsync(wanted.Id);
        }
        else
        {
            try { await call.Node.AddOrganizationAsync(wanted); }
            catch (UserError)
            {
                throw new RefusedError(Codes.Duplicate,
                    $"This node already has an organization {wanted.Name}. Choose another name.", "organization.name");
            }
            await call.Get<UpgradeRunner>().SkipAsync(wanted.Id);
        }
        if (await call.Node.Dates.OfAsync(wanted.Id) is null)
            (await call.Node.Dates.OpenAsync(wanted, command, call.User)).OrThrow();
    }
}
