using System.Net;
using System.Net.Http.Json;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Features.Registers;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>Money that comes by M-Pesa.</summary>
[Requires(Need.Node)]
public sealed partial class ArrivalTests(PhoneHouse house) : IClassFixture<PhoneHouse>
{
    private static readonly HttpClient Http = new();

    private Lender Lender => house.Lender;

    [Fact]
    public async Task Money_with_its_code_is_booked_once_from_any_phone_however_often_it_is_reported()
    {
        var (member, loan) = await LoanAsync();
        var announced = await Lender.DoAsync(new AnnouncePayment(loan, Kes("500.20")), member.Caller);
        Assert.Equal(Kes("501"), announced.Amount);
        Assert.Equal($"Ahero Growers: pay KES 501.00 to paybill 600999, account {announced.Code}, before "
            + $"{house.Portal.Clock.Today.AddDays(3):dd.MM.yy}.", await house.TextAsync(member, "paybill"));
        var typed = $" {announced.Code[..4].ToLowerInvariant()} {announced.Code[4..]}";
        var proof = await house.PayAsync(new { @ref = typed, amount = 501, msisdn = "254799000001", times = 3 });
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        Assert.Equal(HttpStatusCode.OK, await ReportAsync(proof, "501", announced.Code));
        Assert.Equal([Kes("501")], await RepaidAsync(loan));
        Assert.EndsWith($"Ref {proof}", await house.TextAsync(member, "received KES 501.00"));
        await house.UntilAsync(() => Lender.AskAsync(new FindArrival("MPESA", proof)), money => money.Payer is null);
    }

    [Theory]
    [InlineData("Loan", true, false)]
    [InlineData("halima mkopo", true, false)]
    [InlineData("", true, true)]
    [InlineData("national number", false, false)]
    public async Task Money_without_a_code_finds_its_loan_by_a_phone_number(string typed, bool isOwn, bool hashed)
    {
        var (member, loan) = await LoanAsync();
        var (@ref, msisdn) = isOwn ? (typed, member.Phone) : ($"0{member.Phone[4..]}", "254799000001");
        var proof = await house.PayAsync(new { @ref, amount = 1, msisdn, hashed });
        Assert.Equal(loan, (await house.ArrivalAsync(proof, ArrivalStatus.Booked)).LoanKey);
    }

