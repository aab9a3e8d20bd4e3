using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Features.Core;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Spending;

[Slow]
public sealed class ForeignWalletTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    [Fact]
    public async Task Payouts_contracts_and_proposals_of_another_organization_are_refused_as_unknown_ones()
    {
        var own = await house.OfficeAsync(PayoutManner.Signature);
        var other = await house.OfficeAsync(PayoutManner.Signature);
        var (sent, (intent, _), rail) = (await own.SendAsync(), await own.InvestedAsync(), own.Rail);
        var proposal = (await own.FirstAsync(new ConnectRail(
            rail.Name, null, [new(rail.Settings[0].Name, Ids.NewRandom())]))).Wallet!.Proposal!.Id;

        await IsUnknownAsync(sent.Key.Value, key => new RaiseFee(new(key)));
        await IsUnknownAsync(sent.Key.Value, key => new RenewPayout(new(key)));
        await IsUnknownAsync(sent.Key.Value, key => new SubmitSigned(new(key), sent.Psbt!));
        await IsUnknownAsync((await own.WaitingAsync()).Value, key => new SendPayouts([new(key)]));
        await IsUnknownAsync(intent.Value, id => new OrderRefund(new(id), own.Office.Of(1_000), FundingKind.Principal));
        await IsUnknownAsync(proposal, id => new ConfirmRail(rail.Name, id));
        await IsUnknownAsync(proposal, id => new RejectRail(rail.Name, id));

        await own.IsAsync(sent, PayoutStatus.ToSign);
        Assert.Equal(proposal, (await own.Office.RailAsync(rail.Name)).Wallet!.Proposal!.Id);

        async Task IsUnknownAsync<T>(string id, Func<string, Command<T>> command)
        {
            var unknown = await Assert.ThrowsAsync<RefusedError>(() => other.FirstAsync(command(Ids.NewRandom())));
            var foreign = await Assert.ThrowsAsync<RefusedError>(() => other.FirstAsync(command(id)));
            Assert.Equal((unknown.Refusal.Code, unknown.Message), (foreign.Refusal.Code, foreign.Message));
        }
    }
}
