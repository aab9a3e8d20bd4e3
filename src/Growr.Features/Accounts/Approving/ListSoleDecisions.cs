using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>What admins have decided alone in the place of two persons; newest first.</summary>
[Named("soleDecisions"), Needs(Act.ReadAuditLog)]
internal sealed record ListSoleDecisions : ListQuery<Page<SoleDecision>>
{
    protected override async Task<Page<SoleDecision>> RunAsync(Call call)
    {
        var decisions = call.Get<SoleDecisions>();
        return await this.PageOfAsync(await decisions.AllAsync(call.OwnTenant), "sole/",
            row => $"{long.MaxValue - row.At.UtcTicks:D20}/{row.Id}", decisions.ShownAsync);
    }
}
