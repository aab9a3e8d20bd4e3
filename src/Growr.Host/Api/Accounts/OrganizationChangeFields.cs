using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Node;
using GraphQL.Types;

namespace Growr.Host.Api.Accounts;

/// <summary>Organizations once they are there: read, changed by their admins, suspended and let go on by the operator.</summary>
internal static class OrganizationChangeFields
{
    public static void Add(Gate query, Gate mutation, RecordTypes types, GrowrNode node, AccountServices accounts)
    {
        var organization = types.Output<OrganizationView>("Organization");
        query.Field("organization", "An organization by ID; null if there is none that you may see. Operators can see "
            + "all, other people their own.", organization, Access.To(Act.ReadOrganization),
            async call => Find(node, call, new TenantId(call.Id("id"))) is { } found ? await OrganizationFields.ShownAsync(node, found) : null, AccountFields.Id("id"));
        query.Field("myOrganizations", "The organizations you belong to.", RecordTypes.ListOf(organization),
            Access.OwnAccount,
            async call => await OrganizationFields.ShownAsync(node, node.Organizations.Where(one => one.Id == call.Caller.Tenant)));
        mutation.Command("updateOrganization", "Changes the details of your organization. CONFLICT if they have "
            + "changed since you read them.", RecordTypes.Required(organization), Access.To(Act.ManageOrganization),
            async call => await OrganizationFields.ShownAsync(node, node.ChangeOrganization(call.Caller.Tenant, call.Record<OrganizationTexts>("changes").With(call.Command, call.Number("expectedVersion"))).OrThrow()),
            new QueryArgument(RecordTypes.Required(types.Input<OrganizationTexts>())) { Name = "changes" }, new QueryArgument(RecordTypes.Required(new IntGraphType())) { Name = "expectedVersion" });
        mutation.Command("allowSupport", "Allows the operators of this node to see the people of your organization, to "
            + "help them, until a time within a week. Without this permission operators see only admins.",
            RecordTypes.Required(organization), Access.To(Act.ManageOrganization),
            async call => await OrganizationFields.ShownAsync(node, node.ChangeOrganization(call.Caller.Tenant, new OrganizationChange.AllowSupport(call.Has("until") ? call.Instant("until") : null) { Command = call.Command }).OrThrow()),
            new QueryArgument(types.Output<DateTimeOffset>()) { Name = "until",
                Description = "When the permission ends, within a week. Leave it out to end it now." });
        mutation.Command("moveBusinessDate", "Moves the business date of your sandbox forward. Each day before it is "
            + "closed in order, as if it had passed, and the answer comes when that is done. If a long move takes "
            + "longer than an answer may, send the same request again to wait for its end.",
            RecordTypes.Required(organization), Access.To(Act.ManageOrganization), call => MoveDateAsync(node, call),
            new QueryArgument(RecordTypes.Required(types.Output<DateOnly>()))
            {
                Name = "to", Description = $"The new business date, at most {BusinessDay.CatchUpDaysMax} days ahead.",
            });
        mutation.Command("suspendOrganization",
            "Suspends an organization. Its admins are signed out and cannot sign in, its projects are deactivated, and "
                + "nobody can join it or apply for a loan. Agents and borrowers can sign in, for repayments only.",
            RecordTypes.Required(organization), Access.To(Act.ManageNode), call => SuspendAsync(node, accounts, call), AccountFields.Id("id"), Reason);
        mutation.Command("resumeOrganization", "Ends a suspension. Projects stay deactivated until an admin activates them.", RecordTypes.Required(organization), Access.To(Act.ManageNode),
            async call => await OrganizationFields.ShownAsync(node, node.ChangeOrganization(new TenantId(call.Id("id")), new OrganizationChange.Resume(call.Words("reason")) { Command = call.Command }).OrThrow()),
            AccountFields.Id("id"), Reason);
    }

    /// <summary>An organization the caller may see; null when there is none.</summary>
    internal static Organization? Find(GrowrNode node, ApiCall call, TenantId id) =>
        call.Scope == Scope.Any || id == call.Caller.Tenant ? node.Organizations.FirstOrDefault(one => one.Id == id) : null;

    private static async Task<object?> MoveDateAsync(GrowrNode node, ApiCall call)
    {
        var to = call.Date("to");
        var own = Find(node, call, call.Caller.Tenant) ?? throw ApiCall.NotFound("No such organization.");
        if (!own.IsSandbox) throw NoSandbox(own, to);
        var move = node.Sandboxes.MoveAsync(own.Id, call.Command, call.Caller.User, to);
        (await move.WaitAsync(call.Context.CancellationToken)).OrThrow();
        return await OrganizationFields.ShownAsync(node, own);
    }

    private static RefusedError NoSandbox(Organization own, DateOnly to) => new(new Refusal(Codes.IllegalState,
        $"{own.Name} is not a sandbox, so its business date follows the calendar and does not move to {to:yyyy-MM-dd}. "
        + "To try that, let the operator make a sandbox: createOrganization with isSandbox: true.") { Field = "to" });

    /// <summary>First nothing new can begin, then what is there ends. A repeat does what a cut left undone.</summary>
    private static async Task<object?> SuspendAsync(GrowrNode node, AccountServices accounts, ApiCall call)
    {
        var suspended = node.ChangeOrganization(new TenantId(call.Id("id")), new OrganizationChange.Suspend(call.Words("reason")) { Command = call.Command }).OrThrow();
        if (suspended.Status == OrganizationStatus.Suspended)
        {
            await accounts.Logins.EndSuspendedAsync(suspended.Id);
            await DeactivateProjectsAsync(node, suspended, call.Caller.User);
        }
        return await OrganizationFields.ShownAsync(node, suspended);
    }

    private static async Task DeactivateProjectsAsync(GrowrNode node, Organization suspended, ActorId by)
    {
        var books = node.BooksOf(suspended.Id);
        await books.CaughtUpIfHereAsync();
        var keys = books.Read("projects").Rows(BookKeys.AllProjects).Select(row => new ProjectKey(row.Key[BookKeys.AllProjects.Length..])).ToList();
        foreach (var key in keys)
        {
            if (await node.Projects.Find(suspended.Id, key) is not { Status: ProjectStatus.Activated }) continue;
            var id = ProjectGateway.IdOf(suspended.Id, key);
            (await node.Projects.Send(new ProjectCommands.DeactivateProject(id, new CommandId($"suspended:{suspended.Version}"), by, "The organization is suspended."))).OrThrow();
            var version = (await node.Projects.Find(suspended.Id, key))!.Version;
            if (node.Gossip is { } cluster) await cluster.Books.ShowAsync(id, version);
            else books.Promise(id, version);
        }
    }

    private static QueryArgument Reason => new(RecordTypes.Required(new StringGraphType())) { Name = "reason" };
}
