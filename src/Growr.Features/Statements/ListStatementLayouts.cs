using Growr.Actors.Statements;
using Growr.Actors.Tenancy;

namespace Growr.Features.Statements;

/// <summary>The layouts of statements that the organization has saved, at most 50.</summary>
[Named("statementLayouts"), Needs(Act.MoveLoans)]
internal sealed record ListStatementLayouts : Query<IReadOnlyList<StatementLayout>>
{
    protected override Task<IReadOnlyList<StatementLayout>> RunAsync(Call call) =>
        Task.FromResult(StatementDesk.LayoutsOf(call.Organization));
}
