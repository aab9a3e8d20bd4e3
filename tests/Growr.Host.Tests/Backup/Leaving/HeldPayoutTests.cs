using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Loans;
using Growr.Features.Operating;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Spending;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>What waits while an organization seems to work at another host, and who can cause that.</summary>
[Slow]
public sealed class HeldPayoutTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    private const string Other = "did:key:zOther";

    [Fact]
    public async Task No_wallet_pays_a_borrower_or_an_investor()
    {
        var office = await house.OfficeAsync(PayoutManner.Signature);
        var unsigned = await office.SendAsync();
        var waiting = await office.WaitingAsync();
        var refund = await office.FirstAsync(
            new OrderRefund((await office.InvestedAsync()).Id, office.Office.Of(900), FundingKind.Principal));
        var signing = new SubmitSigned(unsigned.Key, unsigned.Psbt!);

        await office.Office.Gate.Get<LaterHosts>().NoteAsync(office.Office.Tenant, Other);

        await IsHeldAsync(office.SecondAsync(new SendPayout(waiting)));
        await IsHeldAsync(office.SecondAsync(new SendPayout(refund.Key)));
        await IsHeldAsync(office.FirstAsync(signing));
        Assert.Null((await office.IsAsync(unsigned, PayoutStatus.ToSign)).Psbt);
        Assert.Empty(office.Outside.Sent);

        await office.BothAsync(new StayAtHost(Other));

        await office.FirstAsync(signing);
        await office.SeeAsync();
        Assert.NotEmpty(office.Outside.Sent);
    }

    [Fact]
    public async Task No_code_releases_cash_but_a_transfer_that_has_left_is_recorded()
    {
        var office = await house.House.OfficeAsync("KES");
        var lender = office.Lender;
        var (loan, member) = await office.SignedAsync(6_000, new(PaymentRail.Cash));
        var cash = await office.DoAsync(new AddDisbursement(loan));
        var code = Assert.Single(await office.AskAsync(new ListMyCodes(), member.Caller)).Code;
        var transfer = await lender.WaitingPayoutAsync(await lender.BorrowerAsync());

        await office.Gate.Get<LaterHosts>().NoteAsync(office.Tenant, Other);

        await IsHeldAsync(office.DoAsync(new ConfirmDisbursement(cash.Key, code), member.Caller));
        await office.DoAsync(new ConfirmDisbursement(transfer.Key, Proof: "QK70000001"), lender.SecondAdmin);
        Assert.Equal(LoanStatus.Disbursed, (await lender.LoanAsync(transfer.Facts.LoanKey)).Status);

        await office.DoAsync(new StayAtHost(Other));
        await office.DoAsync(new StayAtHost(Other), lender.SecondAdmin);

        await office.DoAsync(new ConfirmDisbursement(cash.Key, code), member.Caller);
        Assert.Equal(LoanStatus.Disbursed, (await lender.LoanAsync(loan)).Status);
    }

    [Fact]
    public async Task Untrusted_nodes_hold_payouts_only_once_and_a_trusted_one_still_does()
    {
        var office = await house.House.OfficeAsync();
        var hosts = office.Gate.Get<LaterHosts>();
        await hosts.NoteUntrustedAsync(office.Tenant, Other);
        await hosts.NoteUntrustedAsync(office.Tenant, "did:key:zSecond");
        Assert.Equal(Other, Assert.Single(await office.AskAsync(new ListLaterHosts())).Host);
        await office.DoAsync(new StayAtHost(Other));
        await office.DoAsync(new StayAtHost(Other), office.Lender.SecondAdmin);

        await hosts.NoteUntrustedAsync(office.Tenant, "did:key:zThird");
        await hosts.NoteAsync(office.Tenant, "did:key:zTrusted");

        Assert.Equal("did:key:zTrusted", Assert.Single(await office.AskAsync(new ListLaterHosts())).Host);
    }

    private static async Task IsHeldAsync(Task request) =>
        Assert.Contains("another host", (await RefusesAsync(Codes.RailUnavailable, request)).Message);
}
