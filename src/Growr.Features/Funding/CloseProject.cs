using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Funding;

/// <summary>
/// Closes a project that has no open loans. If senior capital has not been paid back, you must accept its loss.
/// Risk deposits cover what was written off, and the cash that is left is still owed.
/// </summary>
/// <param name="Key">Key of the project.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="AcceptLoss">True to close the project although senior capital has not been paid back.</param>
[Needs(Act.ManageProjects), OnRepeat(Repeat.RunAgain)]
internal sealed record CloseProject(ProjectKey Key, string Reason, bool AcceptLoss = false) : Command<ProjectShown>
{
    protected override async Task<ProjectShown> RunAsync(Call call)
    {
        var today = await call.Node.Dates.OfAsync(call.Tenant);
        var loans = await call.Node.Funding.Find(call.Tenant, Key) is { } account
            ? await call.SumsIfDepositsDifferAsync(account)
            : null;
        return await call.ChangeAsync(Key, id =>
            new ProjectCommands.CloseProject(id, call.Command, call.User, Input.Words(Reason), AcceptLoss)
            {
                On = today,
                DepositsUsed = loans?.DepositsUsed,
            });
    }
}
