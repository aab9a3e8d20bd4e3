using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Core.Wording;
using Growr.Node.Hosting;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>A kind of proposal that no file of the program knows.</summary>
internal sealed class GiftProposal() : ProposalKind<Gift>(ApprovalRule.ChangingCashBook), IFeature
{
    public void AddTo(NodeBuilder node) => node.Add(this).Service<GivenGifts>();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, Gift change) =>
        Task.FromResult(new ProposalText(T["Amount"], T.Of(change.Amount), "For the school"));

    public override Task CarryOutAsync(Call call, Agreed<Gift> agreed)
    {
        var gifts = call.Get<GivenGifts>();
        if (gifts.Faults.TryDequeue(out var fault))
            throw fault;
        gifts.Given.Enqueue(agreed);
        return Task.CompletedTask;
    }
}

internal sealed record Gift(Money Amount);

internal sealed class GivenGifts
{
    public ConcurrentQueue<Exception> Faults { get; } = [];

    public ConcurrentQueue<Agreed<Gift>> Given { get; } = [];
}

/// <summary>Gives money away.</summary>
/// <param name="Amount">How much.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record GiveGift(Money Amount) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call) => ProposalOutcome.Done
        == await call.Get<Proposals>().SubmitAsync(call, new GiftProposal(), "school", new Gift(Amount));
}
