using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Backups.Archives;
using Growr.Features.Core.Wording;
using Growr.Features.Tenancy;

namespace Growr.Features.Backups;

/// <summary>Ends the notice before an organization goes back to a backup.</summary>
internal sealed class GoingBackProposal() : ProposalKind<WantedBackup>(ApprovalRule.GoingBack)
{
    public static readonly GoingBackProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, WantedBackup change)
    {
        var at = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(change.At, call.Organization.TimeZone).DateTime;
        return Task.FromResult(new ProposalText(
            T["Go back to the backup of {0}, {1}", DateOnly.FromDateTime(at), $"{at:HH:mm}"],
            T["Loans and payments since that backup are lost, and must be entered again. Payouts are held."]));
    }

    public override Task CheckAsync(Call call, WantedBackup change) =>
        call.Organization.GoingBack is { Stage: GoingBackStage.Waiting } back && back.Id == change.Id
            ? Task.CompletedTask
            : throw new RefusedError(GoingBack.NotWaiting);

    public override Task CarryOutAsync(Call call, Agreed<WantedBackup> agreed)
    {
        call.Change(call.Tenant, new GoingBackStep.Allow(agreed.Change.Id) { Command = call.Command });
        call.Get<GoingBackJob>().Wake(call.Tenant);
        return Task.CompletedTask;
    }
}

internal sealed record WantedBackup(string Id, DateTimeOffset At);
