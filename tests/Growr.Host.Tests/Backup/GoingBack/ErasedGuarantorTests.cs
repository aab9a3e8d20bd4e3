using Growr.Actors.Lending;
using Growr.Features.Erasures;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Backup;

public sealed class ErasedGuarantorTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact, Slow]
    public async Task Going_back_does_not_bring_back_the_guarantee_of_a_member_who_was_erased()
    {
        using var folder = new TestFolder();
        await using var host =
            await PortalNode.StartAsync(usual => usual with { DataFolder = folder.Path }, clock: new TestClock());
        var lender = await (await Lender.FoundAsync(host.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var loan = await lender.DraftAsync(await lender.BorrowerAsync());
        await lender.GuaranteeAsync(loan, amina);
        await lender.GuaranteeAsync(loan, await lender.BorrowerAsync("Beth Akinyi"), "1000");
        await host.Node.AdvanceAsync(Minute);
        var copy = TestMove.Copy(new(folder.Path), lender.Tenant, host.Clock);
        await host.Node.AdvanceAsync(Minute);
        await lender.DoAsync(new WithdrawGuarantee(loan, 1), amina.Caller);
        await lender.DoAsync(new EraseUser(Secret: Lender.Pin), amina.Caller);

        host.Node.Hand(lender.Tenant, copy.Source, copy.Keys);
        await host.Node.AdvanceAsync(Minute);
        await lender.ApproveAsync();
        await host.Node.AdvanceAsync(Minute);

        var cover = (await lender.AskAsync(new GetLoanSecurity(loan)))!;
        Assert.Equal([GuaranteeStatus.Withdrawn, GuaranteeStatus.Signed], cover.Guarantees.Select(one => one.Status));
        Assert.Contains("needs 2000.00 KES more", (await lender.RefusalAsync(new ApproveLoan(loan))).Message);
        var admin = await (await new Scene(new(), host, lender).OpenAsync()).BrowserAsync();
        (await admin.GetAsync("office/inbox"))
            .Says("Halima Njeri needs a new guarantor in place of one who was erased");
        await lender.GuaranteeAsync(loan, await lender.BorrowerAsync("Carol Wanjiku"), "2000");
        (await admin.GetAsync("office/inbox")).Omits("needs a new guarantor");
    }
}
