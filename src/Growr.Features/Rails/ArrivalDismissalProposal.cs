using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Rails;

/// <summary>Takes money that has arrived off the list. Unmatched money then leaves the accounts too.</summary>
internal sealed class ArrivalDismissalProposal() : ProposalKind<ArrivalDismissal>(ApprovalRule.DismissingArrival)
{
    public static readonly ArrivalDismissalProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, ArrivalDismissal change)
    {
        var money = await call.ArrivalAsync(change.Key);
        var state = T.Name(change.Doubt ?? (object)change.Status).TrimEnd('.');
        var result = T["What is posted to a loan would stay. Money that waits for a loan would leave the accounts."];
        var amount = money.Token is { } tokens ? $"{tokens}" : T.Of(money.Amount);
        return new(
            T["Payment {0} of {1} is to be taken off the list", money.Proof, amount], $"{state}. {result}",
            change.Reason);
    }

    public override ArrivalDismissal? Combine(ArrivalDismissal proposed, ArrivalDismissal sent) =>
        proposed == sent with { Reason = proposed.Reason } ? proposed : null;

    public override AuditNote NoteOf(ArrivalDismissal change) => new(change.Key);

    public override async Task CheckAsync(Call call, ArrivalDismissal change)
    {
        var dismiss = CommandOf(call, change);
        EntityTrial.RequireAccepted(call.Node, Arrival.Empty(dismiss.EntityId), dismiss);
        var money = await call.ArrivalAsync(change.Key);
        if (money.Status != change.Status || money.Doubt != change.Doubt)
            throw Proposals.NotOpen;
    }

    public override Task CarryOutAsync(Call call, Agreed<ArrivalDismissal> agreed) =>
        call.ChangeAsync(CommandOf(call, agreed.Change));

    private static ArrivalCommands.Dismiss CommandOf(Call call, ArrivalDismissal change) =>
        new(call.ArrivalId(change.Key), call.Command, call.User, change.Reason);
}

/// <summary>The status and the doubt are those that the first admin saw.</summary>
internal sealed record ArrivalDismissal(string Key, ArrivalStatus Status, ArrivalDoubt? Doubt, string Reason);
