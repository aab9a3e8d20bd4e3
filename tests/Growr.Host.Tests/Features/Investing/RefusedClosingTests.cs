using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>In a community project, one loan of 6,000 is written off. Another has paid its deposit of 600.</summary>
public sealed class RefusedClosingTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private LoanKey _good, _lost;

    [Fact]
    public async Task Deposits_cover_a_loss_only_when_the_closing_is_granted()
    {
        var open = await _lender.ApplyAsync(await _lender.BorrowerAsync("Beth Akinyi"), _lender.Project);
        var close = new CloseProject(_lender.Project, "Over");

        Assert.Contains("1 open loan", (await _lender.RefusalAsync(close)).Message);
        Assert.Null(await DepositsUsedAsync());

        await _lender.DoAsync(new CancelLoan(open.Key, "Not needed"));
        await _node.Node.IdleAsync();
        await _lender.DoAsync(close);
        Assert.Equal(Kes("600"), await DepositsUsedAsync());
    }

    [Fact]
    public async Task A_recovery_frees_deposits_only_when_their_return_is_granted()
    {
        await _lender.DoAsync(new CloseProject(_lender.Project, "Over"));
        var owed = (await _lender.AskAsync(new GetPayoff(_lost)))!.Amount;
        await _lender.DoAsync(new AddRepayment(_lost, owed, PaymentRail.Bank, "FOUND1"));
        var back = new AddReturn(_good, PaymentDirection.DepositReturn, Kes("600"));

        var refusal = await _lender.RefusalAsync(back with { ValueDate = _node.Clock.Today.AddDays(5) });
        Assert.Equal(("valueDate", Kes("600")), (refusal.Field, await DepositsUsedAsync()));

        await _lender.DoAsync(back);
        Assert.Null(await DepositsUsedAsync());
    }

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate);
        var like = (await _lender.AskAsync(new GetProject(_lender.Project)))!.Offer;
        _lender.Project = (await _lender.DoAsync(new CreateProject(like with
        {
            Name = "Community",
            DebtSharing = DebtSharing.Community,
            LoanTerms = like.LoanTerms with { RiskDepositRate = RateE4.FromPercent(10) },
        }))).Key;
        await _lender.DoAsync(new AddProjectFunding(_lender.Project, OwnSource.For(like)));
        await _lender.DoAsync(new ActivateProject(_lender.Project));
        await _lender.DoAsync(new Fund(_lender.Project,
            new() { SourceId = OwnSource.Id, Amount = Kes("20000"), Proof = "OWN123", ValueDate = _node.Clock.Today }));
        _good = await _lender.LendAsync(await _lender.BorrowerAsync());
        _lost = await _lender.LendAsync(await _lender.BorrowerAsync("Amina Yusuf"));
        await _node.PassAsync(215);
        await _lender.AgreeAsync(new WriteOffLoan(_lost, "Gone"));
        await _lender.PayOffAsync(_good);
        // Loans tell their project of their end in the background.
        await _node.Node.IdleAsync();
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    private async Task<Money?> DepositsUsedAsync() =>
        (await _node.Node.Funding.Find(_lender.Tenant, _lender.Project))!.DepositsUsed;
}
