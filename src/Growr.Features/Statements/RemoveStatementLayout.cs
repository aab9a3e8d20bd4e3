using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;

namespace Growr.Features.Statements;

/// <summary>Removes a layout of statements.</summary>
/// <param name="Name">Name of the layout.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RemoveStatementLayout(string Name) : Command<IReadOnlyList<StatementLayout>>
{
    protected override Task<IReadOnlyList<StatementLayout>> RunAsync(Call call) =>
        Task.FromResult(StatementDesk.LayoutsOf(
            call.Change(call.OwnTenant,
                new OrganizationChange.RemoveStatementLayout(Name) { Command = call.Command })));
}
