using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Moving;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

[Slow]
public sealed class CommitteeCopyTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Votes_and_owed_charges_survive_a_backup_and_a_move(bool isMove)
    {
        await using var host = new TestHost();
        var desk = await CommitteeDesk.OpenAsync(await FoundAsync(await host.StartAsync()), CommitteeDesk.Charged);
        await desk.LendAsync("30000");
        var key = await desk.ApplyAsync();
        await desk.VoteAsync(key, desk.Amina, "60000");
        await host.StopAsync();

        await using var next = new TestHost();
        if (isMove) TestMove.Run(host.Place, desk.Lender.Tenant, next.Place, host.Clock);
        else TestBackup.Of(host.Place.Folder).Restore(next.Place.Folder);
        await next.StartAsync();
        desk = desk with { Lender = next.Find(desk.Lender) };

        var owed = await desk.Lender.AskAsync(new ListChargesOwed());
        Assert.Equal([Kes("120"), Kes("300")], owed.Select(one => one.Amount));
        var voted = await desk.Lender.DoAsync(new ApproveLoan(key, OfferVersion: 1), desk.Beth);
        Assert.Equal(LoanStatus.Approved, voted.Status);
        Assert.Equal(Kes("57960"), (await desk.Lender.LoanAsync(key)).PayoutAmount);
    }
}
