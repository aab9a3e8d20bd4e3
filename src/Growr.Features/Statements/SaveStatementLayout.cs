using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;

namespace Growr.Features.Statements;

/// <summary>
/// Saves what the columns of a provider's statements contain, under a name; one of that name is replaced. It is used
/// for every statement that has all of its headings.
/// </summary>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record SaveStatementLayout(StatementLayout Layout) : Command<IReadOnlyList<StatementLayout>>
{
    protected override Task<IReadOnlyList<StatementLayout>> RunAsync(Call call)
    {
        Input.Plain(Layout.Name, "layout.name");
        return Task.FromResult(StatementDesk.LayoutsOf(
            call.Change(call.OwnTenant,
                new OrganizationChange.SaveStatementLayout(Layout) { Command = call.Command })));
    }
}
