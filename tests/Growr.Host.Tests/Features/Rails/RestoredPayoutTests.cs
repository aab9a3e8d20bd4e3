using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>Money that moved after a backup, and the node that is restored from that backup.</summary>
[Slow, Requires(Need.Node)]
public sealed class RestoredPayoutTests : IDisposable
{
    private readonly TestFolder _place = new();

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData("MPESA")]
    [InlineData("MTN_MOMO")]
    public async Task No_loan_is_paid_out_twice_and_no_message_about_it_has_a_new_key(string provider)
    {
        await using var house = await StartAsync(provider);
        var (plain, retried, byHand) = (await SignedAsync(house), await SignedAsync(house), await SignedAsync(house));
        await BackUpAsync();
        await house.Sim.ModeAsync(new { payout = "fail" });
        await PayOutAsync(house, retried);
        await house.Sim.ModeAsync(new { payout = "ok" });
        var receipts = new List<string>();
        foreach (var loan in (LoanKey[])[plain, retried, byHand])
            receipts.Add((await PayOutAsync(house, loan)).Proof!);
        await ToldAsync(house, "paid out", 3);
        await RestoreAsync(house);

        var lender = house.Lender;
        var waiting = await lender.DoAsync(new AddDisbursement(byHand));
        await RefusesAsync(Codes.RailUnavailable, lender.DoAsync(new SendPayout(waiting.Key), lender.SecondAdmin));
        Assert.Equal(house.Portal.Clock.Today, Assert.Single(await lender.AskAsync(new ListRestoreHolds())).Since);
        var resume = new ResumePayouts(provider, Statement(receipts));
        await RefusesAsync(Codes.Validation, lender.DoAsync(resume with { Statement = Statement(receipts, "01-11") }));
        await lender.DoAsync(new ConfirmDisbursement(waiting.Key, Proof: receipts[2]), lender.SecondAdmin);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(resume));
        Assert.Contains($"have: {receipts[0]}, {receipts[1]}.", refused.Refusal.Message, StringComparison.Ordinal);

        await IncompleteOnesAreRefusedAsync(lender, provider);

        // Two admins wrongly say that these two were not for loans. The provider still knows their orders.
        await lender.BothAsync(resume with { NotForLoans = [receipts[0], receipts[1]], IsComplete = false });
        Assert.Equal(receipts[0], (await PayOutAsync(house, plain)).Proof);
        Assert.Equal(PayoutStatus.Failed, (await PayOutAsync(house, retried)).Status);
        Assert.Equal(receipts[1], (await PayOutAsync(house, retried)).Proof);
        Assert.Equal(LoanStatus.Disbursed, (await lender.LoanAsync(plain)).Status);
        Assert.Equal(
            [2, 2, 1], (await house.SimsAsync("payouts")).Select(one => one.GetProperty("requests").GetInt32()));
        Assert.Equal(3, (await ToldAsync(house, "paid out", 6)).Distinct().Count());
    }

    [Fact]
    public async Task What_was_ordered_before_the_backup_waits_for_the_statement_that_an_admin_sends_on_the_page()
    {
        await using var house = await StartAsync("MPESA");
        var (member, unsent) = (await house.Lender.BorrowerAsync(), await SignedAsync(house));
        await house.Lender.LendAsync(member);
        var stray = await house.ArrivalAsync(
            await house.PayAsync(new { amount = 80, msisdn = "254799000001" }), ArrivalStatus.Unmatched);
        // Without a token the order does not leave.
        await house.Sim.ModeAsync(new { down = true });
        await house.PassAsync(TimeSpan.FromHours(2));
        var payment = await house.Lender.DoAsync(new AddDisbursement(unsent));
        await house.Lender.DoAsync(new SendPayout(payment.Key), house.Lender.SecondAdmin);
        await house.TriedAsync(payment.Key, DateTimeOffset.MinValue);
        await BackUpAsync();
        var repayment = new { amount = 500, msisdn = member.Phone, id = "TLQ2000001" };
        await house.PayAsync(repayment);
        await ToldAsync(house, "received KES 500.00", 1);
        await RestoreAsync(house);

        await house.PassAsync(TimeSpan.FromHours(3));
        await house.TriedAsync(payment.Key, house.Portal.Clock.GetUtcNow());
        Assert.Empty(await house.SimsAsync("payouts"));
        await RefusesAsync(Codes.RailUnavailable, house.Lender.DoAsync(new ReturnArrival(stray.Key)));
        await house.PayAsync(repayment);
        Assert.Single((await ToldAsync(house, "received KES 500.00", 2)).Distinct());

        const string page = "office/money/held", password = "nine goats under the tree";
        var (admin, statement) = (new PageClient(house.Portal.Pages), Statement(["RENT000001"]));
        var invited = await house.Lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        await admin.PostAsync(
            "join", "join", "contact=grace@ahero.example", $"otp={invited.Otp}", $"secret={password}",
            $"again={password}");
        Assert.All(["Repeat what was done after", "Payouts are held until you reconcile a statement"],
            (await admin.GetAsync("office")).Says);
        (await admin.UploadAsync(page, "resume:", Statement([]))).Says("I have checked with the provider");
        (await admin.UploadAsync(page, "resume:", statement)).Says("the books do not have: RENT000001.");
        await admin.UploadAsync(page, "resume:", statement, "notForLoans=RENT000001", "isComplete=yes");
        await house.Lender.DoAsync(await house.Lender.ConfirmationAsync(), house.Lender.SecondAdmin);
        (await admin.GetAsync(page)).Says("No payouts are held.");
        await house.PayoutAsync(payment.Key, one => one.Status == PayoutStatus.Paid, seconds: 30);
        Assert.Single(await house.SimsAsync("payouts"));
    }

    [Fact]
    public async Task The_page_reads_the_statement_again_with_the_meanings_that_were_chosen()
    {
        const string page = "office/money/held";
        await using var house = await HeldAsync();
        var admin = await (await new Scene(new(), house.Portal, house.Lender).OpenAsync()).BrowserAsync();
        var refused = await admin.UploadAsync(page, "resume:", OddStatement);

        refused = await admin.PostAsync(
            page, refused.Form("resume:columns", "meaning-0=Date", "meaning-1=Amount", "meaning-2=Reference"));
        refused.Says("the books do not have: RENT000001.");
        refused = await admin.PostAsync(page, refused.Form("resume:columns", "notForLoans=RENT000001"));
        refused.Says("I have checked with the provider");
        await admin.PostAsync(page, refused.Form("resume:columns", "isComplete=yes", "notForLoans=RENT000001"));
        await house.Lender.DoAsync(await house.Lender.ConfirmationAsync(), house.Lender.SecondAdmin);

        Assert.Empty(await house.Lender.AskAsync(new ListRestoreHolds()));
    }

    [Fact]
    public async Task The_command_takes_the_meanings_of_columns()
    {
        await using var house = await HeldAsync();
        var resume = new ResumePayouts("MPESA", OddStatement, IsComplete: true, Columns:
        [
            new("Wann", StatementColumn.Date), new("B", StatementColumn.Amount), new("C", StatementColumn.Reference),
        ]);

        Assert.Contains("do not have: RENT000001.", (await house.Lender.RefusalAsync(resume)).Message);
        Assert.True(await house.Lender.BothAsync(resume with { NotForLoans = ["RENT000001"] }));
    }

    private const string OddStatement = "Wann,Netto,Wofuer\n2026-01-12,-880,RENT000001";

    private async Task<PhoneHouse> HeldAsync()
    {
        var house = await StartAsync("MPESA");
        await house.Gate.Get<AccountsStore>().DoAsync(db =>
            RestoreHolds.Of("MPESA").MoveAsync(db, house.Lender.Tenant, null, house.Portal.Clock.GetUtcNow()));
        return house;
    }

    private static async Task IncompleteOnesAreRefusedAsync(Lender lender, string provider)
    {
        const string gap = "2026-01-12,A,50,,9050\n2026-01-12,C,50,,3100";
        await RefusedAsync("", null, "does not show that it covers 2026-01-12");
        await RefusedAsync("2026-01-13,A,50,,50", false, "does not show that it covers 2026-01-12");
        await RefusedAsync("2026-01-12,A,50,,", null, "has no balances");
        await RefusedAsync("2026-01-12,A,50,,50", null, "may be of another account");
        await RefusedAsync(gap, null, "do not add up");
        await RefusedAsync($"{gap}\n2026-01-12,D,-60,Failed,\n2026-01-12,E,-60,Processing,", true, "final yet: #5.");

        async Task RefusedAsync(string rows, bool? isComplete, string said)
        {
            var refused = await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(
                new ResumePayouts(provider, $"Date,Reference,Amount,Status,Balance\n{rows}", IsComplete: isComplete)));
            Assert.Contains(said, refused.Refusal.Message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_payout_leaves_while_the_node_may_be_an_old_copy(bool seesLaterHost)
    {
        await using var house = await StartAsync("MPESA");
        var lender = house.Lender;
        var ordered = await lender.DoAsync(new AddDisbursement(await SignedAsync(house)));
        var later = await lender.DoAsync(new AddDisbursement(await SignedAsync(house)));
        await house.Sim.ModeAsync(new { down = true });
        await house.PassAsync(TimeSpan.FromHours(2));
        await lender.DoAsync(new SendPayout(ordered.Key), lender.SecondAdmin);
        await house.TriedAsync(ordered.Key, DateTimeOffset.MinValue);

        if (seesLaterHost)
            await house.Gate.Get<LaterHosts>().NoteAsync(lender.Tenant, "growr-0a1b2c3d");
        else
            house.Gate.Get<SendingHold>().IsOn = true;

        await house.Sim.ModeAsync(new { down = false });
        await house.PassAsync(TimeSpan.FromMinutes(10));
        await house.TriedAsync(ordered.Key, house.Portal.Clock.GetUtcNow());
        Assert.Empty(await house.SimsAsync("payouts"));
        await RefusesAsync(Codes.RailUnavailable, lender.DoAsync(new SendPayout(later.Key), lender.SecondAdmin));
    }

    private static string Statement(IEnumerable<string> receipts, string day = "01-12") =>
        "Date,Amount,Reference,Balance\n"
        + string.Concat(receipts.Select((receipt, at) => $"2026-{day},-6000.00,{receipt},{90_000 - 6_000 * at}\n"));

    private static Task<LoanKey> SignedAsync(PhoneHouse house) => house.Lender.SignedAsync();

    private static Task<SentMoney> PayOutAsync(PhoneHouse house, LoanKey loan) => house.PayOutAsync(loan, seconds: 10);

    /// <summary>Waits for a number of messages with some words, and gives their keys.</summary>
    private static Task<List<string>> ToldAsync(PhoneHouse house, string words, int count) => house.UntilAsync(
        () => Task.FromResult<List<string>?>([.. house.Inbox.Taken
            .Where(one => one.Text.Contains(words, StringComparison.Ordinal)).Select(one => one.Key)]),
        keys => keys.Count == count);

    private Task<PhoneHouse> StartAsync(string provider) => PhoneHouse.StartAsync(new()
    {
        Provider = MoneyProviders.Named(provider),
        Changed = usual => usual with { DataFolder = In("data") },
    });

    private Task BackUpAsync() => RunAsync("backup", "--data", In("data"), "--to", In("coop"));

    private async Task RestoreAsync(PhoneHouse house)
    {
        await RunAsync("restore", In("coop"), "--data", In("restored"));
        await house.MoveAsync(In("restored"));
        await house.Sim.ModeAsync(new { down = false });
        await house.ConnectAsync();
    }

    private async Task RunAsync(params string[] arguments) => Assert.Equal(0, (await InProcess.RunAsync(
        [.. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here")])).ExitCode);

    private string In(string name) => Path.Combine(_place.Path, name);
}
