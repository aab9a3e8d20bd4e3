using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>Other nodes follow a planned move.</summary>
[Slow]
public sealed class FollowedMoveTests
{
    [Fact, Requires(Need.Build)]
    public async Task A_fund_and_a_mirror_of_1_5_0_follow_and_a_waiting_step_reaches_the_new_host()
    {
        var clock = TimeProvider.System;
        var program = await ReleasedProgram.FindAsync(ReleasedProgram.LastOfVersion1);
        using var folder = new TestFolder();
        await using var bucket = await TestBucket.OpenAsync();
        await using TestNode former = new(clock), next = new(clock);
        await using NodeProcess mirror = Released("mirror"), fund = Released("fund");
        await mirror.StartAsync("--mirror", "--trust", former.Did);
        var network = TestNetwork.Usual with { Join = [new("127.0.0.1", mirror.Port)], Witnesses = [mirror.Did] };
        var host = await former.StartAsync(network);
        await fund.StartAsync("--join", $"127.0.0.1:{mirror.Port}", "--trust", mirror.Did);
        var office = await Office.OpenAsync(await former.OperatorAsync(), () => host.Public, clock);
        var investor = await Office.InvestorAsync(await fund.OperatorAsync(), () => fund.Public, clock);
        var deal = await (await office.OfferAsync(investor)).GoAsync(Move.Request, Move.Fund);
        var second = await office.OfferAsync(investor, name: "Solar pumps");
        var lender = office.DeskAt(former.Gate);
        await lender.SendCopiesAsync(bucket.Setting);
        await second.GoAsync(Move.Request, Move.Approve);

        await lender.MoveAsync();
        await second.TakeAsync(Move.Accept);
        await lender.CopiedAsync();
        await Wait.ForAsync(() => fund.Public.ListAsync("networkProjects", "name"), names => names is []);
        await bucket.RestoreAsync(next.DataFolder);
        host = await next.StartAsync(network);
        // The fund trusts the mirror, which thereby introduces the new host.
        await (await mirror.OperatorAsync()).DataAsync(
            Account.Mutation("setNodeTrust", $"did: \"{next.Did}\", trust: TRUSTED", "{ did }"));

        await second.ArrivesAsync(Move.Accept);
        await office.Admin.NextCodeAsync();
        await deal.GoAsync(Move.RepayPart, Move.RepayRest);
        Assert.Equal(["-5000.00", "2000.00", "3000.00"], await deal.FlowsAsync());
        var book = (await next.Gate.Get<OwnOrganizations>().FindAsync(deal.Lender))!.Manifest.Book("projects")!;
        await Wait.ForAsync(() => next.Gate.Get<Cosignatures>().HeldAsync([deal.Lender], false),
            signed => signed[deal.Lender].Any(cosignature => cosignature.Books.Any(head => head.Key == book.Key)));
        foreach (var reader in (ApiClient[])[fund.Public, mirror.Public])
        {
            await Wait.ForAsync(() => reader.ListAsync("networkOrganizations", "warnings"),
                warnings => warnings is [var all] && all.Contains("RESTARTED") && !all.Contains("CONFLICT"));
            Assert.Equal([next.Did], await reader.ListAsync("networkOrganizations", "nodeDid"));
        }
        Assert.Empty(former.Log.Errors + next.Log.Errors);

        NodeProcess Released(string name) =>
            new(Path.Combine(folder.Path, name), arguments => GrowrProcess.StartOf(program, arguments));
    }

    [Fact]
    public async Task Partners_ask_the_new_host_whose_listing_stays_the_same_on_the_next_day()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var nodes = new PartnerNodes();
        await nodes.InitializeAsync();
        await using var next = new TestNode(nodes.Clock);
        var keeper = nodes.Keeper;
        var borrowers = new List<Membership>();
        foreach (var partner in (Lender[])[nodes.Far, nodes.Near])
        {
            var (home, away) = await keeper.LinkedWithAsync(partner);
            await home.BorrowAsync(monthly: 3_000);
            borrowers.Add(away);
        }
        await keeper.SendCopiesAsync(bucket.Setting);
        await keeper.MoveAsync();
        await keeper.CopiedAsync();
        await bucket.RestoreAsync(next.DataFolder);
        await next.StartAsync(TestNetwork.Trusting(nodes.Home.Node, nodes.Other.Node));

        foreach (var borrower in borrowers)
        {
            await borrower.At.DoAsync(new SetNodeTrust(next.Did, NodeTrust.Trusted), keeper.Operator);
            await Wait.UntilAsync(async () =>
            {
                await next.Node.AdvanceAsync(TimeSpan.FromSeconds(5));
                await borrower.At.Gate.Node.IdleAsync();
                return (await borrower.At.Gate.Get<KnownOrganizations>().FindAsync(keeper.Did))?.Node.Did == next.Did;
            });
            await LeavingSteps.RefusesAsync(Codes.NotEligible, borrower.ApplyAsync(monthly: 2_001));
            Assert.Equal(LoanStatus.Approved, (await borrower.ApplyAsync(monthly: 2_000)).Status);
        }

        var arrived = await next.Gate.Get<OwnManifest>().RenewAsync();
        await nodes.Home.StopAsync();
        await nodes.Other.StopAsync();
        nodes.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(arrived.Organizations, (await next.Gate.Get<OwnManifest>().RenewAsync()).Organizations);
    }
}
