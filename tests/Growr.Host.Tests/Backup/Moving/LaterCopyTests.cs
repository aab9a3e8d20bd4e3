using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Operating;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>What has happened at the former host since its first copy. Each test changes another thing there.</summary>
public sealed class LaterCopyTests(CopiedOffice office) : IClassFixture<CopiedOffice>
{
    private TenantId Tenant => office.Lender.Tenant;

    [Fact]
    public async Task Newer_keys_keep_an_erased_investor_from_coming_back_with_an_earlier_copy()
    {
        var investor = office.Signed.InvestorId;
        (await office.Host.Node.Get<Profiles>().EraseAsync(investor, new($"erase:{Ids.NewRandom()}"))).OrThrow();
        office.Host.Clock.Advance(TimeSpan.FromMinutes(1));
        var keys = office.Copy.Keys.UpdatedBy((await CopyAsync()).Keys);

        await using var host = await StartWithAsync(office.Copy with { Keys = keys });

        var users = host.Node.Get<UserAccounts>();
        Assert.Null(await users.FindAsync(investor));
        Assert.Null(await users.FindAsync(Contact.Stored(CopiedOffice.InvestorEmail)));
        Assert.NotNull(await users.FindAsync(office.Borrower.Id));
    }

    [Fact]
    public async Task After_a_planned_move_the_checklist_asks_to_repeat_nothing()
    {
        var move = new OrganizationChange.Move("https://b.example") { Command = new("move") };
        office.Host.Node.ChangeOrganization(Tenant, move).OrThrow();

        await using var host = await StartWithAsync(await CopyAsync());

        var checklist = await host.Find(office.Lender).AskAsync(new GetRestoreChecklist());
        Assert.Equal(RestoreTask.Host, Assert.Single(checklist!.Open));
    }

    [Fact]
    public async Task A_hold_because_of_a_later_host_stays_at_the_former_one()
    {
        await office.Host.Node.Get<LaterHosts>().NoteAsync(Tenant, "growr-0a1b2c3d");

        await using var host = await StartWithAsync(await CopyAsync());

        Assert.NotNull(await LaterHostHold.OfAsync(office.Host.Node.Get<AccountsStore>(), Tenant));
        Assert.Empty(await host.Find(office.Lender).AskAsync(new ListLaterHosts()));
    }

    private async Task<TestCopy> CopyAsync()
    {
        await office.Host.Node.IdleAsync();
        return TestMove.Copy(office.Host.Place, Tenant, office.Host.Clock);
    }

    private static async Task<TestHost> StartWithAsync(TestCopy copy)
    {
        var host = new TestHost();
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        copy.ArriveAt(host.Place);
        await host.StartAsync();
        return host;
    }
}
