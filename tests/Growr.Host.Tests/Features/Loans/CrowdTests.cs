using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Commands that reach one project together share its commits.</summary>
public sealed class CrowdTests(LendingHouse house)
{
    private const int Crowd = 48;

    // Two, unless a slow machine makes some of the crowd late.
    private const int WritesMax = 6;

    private TenantId Tenant => new(house.Organization);

    [Fact]
    public async Task Applications_at_once_need_few_commits_of_their_project()
    {
        var (project, first) = await LendAsync("+254739270001");
        var form = (await house.Node.Lending.FindApplication(LendingGateway.IdOf(Tenant, first)))!.Application;

        var writes = await WritesAsync(ProjectGateway.IdOf(Tenant, project), number => house.Node.Lending.Send(
            new LoanCommands.Apply(LendingGateway.IdOf(Tenant, new($"crowd-{number}")), new("apply"), ActorId.System,
                form with { LoanRef = $"crowd-{number}", SubjectDid = $"did:key:zCrowd{number}" })));

        Assert.InRange(writes, 1, WritesMax);
    }

    [Fact]
    public async Task Repayments_at_once_need_few_commits_of_their_funding_account()
    {
        var (project, key) = await LendAsync("+254739270002");
        var loan = (await house.Node.Lending.Find(Tenant, key))!;
        var before = (await house.Node.Funding.Find(Tenant, project))!.Version;

        var writes = await WritesAsync(FundingGateway.IdOf(Tenant, project),
            number => house.Node.Payments.Send(Repayment(Tenant, loan, number)));

        Assert.InRange(writes, 1, WritesMax);
        Assert.Equal(before + Crowd, (await house.Node.Funding.Find(Tenant, project))!.Version);
    }

    internal static PaymentCommands.AddRepayment Repayment(TenantId tenant, LoanView loan, int number) => new(
        PaymentGateway.IdOf(tenant, new($"crowd-{number}")), new("repay"), ActorId.System, loan.Key, loan.ProjectKey,
        PaymentRail.Bank, Money.Parse("10", Currency.Parse("KES")), loan.StartDate!.Value, $"CROWD-{number}");

    private async Task<(ProjectKey Project, LoanKey Loan)> LendAsync(string phone)
    {
        var project = await house.ProjectAsync($"Crowd {phone[^1]}");
        var (borrower, person) = await house.BorrowerAsync(phone);
        var application = await house.ApplicationAsync(borrower, person, project);
        var loan = TextOf(
            await borrower.DataAsync(Apply, new { id = house.NewCommand(), application }), "applyForLoan", "key");
        await house.PaidOutAsync(borrower, loan);
        return (new(project), new(loan));
    }

    /// <summary>Keeps an entity waiting until the whole crowd has reached it, as a slow disk does.</summary>
    private async Task<int> WritesAsync(EntityId id, Func<int, Task<CommandReply>> send)
    {
        var entity = (ActorRefWithCell)await house.Node.Actors.ActorSelection(
            $"/system/sharding/{EntityRouter.RegionName}/{EntityExtractor.ShardOf(Tenant)}/"
            + Uri.EscapeDataString($"{id}")).ResolveOne(Wait.Patience);
        var before = house.Node.Journal.NewestOffset();
        entity.Suspend();
        var sent = Task.WhenAll(Enumerable.Range(0, Crowd).Select(send));
        await Wait.UntilAsync(() => sent.IsCompleted || entity.Underlying.NumberOfMessages >= Crowd);
        entity.Resume();
        Assert.Empty((await sent).OfType<Replies.Refused>());

        // The rows of one write have the same time.
        using var journal = house.Node.Folder.Journal.Open();
        return journal.Rows("SELECT DISTINCT created FROM journal WHERE persistence_id = @p1 AND ordering > @p2",
            row => row.GetInt64(0), $"{id}", before).Count;
    }
}
