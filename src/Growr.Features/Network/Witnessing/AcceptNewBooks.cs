using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Ends a lender's CONFLICT on this node, once it has closed the books with two versions. Investing and cosigning go
/// on. The proofs are still served, FORMER_CONFLICT stays, and its witnessed months begin at 0. No other node is told.
/// </summary>
/// <param name="OrganizationDid">DID of the organization.</param>
/// <param name="Reason">Why you believe that it was an accident. It is kept with the proofs, for operators.</param>
/// <param name="KeepsMonths">True keeps its witnessed months, and so its score. That needs every proof to concern a
/// book that a former host could sign (`isRetired`).</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.OwnAnswer)]
internal sealed record AcceptNewBooks(string OrganizationDid, string Reason, bool KeepsMonths = false)
    : Command<WitnessingStatus>
{
    // No signature can tell an accident from fraud, so each operator decides alone. The decision covers all books that
    // are closed by then, because one accident forks several, and their proofs arrive at different times. Those books
    // are no longer compared, so a manifest that reopens one brings the conflict back.

    protected override async Task<WitnessingStatus> RunAsync(Call call)
    {
        call.Get<OwnNetwork>().Require();
        var reason = Input.Words(Reason);
        Input.Plain(reason);
        if (!Ids.IsValid(OrganizationDid)
            || await call.Get<KnownOrganizations>().FindAnyAsync(OrganizationDid) is not { } lender)
            throw RefusedError.NotFound("No such organization.");
        if (lender is { IsInConflict: false, HasFormerConflict: false })
            throw new RefusedError(Codes.IllegalState, "This node knows of no conflict of this lender.");
        var box = call.Get<AccountKeys>().SealReason(MembershipRules.Node, reason);
        if (await call.Get<Conflicts>().AcceptAsync(call, lender.Did, box, KeepsMonths) is { } refusal)
            throw new RefusedError(refusal);
        if (lender.Node.IsWatched) call.Get<RoundJob>().VisitSoon(lender.Node.Did);
        return await call.Get<Witnesses>().StatusAsync();
    }

    protected override Task<WitnessingStatus> RepeatAsync(Call call) => call.Get<Witnesses>().StatusAsync();
}
