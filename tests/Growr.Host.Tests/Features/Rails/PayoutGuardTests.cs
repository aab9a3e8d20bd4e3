using System.Net.Http.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Integrations;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Growr.Web.Portals;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>What stops money that the node would send or book.</summary>
[Requires(Need.Node)]
public sealed class PayoutGuardTests(PhoneHouse house) : IClassFixture<PhoneHouse>
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task An_admin_sends_nothing_with_accounts_of_her_own_making_until_somebody_else_confirms_one()
    {
        var made = await Lender.AdminAsync(by: Lender.Admin);
        var further = await Lender.AdminAsync(by: made);
        var payment = await Lender.WaitingPayoutAsync(await Lender.BorrowerAsync());
        foreach (var own in (Caller[])[made, further])
            await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new SendPayout(payment.Key), own));
        foreach (var own in (Caller[])[Lender.Admin, further])
            await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmAdmin(made.User), own));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new ConfirmAdmin(made.User), made));
        await RefusesAsync(Codes.NotFound, Lender.DoAsync(new ConfirmAdmin(made.User), Lender.Agent.Caller));
        Assert.Null(await Lender.AskAsync(new FindPayout(payment.Key)));

        Assert.Empty((await Lender.DoAsync(new ConfirmAdmin(made.User), Lender.Operator)).SetUpBy);
        await PaysAsync(payment, made);
    }

    [Fact]
    public async Task An_account_that_was_moved_or_reset_is_not_the_second_person_of_who_did_it()
    {
        var colleague = await Lender.AdminAsync(by: Lender.Operator);
        var payment = await Lender.WaitingPayoutAsync(await Lender.BorrowerAsync(), by: colleague);
        var asked = await Lender.DoAsync(new RequestContactChange(colleague.User, "taken@ahero.example"));
        await Lender.DoAsync(new ChangeContact(colleague.User, "taken@ahero.example", asked.Otp!));
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new SendPayout(payment.Key)));
        var first = await ConfirmationAsync();
        await ConfirmAsync("once", first);

        await Lender.DoAsync(new ResetSecondFactor(colleague.User));
        await ConfirmAsync("once", first);
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new SendPayout(payment.Key)));
        await ConfirmAsync("again", await ConfirmationAsync());
        Assert.Empty((await Lender.AskAsync(new GetUser(colleague.User)))!.SetUpBy);
        await PaysAsync(payment, Lender.SecondAdmin);

        Task ConfirmAsync(string id, ConfirmAdmin confirm) => Lender.Gate.DoAsync(Lender.SecondAdmin, id, confirm);

        async Task<ConfirmAdmin> ConfirmationAsync() =>
            new(colleague.User, (int)(await Lender.AskAsync(new GetUser(colleague.User)))!.Version);
    }

    [Fact]
    public async Task A_payout_is_not_sent_after_its_credential_was_revoked()
    {
        var member = await Lender.BorrowerAsync();
        var payment = await Lender.WaitingPayoutAsync(member);
        var credential = (await Lender.AskAsync(new ListIssued(member.Id))).Items()[0];
        await Lender.DoAsync(new RevokeVC(credential.Id, StatusReason.Misuse));
        await RefusesAsync(Codes.VcRevoked, Lender.DoAsync(new SendPayout(payment.Key), Lender.SecondAdmin));
        Assert.Null(await Lender.AskAsync(new FindPayout(payment.Key)));
    }

    [Fact]
    public async Task Nothing_is_ordered_or_sent_to_a_borrower_while_she_is_blocked()
    {
        var member = await Lender.BorrowerAsync();
        var payment = await Lender.WaitingPayoutAsync(member);
        var loan = payment.Facts.LoanKey;
        await Lender.DoAsync(new BlockUser(member.Id, "The phone was stolen."));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new SendPayout(payment.Key), Lender.SecondAdmin));
        await Lender.DoAsync(new FailPayment(payment.Key, "Blocked."));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new AddDisbursement(loan)));
        await Lender.DoAsync(new UnblockUser(member.Id, "It was found."));
        await PaysAsync(await Lender.DoAsync(new AddDisbursement(loan)), Lender.SecondAdmin);
    }

    [Fact]
    public async Task A_payout_that_waits_for_its_provider_does_not_leave_while_its_borrower_is_blocked()
    {
        var member = await Lender.BorrowerAsync();
        var payment = await Lender.WaitingPayoutAsync(member);
        await house.Sim.ModeAsync(new { down = true });
        await house.PassAsync(TimeSpan.FromHours(2));
        await Lender.DoAsync(new SendPayout(payment.Key), Lender.SecondAdmin);
        await house.TriedAsync(payment.Key, DateTimeOffset.MinValue);
        await Lender.DoAsync(new BlockUser(member.Id, "The phone was stolen."));
        await house.Sim.ModeAsync(new { down = false });
        await house.PassAsync(TimeSpan.FromMinutes(10));
        await house.TriedAsync(payment.Key, house.Portal.Clock.GetUtcNow());
        Assert.Equal(PayoutStatus.Ready, (await Lender.AskAsync(new FindPayout(payment.Key)))!.Status);

        await Lender.DoAsync(new UnblockUser(member.Id, "It was found."));
        await house.PayoutAsync(payment.Key, one => one.Status == PayoutStatus.Paid, seconds: 60);
    }

    [Fact]
    public async Task What_goes_back_to_a_blocked_borrower_is_not_sent_and_is_given_in_cash()
    {
        var member = await Lender.BorrowerAsync();
        var loan = await Lender.LendAsync(member);
        await Lender.DoAsync(new AddRepayment(loan, Lender.Kes("9000"), PaymentRail.Bank, "TOO MUCH"));
        var refund = new AddReturn(loan, PaymentDirection.Refund, Lender.Kes("100"));
        var payment = await Lender.DoAsync(refund);
        await Lender.DoAsync(new BlockUser(member.Id, "The phone was stolen."));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new SendPayout(payment.Key), Lender.SecondAdmin));
        await Lender.DoAsync(new FailPayment(payment.Key, "Blocked."));
        Assert.Equal(PaymentRail.Cash, (await Lender.DoAsync(refund)).Facts.Rail);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task What_an_admin_began_is_not_finished_by_one_other_after_he_is_gone(bool isBlocked)
    {
        var (leaving, other) = (await StaffAsync(), Lender.SecondAdmin);
        var payout = await Lender.WaitingPayoutAsync(await Lender.BorrowerAsync(), by: leaving);
        var loan = await Lender.LoanAsync(await Lender.LendAsync(await Lender.BorrowerAsync()));
        var paid = await Lender.DoAsync(new AddRepayment(loan.Key, Lender.Kes("100"), PaymentRail.Bank, $"{loan.Key}"));
        await Lender.DoAsync(new ReversePayment(paid.Key, "It bounced.", EnteredWrongly: false), leaving);
        var unseen = await Lender.DoAsync(
            new AddRepayment(loan.Key, Lender.Kes("100"), PaymentRail.Bitcoin, $"{loan.Key}"), leaving);
        var plan = (await Lender.DoAsync(new RescheduleLoan(loan.Key, loan.Terms, 6, "Drought."), leaving)).Proposal!;
        await Lender.DoAsync<User>(isBlocked ? new BlockUser(leaving.User, "Fraud.") : new RemoveMember(leaving.User));

        foreach (var work in (Func<Task>[])
        [
            () => Lender.DoAsync(new SendPayout(payout.Key), other),
            () => Lender.DoAsync(new ConfirmRepayment(unseen.Key, Proof: $"{loan.Key}"), other),
            () => Lender.DoAsync(new ConfirmLoanChange(loan.Key, plan.Number), other),
        ])
            Assert.Contains("has left or is blocked", (await Assert.ThrowsAsync<RefusedError>(work)).Message);
        Assert.Contains("has left", (await Lender.AskAsync(new CheckPayment(payout.Key), other)).Obstacle);
        Assert.True((await Lender.DoAsync(
            new ReversePayment(paid.Key, "It bounced.", EnteredWrongly: false), other)).WaitsForSecondPerson);
        Assert.False((await Lender.DoAsync(
            new ReversePayment(paid.Key, "It bounced.", EnteredWrongly: false))).WaitsForSecondPerson);
    }

    [Fact]
    public async Task After_an_admin_has_left_no_report_is_believed_until_the_address_is_renewed()
    {
        var member = await Lender.BorrowerAsync();
        var (loan, known) = (await Lender.LendAsync(member), await RenewAsync());
        await Lender.DoAsync(new RemoveMember((await StaffAsync()).User));
        Assert.Single(await Lender.AskAsync(new ListRails()), one => one.NeedsNewAddress);
        await ReportAsync(known, "FALSE1");
        Assert.Equal(ArrivalDoubt.NotConfirmed, (await house.ArrivalAsync("FALSE1", ArrivalStatus.Unmatched)).Doubt);
        Assert.Empty((await Lender.LoanAsync(loan)).Payments);
        await house.ArrivalAsync(
            await house.PayAsync(new { amount = 50, msisdn = member.Phone }), ArrivalStatus.Booked);

        var staying = await Lender.AdminAsync(by: Lender.Operator);
        var session = (await house.Gate.Get<Logins>().BeginAsync(
            staying.User, Growr.Features.Accounts.Proof.Registration, Attempt.New())).Shown();
        (await PageClient.Of(new ApiClient(house.Portal.Pages, session.AccessToken, session.RefreshToken))
            .GetAsync("office")).Says("An admin has left: make a new secret address for M-Pesa");
        await ReportAsync(await RenewAsync(), "BELIEVED1");
        await house.ArrivalAsync("BELIEVED1", ArrivalStatus.Booked);
        Assert.DoesNotContain(await Lender.AskAsync(new ListRails()), one => one.NeedsNewAddress);

        async Task ReportAsync(string url, string id)
        {
            using var http = new HttpClient();
            using var answer = await http.PostAsJsonAsync(url, new Dictionary<string, string>
            {
                ["TransID"] = id,
                ["TransAmount"] = "100",
                ["BusinessShortCode"] = "600999",
                ["BillRefNumber"] = member.Phone,
            });
            answer.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task The_webhook_of_an_admin_who_has_left_hears_nothing_until_another_admin_lets_it_go_on()
    {
        await using var his = await WebhookInbox.OpenAsync();
        await using var hers = await WebhookInbox.OpenAsync();
        var leaving = await StaffAsync();
        var stopped = await Lender.DoAsync(new CreateWebhook($"{his.Url}", [WebhookTopic.Payments]), leaving);
        var going = await Lender.DoAsync(new CreateWebhook($"{hers.Url}", [WebhookTopic.Payments]));
        await Lender.DoAsync(new RemoveMember(leaving.User));
        var loan = $"{await Lender.LendAsync(await Lender.BorrowerAsync())}";
        await hers.UntilAsync(one => one.Loan == loan);
        Assert.Equal((true, null), await StateAsync());
        await Lender.DoAsync(new RetryWebhook(stopped.Id));
        await his.UntilAsync(one => one.Loan == loan);
        foreach (var webhook in (string[])[stopped.Id, going.Id])
            await Lender.DoAsync(new DeleteWebhook(webhook));

        async Task<(bool, DateTimeOffset?)> StateAsync() =>
            (await house.Gate.Get<Webhooks>().ListAsync(Lender.Tenant)).Where(one => one.Id == stopped.Id)
            .Select(one => (one.IsStopped, one.LastDeliveredAt)).Single();
    }

    [Fact]
    public async Task Unmatched_money_no_longer_names_a_borrower_who_is_erased_and_can_still_be_given_back()
    {
        var member = await Lender.BorrowerAsync();
        string[] proofs =
        [
            await house.PayAsync(new { amount = 10, msisdn = member.Phone }),
            await house.PayAsync(new { amount = 20, msisdn = "254799000001", @ref = $"0{member.Phone[4..]}" }),
            await house.PayAsync(new { amount = 30, msisdn = "254799000001", @ref = "goats" }),
        ];
        foreach (var proof in proofs)
            Assert.NotNull((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Payer);
        await Lender.DoAsync(new EraseUser(member.Id));
        var left = await Task.WhenAll(proofs.Select(proof => house.ArrivalAsync(proof, ArrivalStatus.Unmatched)));
        Assert.Equal([null, null, "254799000001 goats"], left.Select(one =>
            (one.Payer ?? one.Reference) is null ? null : $"{one.Payer} {one.Reference}"));
        await Lender.DoAsync(new ReturnArrival(left[0].Key));
        await house.ArrivalAsync(proofs[0], ArrivalStatus.TakenBack, seconds: 10);
    }

    private async Task<string> RenewAsync() => (await Lender.DoAsync(new ConnectRail(
        "MPESA", $"{house.Sim.Url}", [.. MomoSim.MpesaSettings.Select(one => new RailSetting(one.Key, one.Value))],
        RenewAddress: true))).ConfirmationUrl!;

    /// <summary>An admin who can leave, because another one with an account stays.</summary>
    private async Task<Caller> StaffAsync()
    {
        await Lender.AdminAsync(by: Lender.Operator);
        return await Lender.AdminAsync(by: Lender.Operator);
    }

    private async Task PaysAsync(PaymentView payment, Caller by)
    {
        await Lender.DoAsync(new SendPayout(payment.Key), by);
        await house.PayoutAsync(payment.Key, one => one.Status == PayoutStatus.Paid);
    }
}
