using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Moves the business date of your sandbox forward. Each day before it is closed in order, as if it had passed, and the
/// answer comes when that is done. If a long move takes longer than an answer may, send the same request again to wait
/// for its end.
/// </summary>
/// <param name="To">The new business date, at most 366 days ahead.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record MoveBusinessDate(DateOnly To) : Command<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        var own = call.Organization;
        if (!own.IsSandbox)
            throw new RefusedError(Codes.IllegalState, $"{own.Name} is not a sandbox, so its business date follows the "
                + $"calendar and does not move to {To:yyyy-MM-dd}. To try that, let the operator make a sandbox: "
                + $"createOrganization with isSandbox: true.", "to");
        (await call.Node.Sandboxes.MoveAsync(own.Id, call.Command, call.User, To).WaitAsync(call.Stop)).OrThrow();
        return await call.ShownAsync(own);
    }
}
