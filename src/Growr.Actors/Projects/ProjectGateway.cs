using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>The door to projects for the API: one Ask with a deadline each. Criteria nobody could meet do not come in.</summary>
/// <param name="router">Where the projects are.</param>
/// <param name="problemsOf">What keeps criteria from being met; only Identity knows its credentials and rules.</param>
/// <param name="deadline">For one answer.</param>
public sealed class ProjectGateway(IEntityRouter router, Func<EligibilityCriteria, ImmutableArray<string>> problemsOf, TimeSpan deadline)
{
    private readonly EntityGateway _gateway = new(router, deadline);

    public static EntityId IdOf(TenantId tenant, ProjectKey key) => EntityId.Of(tenant, EntityKinds.Projects, key.Value);

    /// <summary>Carries a command out. VALIDATION also for criteria nobody could meet, when they are saved and when the project is opened with them.</summary>
    public async Task<CommandReply> Send(IProjectCommand command) => await CriteriaOfAsync(command) is { } json && ProblemsOf(json) is { IsEmpty: false } problems
        ? new Replies.Refused(command.CommandId, new Refusal(Codes.Validation,
            "No borrower could meet these criteria. Fix the problems listed under reasons.").Because(problems))
        : await _gateway.Send(command);

    /// <summary>Null when there is no such project.</summary>
    public Task<ProjectView?> Find(TenantId tenant, ProjectKey key) =>
        _gateway.Query<ProjectView>(new ProjectQueries.GetProject(IdOf(tenant, key)));

    /// <summary>The loans of one borrower in a project; none when there is no such project.</summary>
    public async Task<IReadOnlyList<LoanKey>> LoansOf(TenantId tenant, ProjectKey key, string subjectDid) =>
        await _gateway.Query<SubjectLoansView>(new ProjectQueries.GetLoansOf(IdOf(tenant, key), subjectDid)) is { } view ? view.Loans : [];

    /// <summary>Who added a source of capital; null if there is no such source.</summary>
    public async Task<ActorId?> AuthorOf(TenantId tenant, ProjectKey key, string fundingId) =>
        (await _gateway.Query<SourceAuthor>(new ProjectQueries.GetSourceAuthor(IdOf(tenant, key), fundingId)))?.By;

    private async Task<string?> CriteriaOfAsync(IProjectCommand command) => command switch
    {
        ProjectCommands.CreateProject create => create.Offer.EligibilityCriteria,
        ProjectCommands.ModifyProjectParams modify => modify.Params.EligibilityCriteria,
        ProjectCommands.ActivateProject => (await _gateway.Query<ProjectView>(new ProjectQueries.GetProject(command.EntityId)))?.Offer.EligibilityCriteria,
        _ => null,
    };

    // What cannot be read at all the project refuses itself, with everything else that is wrong.
    private ImmutableArray<RefusalReason> ProblemsOf(string json) =>
        EligibilityCriteria.TryParse(json, out var criteria, out _)
            ? [.. problemsOf(criteria).Select(problem => new RefusalReason("eligibilityCriteria", problem))]
            : [];
}
