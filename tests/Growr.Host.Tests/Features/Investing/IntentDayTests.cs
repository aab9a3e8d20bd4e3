using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Features.Investing;

public sealed class IntentDayTests
{
    [Fact]
    public async Task Days_end_what_is_idle_and_tell_an_intent_of_money_it_has_not_heard_of()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (idle, payer, project) = (await house.MemberAsync("INVESTOR", "idle@funds.example"), await house.MemberAsync("INVESTOR", "payer@funds.example"), await house.ProjectAsync("Days"));
        var (waiting, signed) = (await house.InvitedAsync(idle, project), await house.ContractedAsync(payer, project));
        // As if the node had ended between the account and the intent.
        var tenant = new TenantId(house.Organization);
        var funded = await house.Node.Funding.Fund(new FundingCommands.Fund(FundingGateway.IdOf(tenant, new ProjectKey(project)), new CommandId("cut"), ActorId.System, new FundingKey("cut"), "own",
            Money.Parse("5000", Currency.Parse("KES")), FundingKind.Principal, null, signed, "BANK-CUT", house.Clock.Today));
        Assert.NotNull(funded.Receipt);
        Assert.Equal((IntentStatus.Invited, IntentStatus.Signed), await StandingsAsync());
        await house.NextMonthAsync();
        Assert.Equal((IntentStatus.Expired, IntentStatus.Funded), await StandingsAsync());

        // Everybody's session is over by then.
        async Task<(IntentStatus, IntentStatus)> StandingsAsync() =>
            ((await house.Node.Intents.Find(tenant, new IntentId(waiting)))!.Status, (await house.Node.Intents.Find(tenant, new IntentId(signed)))!.Status);
    }

    [Fact]
    public async Task An_intent_that_a_repayment_has_settled_is_open_again_once_that_came_back()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (tenant, project) = (new TenantId(house.Organization), await house.ProjectAsync("Bounced"));
        var intent = await house.ContractedAsync(await house.MemberAsync("INVESTOR", "bounced@funds.example"), project);
        await house.PayInAsync(project, intent);
        var account = FundingGateway.IdOf(tenant, new ProjectKey(project));
        // To the source as a whole: neither the refund nor what takes it back names an intent.
        var everything = (await house.Node.Funding.Find(tenant, new ProjectKey(project)))!.JuniorInPlace;
        await SendAsync(new FundingCommands.Refund(account, new CommandId("back"), ActorId.System, new FundingKey("back"), "own", everything, FundingKind.Principal, null, null, house.Clock.Today));
        await house.NextMonthAsync();
        Assert.Equal(IntentStatus.Settled, await StatusAsync());
        await SendAsync(new FundingCommands.Revert(account, new CommandId("returned"), ActorId.System, new FundingKey("returned"), new FundingKey("back"), "Returned", house.Clock.Today));
        await house.NextMonthAsync();
        Assert.Equal(IntentStatus.Funded, await StatusAsync());

        async Task SendAsync(IFundingCommand command) => Assert.IsNotType<Replies.Refused>(await house.Node.Funding.Send(command));

        async Task<IntentStatus> StatusAsync() => (await house.Node.Intents.Find(tenant, new IntentId(intent)))!.Status;
    }
}