    [Fact]
    public async Task Money_goes_to_the_loan_that_its_account_names_and_waits_if_that_may_be_something_else()
    {
        var ((payer, own), owner) = (await LoanAsync(), await Lender.BorrowerAsync("Amina Otieno"));
        var list = "Phone,Loan No,Loan Amount,Date Disbursed,Interest Rate,Instalments,Principal Balance,"
            + "Next Due Date\n"
            + $"{owner.Phone},LN-204,20000.00,{house.Portal.Clock.Today.AddMonths(-2):O},18%,12,12000.00,"
            + $"{house.Portal.Clock.Today.AddMonths(1):O}\n";
        var form = ImportForm.Of(new Dictionary<string, string>
        {
            ["dryRun"] = "false",
            ["projectKey"] = $"{Lender.Project}",
            ["on"] = $"{house.Portal.Clock.Today:O}",
        }.GetValueOrDefault);
        await Lender.ImportLoansAsync(list, form);
        var proof = await house.PayAsync(new { @ref = "ln 204", amount = 1_120, msisdn = payer.Phone });
        var booked = await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        Assert.Equal(house.Gate.Get<LoanLookup>().ImportedKeyOf(Lender.Tenant, "LN-204"), booked.LoanKey);

        proof = await house.PayAsync(new { @ref = "SHARES", amount = 9_500, msisdn = payer.Phone });
        var waiting = await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);
        Assert.Equal((ArrivalDoubt.UnclearAccount, own), (waiting.Doubt, waiting.LoanKey));
        Assert.Empty(await RepaidAsync(own));
    }

    [Theory]
    [InlineData("2045678", true)]
    [InlineData("20456789", true)]
    [InlineData("34567890", true)]
    [InlineData("0799000123", false)]
    public async Task A_national_ID_suggests_the_payers_loan_and_a_strangers_phone_does_not(string typed, bool isId)
    {
        var (payer, own) = await LoanAsync();
        var proof = await house.PayAsync(new { @ref = typed, amount = 90, msisdn = payer.Phone });
        var waiting = await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);
        Assert.Equal(isId ? ArrivalDoubt.UnclearAccount : ArrivalDoubt.UnknownPayer, waiting.Doubt);
        Assert.Equal(isId ? own : (LoanKey?)null, waiting.LoanKey);
    }

    [Fact]
    public async Task A_mistyped_code_is_refused_before_money_moves_and_a_name_is_not()
    {
        var refused = await house.Sim.PayAsync(new { @ref = "GR7K3M9QX", amount = 5, msisdn = "254799000001" });
        var taken = await house.Sim.PayAsync(new { @ref = "Grace Auma", amount = 5, msisdn = "254799000001" });
        Assert.Equal(
            [false, true], [refused.GetProperty("accepted").GetBoolean(), taken.GetProperty("accepted").GetBoolean()]);
    }

    [Fact]
    public async Task Money_of_nobody_known_waits_in_the_list_until_an_admin_assigns_it_once()
    {
        var (_, loan) = await LoanAsync();
        var proof = await house.PayAsync(new { @ref = "mama", amount = 700, msisdn = "2547 ***** 126" });
        var listed =
            (await house.UntilAsync(async () => (await UnmatchedAsync()).Find(one => one.Proof == proof), _ => true));
        Assert.Equal(
            (ArrivalDoubt.UnknownPayer, "mama", "2547 ***** 126"), (listed.Doubt, listed.Reference, listed.Payer));
        await RefusesAsync(
            Codes.Duplicate, Lender.DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.Bank, proof)));
        await RefusesAsync(Codes.Duplicate, Lender.DoAsync(new AddRepayment(loan, Kes("70"), PaymentRail.Bank, proof)));
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new AssignArrival(listed.Key, loan), Lender.Agent.Caller));
        Assert.Equal(ArrivalStatus.Booked, (await Lender.AssignAsync(listed.Key, loan)).Status);
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new AssignArrival(listed.Key, loan), Lender.SecondAdmin));
        Assert.Equal([Kes("700")], await RepaidAsync(loan));
        Assert.DoesNotContain(await UnmatchedAsync(), one => one.Proof == proof);
    }

    [Fact]
    public async Task Unmatched_money_is_in_an_account_of_its_own_until_a_loan_has_it()
    {
        var (member, loan) = await LoanAsync();
        await Lender.DoAsync(new AddRepayment(loan, Kes("250"), PaymentRail.Bank, "HAND0004"));
        await house.PayAsync(new { amount = 2_500, msisdn = member.Phone, id = "HAND0004" });
        await ReportAsync("FORGED5", "10001", member.Phone);
        var proof = await house.PayAsync(new { amount = 7_000, msisdn = "254799000001" });
        await house.UntilAsync(async () => await UnmatchedAsync(), listed => listed.Count(one =>
            one.Doubt is not null && (one.Proof == proof || one.Proof is "HAND0004" or "FORGED5")) == 3);
        Assert.Equal([(1010, Kes("7000")), (2020, Kes("-7000"))], await LinesAsync(proof));
        Assert.Empty(await LinesAsync("FORGED5"));
        Assert.DoesNotContain(await LinesAsync("HAND0004"), line => line.Account is 1010 or 2020);
        await Lender.AssignAsync((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Key, loan);
        Assert.Equal([(1010, Kes("7000"))], (await LinesAsync(proof)).Where(line => line.Account is 1010 or 2020));

        async Task<List<(int Account, Money Amount)>> LinesAsync(string reference) =>
        [
            .. from posting in await Lender.JournalAsync()
               where posting.Reference == reference
               from line in posting.Lines
               select (line.Account.Number, line.Amount),
        ];
    }

    [Fact]
    public async Task The_node_never_chooses_between_loans_and_books_nothing_without_one()
    {
        var ((member, _), without) = (await LoanAsync(), await Lender.BorrowerAsync());
        await Lender.LendAsync(member, await Lender.ProjectAsync("Hens"));
        Assert.Equal(ArrivalDoubt.SeveralLoans, await DoubtAsync(new { amount = 9, msisdn = member.Phone }));
        Assert.Equal(ArrivalDoubt.NoOpenLoan, await DoubtAsync(new { amount = 9, msisdn = without.Phone }));
        Assert.Equal(ArrivalDoubt.UnknownPayer,
            await DoubtAsync(new { @ref = "0799000002", amount = 9, msisdn = (await LoanAsync()).Member.Phone }));
    }

    [Fact]
    public async Task A_short_number_books_nothing_and_among_several_loans_the_admin_must_choose()
    {
        var (member, loan) = await LoanAsync();
        var (other, number) = (await Lender.LendAsync(member, await Lender.ProjectAsync("Ducks")), $"{loan}"[..8]);
        var proof = await house.PayAsync(new { @ref = number, amount = 9, msisdn = "254799000003" });
        var key = (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Key;
        var admin = await (await new Scene(new(), house.Portal, Lender).OpenAsync()).BrowserAsync();

        var place = $"office/money/mobile?for={key}&search={member.Phone[1..]}";
        var page = await admin.GetAsync(place);
        page.Says(ShortNumber.Of(other.Value));
        var form = ShownForm.In(page.Html).Single(one => one.Name == $"assign:{key}");
        Assert.Equal(422, (await admin.SendAsync(place, form.Filled(_ => null))).Status);
        await admin.SendAsync(place, form.Filled(one => one.Name == "loanKey" ? other.Value : null));
        await Lender.DoAsync(await Lender.ConfirmationAsync(key), Lender.SecondAdmin);
        Assert.Equal(other, (await house.ArrivalAsync(proof, ArrivalStatus.Booked)).LoanKey);
    }

    [Fact]
    public async Task A_late_code_counts_only_from_the_phone_of_its_borrower()
    {
        var (member, loan) = await LoanAsync();
        var code = (await Lender.DoAsync(new AnnouncePayment(loan, Kes("100")))).Code;
        await house.Portal.PassAsync(days: 4);
        Assert.Equal(
            ArrivalDoubt.ExpiredCode, await DoubtAsync(new { @ref = code, amount = 9, msisdn = "254799000001" }));
        await house.ArrivalAsync(
            await house.PayAsync(new { @ref = code, amount = 8, msisdn = member.Phone }), ArrivalStatus.Booked);
        Assert.Equal([Kes("8")], await RepaidAsync(loan));
    }

    [Fact]
    public async Task Ten_times_the_debt_is_checked_with_the_provider_and_leaves_a_credit()
    {
        var (member, loan) = await LoanAsync();
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new AnnouncePayment(loan, Kes("60000"))));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new AnnouncePayment(loan, Kes("0"))));
        await house.ArrivalAsync(
            await house.PayAsync(new { amount = 60_000, msisdn = member.Phone }), ArrivalStatus.Booked);
        var after = await Lender.LoanAsync(loan);
        Assert.Equal(LoanStatus.Repaid, after.Status);
        Assert.InRange(after.CreditBalance.MinorUnits, 5_300_000, 5_400_000);
    }

    [Fact]
    public async Task A_forged_report_needs_the_secret_and_a_large_one_the_word_of_the_provider()
    {
        var (member, loan) = await LoanAsync();
        var parts = house.Rail.ConfirmationUrl!.Split('/');
        parts[^3] = new string('0', 32);
        Assert.Equal(
            HttpStatusCode.NotFound, await ReportAsync("FORGED1", "50", member.Phone, string.Join('/', parts)));
        Assert.Equal(HttpStatusCode.BadRequest, await ReportAsync("FORGED1", "-50", member.Phone));
        Assert.Equal(HttpStatusCode.BadRequest, await ReportAsync("--", "50", member.Phone));
        Assert.Equal(HttpStatusCode.OK, await ReportAsync("FORGED2", "10001", member.Phone));
        var money = await house.ArrivalAsync("FORGED2", ArrivalStatus.Unmatched);
        Assert.Equal(ArrivalDoubt.NotConfirmed, money.Doubt);
        // The address of reports does not answer the node's questions.
        parts = house.Rail.ConfirmationUrl.Split('/');
        (parts[^2], parts[^1]) = ($"2{Convert.ToHexStringLower(Encoding.ASCII.GetBytes(money.Key))}", "status");
        Assert.Equal(HttpStatusCode.NotFound, await ReportAsync("FORGED2", "10001", "", string.Join('/', parts)));
        Assert.Empty(await RepaidAsync(loan));
        Assert.Null(await Lender.AskAsync(new FindArrival("MPESA", "FORGED1")));
    }

    [Fact]
    public async Task A_day_later_each_payment_is_asked_about_and_one_that_is_gone_or_forged_is_found()
    {
        var (member, loan) = await LoanAsync();
        var proof = await house.PayAsync(new { amount = 300, msisdn = member.Phone });
        await ReportAsync("FORGED3", "40", member.Phone);
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        await house.ArrivalAsync("FORGED3", ArrivalStatus.Booked);
        await house.Sim.ReverseAsync(proof);
        await house.Portal.PassAsync(days: 2);
        await house.ArrivalAsync(proof, ArrivalStatus.TakenBack);
        await house.TextAsync(member, "your payment of KES 300.00 was taken back");
        await house.UntilAsync(
            async () => (await UnmatchedAsync()).Find(one => one.Proof == "FORGED3"),
            money => money is { Doubt: ArrivalDoubt.NotConfirmed, Status: ArrivalStatus.Booked });
        // The confirmation comes again, after its reversal.
        Assert.Equal(HttpStatusCode.OK, await ReportAsync(proof, "300", member.Phone));
        await house.ArrivalAsync(proof, ArrivalStatus.TakenBack);
        Assert.Equal([Kes("40")], await RepaidAsync(loan));
    }

    [Fact]
    public async Task A_report_that_is_months_late_counts_from_the_day_the_money_moved()
    {
        var (member, loan) = await LoanAsync();
        var day = house.Portal.Clock.Today.AddDays(1);
        await house.Portal.PassAsync(days: 62);
        // Half past midnight in Nairobi is the day before in UTC.
        var proof = await house.PayAsync(new { amount = 2_100, msisdn = member.Phone, at = $"{day:yyyyMMdd}003000" });
        await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        Assert.Equal(day, Assert.Single((await Lender.LoanAsync(loan)).Payments).On);
        Assert.Equal(ArrivalDoubt.RefusedByLoan,
            await DoubtAsync(new { amount = 5, msisdn = member.Phone, at = "20251101120000" }));
    }

    [Fact]
    public async Task A_payment_whose_callback_was_lost_is_fetched_from_the_list_of_the_provider()
    {
        var (member, loan) = await LoanAsync();
        var at = $"{house.Portal.Clock.GetUtcNow().AddHours(3).AddSeconds(5):yyyyMMddHHmmss}";
        var proof = await house.PayAsync(new { amount = 250, msisdn = member.Phone, lose = true, at });
        await house.ArrivalAsync(proof, ArrivalStatus.Booked, seconds: 120);
        Assert.Equal([Kes("250")], await RepaidAsync(loan));
    }

    [Fact]
    public async Task Money_is_taken_back_and_booked_again_three_times_and_counts_once()
    {
        var ((member, first), (_, second)) = (await LoanAsync(), await LoanAsync());
        var proof = await house.PayAsync(new { amount = 900, msisdn = member.Phone });
        var money = await house.ArrivalAsync(proof, ArrivalStatus.Booked);
        foreach (var loan in (LoanKey[])[second, first, second])
        {
            await Lender.DoAsync(new ReversePayment(money.PaymentKey!.Value, "Another loan", EnteredWrongly: false));
            await Lender.DoAsync(
                new ReversePayment(money.PaymentKey!.Value, "Another loan", EnteredWrongly: false), Lender.SecondAdmin);
            await house.UntilAsync(async () => (await UnmatchedAsync()).Find(one => one.Proof == proof), _ => true);
            money = await Lender.AssignAsync(money.Key, loan);
            Assert.Equal([Kes("900")], [.. await RepaidAsync(first), .. await RepaidAsync(second)]);
        }
        Assert.Single(await RepaidAsync(second));
    }

    [Theory]
    [InlineData(PaymentRail.MobileMoney, "HAND0001", 400)]
    [InlineData(PaymentRail.Bank, "HAND0002", 400)]
    [InlineData(PaymentRail.Bank, "HAND0003", 4_000)]
    public async Task Money_that_was_entered_by_hand_is_not_booked_again_or_given_back(
        PaymentRail rail, string id, int amount)
    {
        var (member, loan) = await LoanAsync();
        await Lender.DoAsync(new AddRepayment(loan, Kes("400"), rail, id.ToLowerInvariant()));
        Assert.Equal(ArrivalDoubt.ReferenceUsed, await DoubtAsync(new { amount, msisdn = member.Phone, id }));
        var key = (await house.ArrivalAsync(id, ArrivalStatus.Unmatched)).Key;
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new ReturnArrival(key)));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new AssignArrival(key, loan)));
        Assert.Equal(ArrivalStatus.Dismissed, (await Lender.BothAsync(new DismissArrival(key, "By hand"))).Status);
        Assert.Equal([Kes("400")], await RepaidAsync(loan));
        await house.Sim.ReverseAsync(id);
        await Lender.DoAsync(new CheckArrival(key));
        Assert.Equal(ArrivalDoubt.StillCounted, (await house.ArrivalAsync(id, ArrivalStatus.TakenBack)).Doubt);
    }

    [Fact]
    public async Task The_address_of_a_prompt_does_not_book_further_money()
    {
        var (member, loan) = await LoanAsync();
        await house.Sim.ModeAsync(new { prompt = "ok" });
        var code = (await Lender.DoAsync(new AnnouncePayment(loan, Kes("60"), Prompt: true), member.Caller)).Code;
        await house.UntilAsync(async () => await RepaidAsync(loan), paid => paid.Count == 1, seconds: 5);
        var rail = Assert.Single(await house.Gate.Get<RailAccounts>().OfAsync(Lender.Tenant));
        using var body = new StringContent("""
            {"Body":{"stkCallback":{"ResultCode":0,"CallbackMetadata":{"Item":[
              {"Name":"Amount","Value":60},{"Name":"MpesaReceiptNumber","Value":"FORGED4"}]}}}}
            """);
        using var _ = await Http.PostAsync($"{rail.OrderOf(OrderKind.Prompt, code, Kes("60")).Callback}result", body);
        Assert.Equal(ArrivalDoubt.NotConfirmed, (await house.ArrivalAsync("FORGED4", ArrivalStatus.Unmatched)).Doubt);
    }

    [Theory]
    [InlineData("error-but-paid", PayoutStatus.Paid, LoanStatus.Disbursed)]
    [InlineData("error", PayoutStatus.Failed, LoanStatus.Approved)]
    public async Task After_an_internal_failure_the_status_of_a_payout_decides(
        string payout, PayoutStatus status, LoanStatus loanStatus)
    {
        await house.Sim.ModeAsync(new { payout });
        var sent = await house.PayOutAsync(await Lender.SignedAsync());
        Assert.Equal((status, loanStatus), (sent.Status, (await Lender.LoanAsync(sent.LoanKey)).Status));
    }

    [Fact]
    public async Task Unmatched_money_goes_back_to_its_payer()
    {
        var proof = await house.PayAsync(new { @ref = "rent", amount = 80, msisdn = "254799000001" });
        await Lender.DoAsync(new ReturnArrival((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Key));
        await house.ArrivalAsync(proof, ArrivalStatus.TakenBack);
        Assert.True((await house.SimsAsync("payments")).Single(one => one.GetProperty("id").GetString() == proof)
            .GetProperty("reversed").GetBoolean());
    }

    [Theory]
    [InlineData("ok")]
    [InlineData("decline")]
    [InlineData("silent")]
    public async Task A_prompt_is_sent_once_and_its_money_is_booked_once_or_listed(string prompt)
    {
        var (member, loan) = await LoanAsync();
        await house.Sim.ModeAsync(new { prompt });
        var code = (await Lender.DoAsync(new AnnouncePayment(loan, Kes("650"), Prompt: true), member.Caller)).Code;
        await house.UntilAsync(
            () => house.Portal.Node.Entities.Query<ExpectedView>(new GetExpected(Expected.IdOf(Lender.Tenant, code))),
            view => view.Prompt == (prompt == "silent" ? PromptStatus.PaidWithoutReceipt : PromptStatus.Over), 5);
        if (prompt == "silent")
            await house.UntilAsync(async () => (await Lender.AskAsync(new ListPromptsWithoutReceipt())).Items()
                .Find(one => one.Code == code), _ => true);
        await house.UntilAsync(async () => await RepaidAsync(loan), paid => paid.Count == (prompt == "ok" ? 1 : 0));
        Assert.Equal(prompt == "decline" ? 0 : 1,
            (await house.SimsAsync("payments")).Count(one => one.GetProperty("ref").GetString() == code));
    }

    internal static async Task RefusesAsync(string code, Task work) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => work)).Refusal.Code);

    private async Task<(Member Member, LoanKey Loan)> LoanAsync()
    {
        var member = await Lender.BorrowerAsync();
        return (member, await Lender.LendAsync(member));
    }

    private async Task<List<Money>> RepaidAsync(LoanKey loan) =>
        [.. (await Lender.LoanAsync(loan)).Payments.Where(one => !one.IsReversed).Select(one => one.Amount)];

    private async Task<List<ArrivedMoney>> UnmatchedAsync() =>
        (await Lender.AskAsync(new ListUnmatchedRepayments { First = 100 })).Items();

    private async Task<ArrivalDoubt?> DoubtAsync(object payment) =>
        (await house.ArrivalAsync(await house.PayAsync(payment), ArrivalStatus.Unmatched)).Doubt;

    private async Task<HttpStatusCode> ReportAsync(string id, string amount, string typed, string? url = null)
    {
        using var answer = await Http.PostAsJsonAsync(url ?? house.Rail.ConfirmationUrl, new Dictionary<string, string>
        {
            ["TransID"] = id,
            ["TransAmount"] = amount,
            ["BusinessShortCode"] = "600999",
            ["BillRefNumber"] = typed,
        });
        return answer.StatusCode;
    }
}
