using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Projects;

namespace Growr.Features.Tenancy;

/// <summary>
/// Suspends an organization. Its admins are signed out and cannot sign in, its projects are deactivated, and nobody can
/// join it or apply for a loan. Agents and borrowers can sign in, for repayments only.
/// </summary>
[Needs(Act.ManageNode), OnRepeat(Repeat.RunAgain)]
internal sealed record SuspendOrganization(TenantId Id, string Reason) : Command<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        if ((await call.Get<UserAccounts>().FindAsync(call.User))?.Tenant == Id)
            throw new RefusedError(Codes.IllegalState,
                "You are an admin of this organization, and would lock yourself out. Ask another operator.");
        // First nothing new can begin, then what is there ends. A repeat does what a cut left undone.
        var suspended = call.Change(Id, new OrganizationChange.Suspend(Input.Words(Reason)) { Command = call.Command });
        if (suspended.Status == OrganizationStatus.Suspended)
        {
            await call.Get<Logins>().EndSuspendedAsync(Id);
            await DeactivateProjectsAsync(call, new CommandId($"suspended:{suspended.Version}"));
        }
        return await call.ShownAsync(suspended);
    }

    private async Task DeactivateProjectsAsync(Call call, CommandId command)
    {
        var (projects, books) = (call.Node.Projects, call.Node.BooksOf(Id));
        await books.CaughtUpIfHereAsync();
        foreach (var key in call.Get<LoanLookup>().ProjectKeys(Id))
        {
            if (await projects.Find(Id, key) is not { Status: ProjectStatus.Activated })
                continue;
            var id = ProjectGateway.IdOf(Id, key);
            var pause = new ProjectCommands.DeactivateProject(id, command, call.User, SuspendedProjects.Reason);
            (await projects.Send(pause)).OrThrow();
            var version = (await projects.Find(Id, key))!.Version;
            if (call.Node.Gossip is { } cluster)
                await cluster.Books.ShowAsync(id, version);
            else
                books.Promise(id, version);
        }
    }
}
