using Growr.Features.Accounts;
using Growr.Features.Erasures;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>Both tests begin with an organization that shares its node's keys, and so gets others.</summary>
[Slow]
public sealed class ErasedMemberTests
{
    private const string List = "Member number,Name,Phone|45,Rose Auma,0733109001";

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_list_does_not_bring_back_an_erased_member_after_a_new_data_key_and_a_move()
    {
        await using var host = new TestHost { Changed = usual => usual.With(new OlderOrganizations()) };
        await using var next = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync(), hasProject: false);
        await ImportAndEraseAsync(lender);
        await host.Node.Get<DataKeys>().RotateAsync(lender.Tenant);
        await host.Node.IdleAsync();

        TestMove.Copy(host.Place, lender.Tenant, host.Clock).ArriveAt(next.Place);
        await next.StartAsync();

        Assert.Contains("was erased", (await next.Find(lender).SendMembersAsync(List))[0].Remark());
    }

    [Fact]
    public async Task Nor_after_going_back_to_a_backup_that_never_had_the_member()
    {
        using var folder = new TestFolder();
        await using var host = await PortalNode.StartAsync(
            usual => usual.With(new OlderOrganizations()) with { DataFolder = folder.Path }, clock: new TestClock());
        var lender = await Lender.FoundAsync(host.Api.Gate, hasProject: false);
        await host.Node.AdvanceAsync(Minute);
        var copy = TestMove.Copy(new(folder.Path), lender.Tenant, host.Clock);
        await host.Node.AdvanceAsync(Minute);
        await ImportAndEraseAsync(lender);
        await lender.SendMembersAsync("Name,Phone|Eve Moraa,0733109002", SentLists.Real);

        host.Node.Hand(lender.Tenant, copy.Source, copy.Keys);
        await host.Node.AdvanceAsync(Minute);
        await lender.ApproveAsync();
        await host.Node.AdvanceAsync(Minute);

        Assert.Equal("REFUSED NEW", (await lender.SendMembersAsync($"{List}|46,Eve Moraa,0733109002")).Outcomes());
    }

    private static async Task ImportAndEraseAsync(Lender lender)
    {
        var rows = await lender.SendMembersAsync(List, SentLists.Real);
        await lender.DoAsync(new EraseUser(new($"{rows[0]["userId"]}")));
    }
}
