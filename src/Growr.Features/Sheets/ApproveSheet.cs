using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Sheets;

/// <summary>
/// Books a sheet that is WAITING, and settles its conflicts in favour of its own lines. For a sheet with neither, it
/// books the lines that have a problem. FORBIDDEN for the admin who has sent or corrected it; where two admins have,
/// each approves the other's part.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="ExpectedVersion">The version that you have read; CONFLICT if the sheet has changed since. It is
/// required once a line has been corrected.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ApproveSheet(string Id, int? ExpectedVersion = null) : ApprovingCommand<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        var sheet = await call.SheetAsync(Id);
        var isNew = sheet.NeedsAdmin && !await call.Node.Entities.HasDone(call.SheetIdOf(Id), call.Command);
        if (isNew && ExpectedVersion is null && sheet.Holds.Contains(SheetHold.LineCorrected))
            throw RefusedError.Invalid("expectedVersion", "A line was corrected. Give the version that you have read.");
        var admins = isNew ? await ApprovedAsync(call, sheet.EnteredBy) : [];
        var doubles = await call.DoublesAsync(
            sheet, sheet.Lines.Where(line => line.IsToBook).Select(line => line.With(line.Paid)));
        return await call.ChangeAsync(new SheetCommands.ApproveSheet(
            call.SheetIdOf(Id), call.Command, call.User, ExpectedVersion ?? sheet.Version, admins, doubles));
    }

    /// <summary>The admins whose entries the caller approves. What only the agent has entered takes any one admin.
    /// </summary>
    private async Task<ImmutableArray<ActorId>> ApprovedAsync(Call call, ImmutableArray<ActorId> entered)
    {
        var (approvals, rule, others) = (call.Get<Approvals>(), ApprovalRule.ApprovingSheet, new List<ActorId>());
        foreach (var admin in entered)
            if (await approvals.RefusalAsync(call, EntriesOf(call, admin)) is null)
                others.Add(admin);
        if (entered is [var first, ..])
            await approvals.RequireAsync(call, rule, EntriesOf(call, others.FirstOrDefault(first)));
        return [.. others];
    }

    /// <summary>What an admin has typed or corrected, and nobody has approved yet.</summary>
    private FirstAct EntriesOf(Call call, ActorId admin) =>
        FirstAct.Among<ISheetEvent>(admin, call.SheetIdOf(Id), events => events.Reverse()
            .TakeWhile(one => one is not SheetEvents.SheetReopened
                && !(one is SheetEvents.SheetApproved approved && approved.Admins.Contains(admin)))
            .Where(one => one is SheetEvents.SheetSubmitted { Holds.IsEmpty: false } or SheetEvents.SheetCorrected));
}
