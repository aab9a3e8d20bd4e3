using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Ledgers;
using Growr.Features.Projects;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;

namespace Growr.Host.Tests.Features.Ledgers;

/// <summary>An investor whose capital the lender has entered without a contract.</summary>
[Slow]
public sealed class NoContractTests
{
    [Fact]
    public async Task The_investor_is_warned_of_a_repayment_until_they_confirm_it()
    {
        await using var host = new TestHost();
        var gate = await host.StartAsync();
        var lender = await Lender.FoundAsync(gate);
        var investor = await InvestorAsync(lender, host.Clock.Today);
        var proposed = await lender.DoAsync(new ProposeRefund(lender.Project, new()
        {
            Kind = FundingKind.Principal,
            SourceId = "fund",
            Amount = Lender.Kes("1000"),
            Proof = "OUT",
            ValueDate = host.Clock.Today,
        }, "It has left already."));
        await lender.DoAsync(new ConfirmRefund(lender.Project, proposed.Row.Key), lender.SecondAdmin);
        await host.Node.BooksOf(lender.Tenant).CaughtUpAsync();

        await gate.Get<WarningJob>().RunNowAsync(lender.Tenant);

        var own = await LedgerAsync(lender, investor);
        Assert.Equal(LedgerWarnings.Unconfirmed, Assert.Single(own.Ledger.Warnings).Code);
        Assert.Single(own.WarningHistory!.Value);
        var confirmed = await lender.DoAsync(new ConfirmRefundReceived(
            own.LedgerId!.Value, Lender.Kes("1000"), host.Clock.Today, proposed.Row.Key), investor);
        Assert.Empty(confirmed.Ledger.Warnings);
    }

    [Fact]
    public async Task The_investor_and_their_lines_move_with_the_lender()
    {
        await using TestHost former = new(), host = new();
        var lender = await Lender.FoundAsync(await former.StartAsync());
        var investor = await InvestorAsync(lender, former.Clock.Today);
        var id = (await LedgerAsync(lender, investor)).LedgerId!.Value;
        await lender.DoAsync(new NotePayment(id, Lender.Kes("700"), former.Clock.Today, "FT 2"), investor);
        await former.Node.IdleAsync();

        TestMove.Copy(former.Place, lender.Tenant, former.Clock).ArriveAt(host.Place);
        await host.StartAsync();

        lender = host.Find(lender);
        var invited = await lender.DoAsync(new ResendInvitation(investor.User), lender.Operator);
        await lender.DoAsync(new RegisterInvited(Email, invited.Otp!, ApiClient.Password), Caller.Public);
        var own = await LedgerAsync(lender, investor);
        Assert.Equal((id, Lender.Kes("700")), (own.LedgerId!.Value, own.Ledger.OnItsWay));
    }

    private static async Task<Caller> InvestorAsync(Lender lender, DateOnly today)
    {
        var invited = await lender.DoAsync(
            new AddMember(new() { Type = UserType.Investor, Name = "Ruth", Email = Email }), lender.Operator);
        await lender.DoAsync(new RegisterInvited(Email, invited.Otp!, ApiClient.Password), Caller.Public);
        await lender.DoAsync(new AddProjectFunding(lender.Project, CapitalMoves.Source("fund", Tranche.Junior)));
        await lender.DoAsync(new Fund(lender.Project, new()
        {
            SourceId = "fund",
            Amount = Lender.Kes("5000"),
            Proof = "FT 1",
            InvestorRef = invited.User.Id.Value,
            ValueDate = today,
        }));
        return new(Role.Investor, invited.User.Id, MembershipRules.Node, "test");
    }

    private static async Task<InvestorLedger> LedgerAsync(Lender lender, Caller investor) =>
        Assert.Single((await lender.AskAsync(new ListLedgers(), investor)).Edges).Node;

    private const string Email = "ruth@lakeside.example";
}
