using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Tenancy;

namespace Growr.Features.Backups;

/// <summary>
/// Stops an organization here, so that it can go on at another node. It needs a good copy. An operator decides alone;
/// an admin needs a second one, who sends the same command or uses `confirmProposal`. The status becomes MOVED, and
/// requests get ORG_MOVED. Load the last copy at the new node when `isDue` of `backups` is false.
/// </summary>
/// <param name="Id">ID of the organization.</param>
/// <param name="To">The web address of the new node, which people are told.</param>
/// <param name="KeyEnding">The recovery key, or the `keyEnding` that was set with it. Admins must give it, because
/// nobody can load the last copy without that key.</param>
/// <param name="HasLeft">Only for operators: true states that the organization already works at that node, as when this
/// one was down. It then needs no good copy.</param>
[Needs(Act.ManageUsers), Essential, OpenAfterMove, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record MoveOrganization(TenantId Id, string To, string? KeyEnding = null, bool HasLeft = false)
    : ApprovingCommand<OrganizationView>
{
    private const int AddressCharsMax = 200;

    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        var organization = call.Governed(Id);
        if (HasLeft)
            call.Needs(Scope.AdminsOfAnyOrganization);
        CopyAccess.RequireMovable(organization);
        var copies = await call.Get<CopyStore>().FindAsync(Id);
        var move = new WantedMove(Id, CheckedAddress(), copies?.Destination.Recipient);
        if (call.Scope == Scope.UsersOfOwnOrganization)
            await call.Get<Proposals>().SubmitAsync(call, MoveProposal.Kind, "host", move);
        else
        {
            if (organization.Done.All(done => done.Id != call.Command))
                await MoveProposal.Kind.CheckAsync(call, move);
            await MoveProposal.LeaveAsync(call, move);
        }
        return await RepeatAsync(call);
    }

    protected override Task<OrganizationView> RepeatAsync(Call call) => call.ShownAsync(call.Governed(Id));

    private string CheckedAddress() => To.Length <= AddressCharsMax
        && Uri.TryCreate(To.Trim(), UriKind.Absolute, out var url)
        && url is { Scheme: "https" or "http", UserInfo: "", Query: "", Fragment: "" }
            ? url.AbsoluteUri.TrimEnd('/')
            : throw RefusedError.Invalid("to", "Give the web address of the new node, such as https://loans.example.");
}
