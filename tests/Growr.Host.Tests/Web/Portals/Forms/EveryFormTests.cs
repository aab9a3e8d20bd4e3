using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Leaving;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Hosts;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Sheets;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>
/// A new form on a page that people reach by links is tested without any change here. One that appears only in a rare
/// state fails this test until a scene leads to it.
/// </summary>
[Requires(Need.Node, Need.Chain)]
public sealed class EveryFormTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Every_form_has_the_defaults_of_its_command_and_is_refused_in_words_that_people_know()
    {
        var walk = new FormWalk { Defaults = new() };
        await OfficeScenes.PlayAsync(walk);
        await NostrScenes.PlayAsync(walk);
        await OutsideScenes.MobileMoneyAsync(walk);
        await PayoutScenes.PlayAsync(walk);
        await OutsideScenes.NetworkAsync(walk);
        await EscrowScenes.PlayAsync(walk);
        await WalletScenes.PlayAsync(walk);
        await using (var node = await PortalNode.StartAsync(clock: new TestClock()))
            await PartnerPagesTests.PlayAsync(walk, node);
        await using (var node = await PortalNode.StartAsync(clock: new TestClock()))
            await SheetPageTests.PlayAsync(walk, node);
        await new SeniorTermsTests().PlayAsync(walk);
        await new CostDebtTests().PlayAsync(walk);
        await new CashHolderTests().PlayAsync(walk);
        await using (var nodes = new TwoNodes())
            await FundScenes.PlayAsync(walk, nodes);
        await new RemoteTermsTests().PlayAsync(walk);
        await TransferTests.PlayAsync(walk);
        await using (var node = await PortalNode.StartAsync(clock: new TestClock()))
            await RepaymentListPageTests.PlayAsync(walk, node);
        await using (var node = await PortalNode.StartAsync(clock: new TestClock()))
            await ListsPageTests.PlayAsync(walk, node);
        await CollateralStoryTests.PlayAsync(walk);
        await GuaranteePageTests.PlayAsync(walk);
        await RunningSecurityTests.PlayAsync(walk);
        await new PledgeStoryTests().PlayAsync(walk);
        await LeavingPageTests.PlayAsync(walk);
        await GoingBackTests.PlayAsync(walk);
        await NewHostTests.PlayAsync(walk);
        await LeavingLenderTests.PlayAsync(walk);
        await ApprovalScenes.PlayAsync(walk);
        await CommitteePageTests.PlayAsync(walk);
        await OperatorPageTests.PlayAsync(walk);
        await RecoveryScenes.PlayAsync(walk);

        output.WriteLine($"forms: {PageSources.Forms.Count()} in the sources, {walk.Refusals.Count} refusals read");
        var faults = walk.Faults.Concat(walk.Unmet()).Concat(walk.Defaults.Faults()).ToList();
        Assert.True(faults is [], string.Join('\n', faults));
        Assert.True(PageSources.Forms.Count() > 150, "The sources were not found.");
    }
}
