using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Network;
using Growr.Features.Network.Following;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Network.Following;

/// <summary>An investor with 5,000 in a project of another node, driven through the gates of both.</summary>
internal sealed class FundedInvestor(Gate fund, Lender lender, SignedInView session)
{
    public Caller Caller { get; } = new(Role.Investor, session.User.Id, MembershipRules.Node, "test");

    public SignedInView Session => session;

    /// <summary>The investment as it was after the last visit.</summary>
    public RemoteIntentView Deal { get; private set; } = null!;

    public static async Task<FundedInvestor> InAsync(Gate fund, Lender lender, ProjectKey project)
    {
        var email = $"desk-{Ids.NewRandom()[..8]}@heron.example";
        var invited = await fund.DoAsync(lender.Operator, Ids.NewRandom(),
            new AddMember(new() { Type = UserType.Investor, Name = "Heron Fund", Email = email }));
        var investor = new FundedInvestor(fund, lender,
            await fund.DoAsync(Caller.Public, Ids.NewRandom(), new RegisterInvestor(email, invited.Otp!, Password)));
        await investor.InvestAsync(project);
        return investor;
    }

    /// <summary>Makes regular visits until the investment is as it is wanted.</summary>
    public Task UntilAsync(Func<RemoteIntentView, bool> isSo) => VisitUntilAsync(async () =>
        (await fund.AskAsync(Caller, new ListRemoteIntents())).Edges is [var own] && isSo(Deal = own.Node));

    public Task VisitAsync() => fund.Get<RoundJob>().VisitNowAsync(lender.Gate.Get<OwnNetwork>().Did);

    /// <summary>Asks as the open page does.</summary>
    public async Task<List<FundedLoan>> LookAsync() =>
        [.. (await fund.AskAsync(Caller, new ListRemoteLoans(Deal.Id))).Edges.Select(edge => edge.Node)];

    /// <summary>The loans that the node has, without asking for news.</summary>
    public Task<List<FundedLoan>> HeldAsync() =>
        fund.Get<FollowedBooks>().LoansAsync(Deal.OrganizationDid, Deal.ProjectKey);

    public Task VisitUntilAsync(Func<Task<bool>> isSo) => Wait.UntilAsync(async () =>
    {
        if (await isSo()) return true;
        await VisitAsync();
        return false;
    });

    private async Task InvestAsync(ProjectKey project)
    {
        var (did, amount) = (lender.Gate.Node.Verifiers.SignerOf(lender.Tenant).Did(), Lender.Kes("5000"));
        await VisitUntilAsync(async () => await fund.Get<KnownOrganizations>().FindAsync(did) is not null);
        var own = await DoAsync(new MeetLender(did));
        var invited = await lender.DoAsync(new InviteInvestor(project, InvestorDid: own));
        await UntilAsync(deal => deal.Status == IntentStatus.Invited);
        await DoAsync(new AcceptRemoteInvitation(
            Deal.Id, new() { Amount = amount, SourceId = "own", InvestorAddress = "KE00 1234 at Lake Bank" }));
        await UntilAsync(deal => deal is { Status: IntentStatus.Confirmed, WaitingStep: null });
        await DoAsync(new SignRemoteContract(Deal.Id, Deal.ContractHash!, Password));
        await UntilAsync(deal => deal.Status == IntentStatus.Signed);
        await lender.DoAsync(new Fund(project, new()
        {
            SourceId = "own",
            Amount = amount,
            Proof = Ids.NewRandom(),
            IntentId = invited.Intent.Id.Value,
            ValueDate = await lender.Gate.Node.TodayAsync(lender.Tenant),
        }));
        await UntilAsync(deal => deal.Status == IntentStatus.Funded);
        await VisitAsync();
    }

    private Task<T> DoAsync<T>(Command<T> command) => fund.DoAsync(Caller, Ids.NewRandom(), command);

    private const string Password = "nine goats under the tree";
}
