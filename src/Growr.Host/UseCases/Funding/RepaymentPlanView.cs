using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Host.UseCases.Funding;

/// <summary>What a project owes to its investors.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="AsOf">The day.</param>
/// <param name="Cash">Cash that the project could pay back; null for investors.</param>
/// <param name="Waterfall">How this cash is divided among the tranches; null for investors.</param>
/// <param name="Lines">What is owed, for each source and intent.</param>
internal sealed record RepaymentPlanView(ProjectKey ProjectKey, DateOnly AsOf, Money? Cash, Waterfall? Waterfall,
    ImmutableArray<RepaymentLine> Lines)
{
    public static RepaymentPlanView Of(ProjectKey project, RepaymentPlan plan) =>
        new(project, plan.AsOf, plan.Cash, plan.Waterfall, plan.Lines);

    public static RepaymentPlanView OwnOf(ProjectKey project, RepaymentPlan plan, IReadOnlySet<string?> intents) =>
        new(project, plan.AsOf, null, null,
            [.. plan.Lines.Where(line => line.IntentId is not null && intents.Contains(line.IntentId))]);
}
