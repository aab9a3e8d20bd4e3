using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;
using Member = Growr.Host.Tests.Support.Member;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>60,000 at 18 % for twelve months, with a fee of 2 %, a tax of 20 % on it, and a premium of 1 %.</summary>
public sealed class ChargeTests : IAsyncDisposable
{
    internal static readonly LoanCharge
        Tax = new() { Kind = ChargeKind.Tax, Rate = RateE4.FromPercent(20), Base = ChargeBase.Fee },
        Premium = new() { Kind = ChargeKind.Insurance, Rate = RateE4.FromPercent(1), IsRefundable = true };

    internal static readonly LoanTerms Terms = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(18),
        DisbursementFeeRate = RateE4.FromPercent(2),
        CurrencyMultiple = 100,
        Charges = [Tax, Premium],
    };

    private readonly TestFolder _restored = new();
    private PhoneHouse _house = null!;
    private Lender _lender = null!;

    private DateOnly Today => _house.Portal.Clock.Today;

    [Theory]
    [InlineData(60_000, 0, false, 24.25)]
    [InlineData(60_000, 0, true, 27.72)]
    [InlineData(80_000, 1_500, true, 27.34)]
    [InlineData(60_000, 1_500, true, 29.25)]
    public void The_quote_has_the_yearly_rate_that_a_calculator_finds(
        int amount, int fixedFee, bool isCharged, double percent)
    {
        var fee = fixedFee > 0 ? fixedFee : 0.02m * amount;
        var payout = amount - fee - (isCharged ? 0.2m * fee + 0.01m * amount : 0);
        var instalments = Calculator.Instalments(amount);
        var terms = Terms with { Charges = isCharged ? Terms.Charges : null };
        if (fixedFee > 0)
            terms = terms with { DisbursementFeeRate = RateE4.Zero, DisbursementFeeFixed = Kes($"{fixedFee}") };

        var quote = LoanQuote.Of(new("p"), new(terms, Kes($"{amount}"), 12), new(2027, 1, 15));

        Assert.Equal(percent, Calculator.YearlyPercent(payout, instalments), 2);
        Assert.Equal(percent, quote.YearlyRateWithoutCashBack!.Value.Value / 10_000.0, 2);
        Assert.Equal(instalments, quote.Schedule.Select(row => row.Total.Units()));
        Assert.Equal((payout, instalments.Sum() - payout), (quote.Payout.Units(), quote.Cost.TotalCost.Units()));
    }

    [Fact, Requires(Need.Tools)]
    public async Task Hledger_balances_a_year_in_which_the_project_earns_only_interest_and_the_fee()
    {
        await OpenAsync();
        var instalments = Calculator.Instalments(60_000);
        Assert.Equal((5_501, 6_009), (instalments[0], instalments.Sum() - 60_000));
        var key = await LendAsync(await _lender.BorrowerAsync());
        Assert.Equal(["1010 -57960.00", "1100 60000.00", "2045 -240.00", "2060 -600.00", "4010 -1200.00"],
            await HledgerAsync("desc:Loan.paid.out"));
        Assert.Equal(Capital - 58_800, (await _lender.AskAsync(new GetFunding(_lender.Project)))!.Available.Units());

        await RemitAsync(CashEntryKind.LoanTaxPayment, "240");
        await RemitAsync(CashEntryKind.PremiumPayment, "600");
        foreach (var line in (await _lender.LoanAsync(key)).Schedule)
        {
            await GoToAsync(line.Due);
            await RepayAsync(key, Kes($"{instalments[line.N - 1]}"));
        }

        Assert.Equal(LoanStatus.Repaid, (await _lender.LoanAsync(key)).Status);
        Assert.Equal(["4000 -6009.00", "4010 -1200.00"], await HledgerAsync("^[45]"));
        Assert.Empty(await HledgerAsync("^11 ^2045 ^2060 ^2100 ^entry"));
        var funds = (await _house.Portal.Node.Funding.Find(_lender.Tenant, _lender.Project))!;
        Assert.Equal((Capital, 7_209), (funds.Available.Units(), funds.Income.Units()));
    }

    [Fact]
    public async Task A_borrower_sees_each_charge_signs_by_USSD_and_is_refunded_the_unused_premium()
    {
        await OpenAsync();
        var scene = await new Scene(new(), _house.Portal, _lender).OpenAsync();
        var member = await _lender.BorrowerAsync();
        var key = (await _lender.ApplyAsync(member, _lender.Project, "60000", 12)).Key;
        await _house.TextAsync(member, "approved. You get KES 57,960.00");
        var paper = (await _lender.AskAsync(new GetLoanAgreement(key)))!;
        Assert.Contains("240.00 KES, 20 % of the fee",
            DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content))));
        (await (await scene.BrowserAsync(member.Caller)).GetAsync($"my/sign/{key}")).Says("Insurance, 1");
        var phone = await _house.DialAsync(member);
        Assert.Contains("KES 240.00 of tax and KES 600.00 for insurance", phone.Screen);
        await phone.TypeAsync("1", "1", Pin);
        await PayOutAsync(key);

        await GoToAsync(Today.AddMonths(4).AddDays(-1));
        await RepayAsync(key, (await _lender.AskAsync(new GetPayoff(key)))!.Amount);

        await _house.TextAsync(member, "KES 400.00 back");
        (await (await scene.BrowserAsync()).GetAsync($"office/loans/{key}")).Says("of its insurance is refunded");
        Assert.Equal([240, 200], await OwedAsync());
        var cash = (await _lender.AskAsync(new GetProjectHealth(_lender.Project)))!.Cash;
        var refund = await _lender.DoAsync(new AddReturn(key, PaymentDirection.Refund, Kes("400")));
        await _lender.DoAsync(new ConfirmReturn(refund.Key, Proof: "BACK400"), _lender.SecondAdmin);
        Assert.Equal(cash, (await _lender.AskAsync(new GetProjectHealth(_lender.Project)))!.Cash);
        Assert.Equal(["Loan paid out 240.00 600.00", "Repayment  -400.00"], await ExportedAsync());

        // The whole premium had left before the settlement, and is entered only now.
        await GoToAsync(Today.AddDays(1));
        var late = Remittance("600", CashEntryKind.PremiumPayment);
        Assert.Equal("amount", (await _lender.RefusalAsync(late)).Field);
        await _lender.DoAsync(late with { ValueDate = Today.AddDays(-1) });
    }

    [Fact]
    public async Task A_reversed_payout_lowers_the_next_remittance_by_what_was_remitted()
    {
        await OpenAsync();
        Assert.Empty(await OwedAsync());
        var member = await _lender.BorrowerAsync();
        var first = await LendAsync(member);
        await RemitAsync(CashEntryKind.LoanTaxPayment, "240");

        await _lender.ReverseAsync((await _lender.LoanAsync(first)).Disbursement!.PaymentKey, enteredWrongly: false);
        await _house.TextAsync(member, "the payout of your loan was taken back");
        await _lender.DoAsync(new CancelLoan(first, "Not needed"));
        await _house.IdleAsync();

        Assert.Equal(Capital, (await _lender.AskAsync(new GetFunding(_lender.Project)))!.Available.Units());
        Assert.Equal([-240], await OwedAsync());
        await LendAsync(await _lender.BorrowerAsync(), "80000");
        Assert.Equal([80, 800], await OwedAsync());
        Assert.Contains("Only 80.00 KES", (await _lender.RefusalAsync(Remittance("81"))).Message);
        await _lender.DoAsync(Remittance("50"));
        Assert.Contains("Only 30.00 KES", (await _lender.RefusalAsync(Remittance("31"))).Message);
        Assert.Equal(-Kes("80"), await _lender.BalanceAsync(LedgerAccount.LoanTax));
    }

    [Fact]
    public async Task A_top_up_pays_its_own_charges_and_refunds_the_earlier_premium_until_it_is_reversed()
    {
        await OpenAsync();
        var member = await _lender.BorrowerAsync();
        var earlier = await LendAsync(member, "30000");
        await GoToAsync(Today.AddDays(10));
        var payoff = (await _lender.AskAsync(new GetPayoff(earlier)))!.Amount;

        var topUp = await LendAsync(member, isTopUp: true);

        var payout = (await _lender.LoanAsync(topUp)).Disbursement!.PaymentKey;
        Assert.Equal(Kes("57960") - payoff, (await _lender.AskAsync(new GetPayment(payout)))!.Facts.Net());
        Assert.Equal(Kes("275"), (await _lender.LoanAsync(earlier)).CreditBalance);
        Assert.Equal([360, 625], await OwedAsync());
        await _lender.ReverseAsync(payout, enteredWrongly: false);
        Assert.Equal(Kes("0"), (await _lender.LoanAsync(earlier)).CreditBalance);
        Assert.Equal([120, 300], await OwedAsync());
    }

    [Fact]
    public async Task A_restored_backup_has_what_is_owed_and_the_terms_of_each_loan()
    {
        await OpenAsync();
        var key = await LendAsync(await _lender.BorrowerAsync());
        await RemitAsync(CashEntryKind.LoanTaxPayment, "200");
        var project = _lender.Project;
        await _lender.PostAsync(new ChangeProjectTerms(project, new() { LoanTerms = Terms with { Charges = [Tax] } }));

        TestBackup.Of(_house.Portal.Node.Settings.DataFolder).Restore(_restored.Path);
        await _house.MoveAsync(_restored.Path);

        _lender = _house.Lender;
        Assert.Equal([40, 600], await OwedAsync());
        Assert.Equal(Terms, (await _lender.LoanAsync(key)).Terms);
        Assert.Equal([Tax], (await _lender.AskAsync(new GetProject(project)))!.Offer.LoanTerms.Charges!.Value);
    }

    [Fact]
    public async Task The_rate_cap_counts_the_charges()
    {
        await OpenAsync();
        var version = (int)_house.Portal.Node.FindOrganization(_lender.Tenant)!.Version;
        await _lender.DoAsync(new UpdateOrganization(new() { YearlyRateMax = RateE4.FromPercent(26) }, version));
        var member = await _lender.BorrowerAsync();

        var refused = await Assert.ThrowsAsync<RefusedError>(
            () => _lender.ApplyAsync(member, _lender.Project, "60000", 12));

        Assert.Equal(Codes.LimitExceeded, refused.Refusal.Code);
    }

    [Fact]
    public async Task A_change_that_does_not_name_the_charges_keeps_them_and_an_empty_list_removes_them()
    {
        await OpenAsync();
        var offer = (await _lender.AskAsync(new GetProject(_lender.Project)))!.Offer;
        var key = (await _lender.DoAsync(new CreateProject(offer))).Key;
        var greedy = Terms with { Charges = [Premium with { Rate = null, Fixed = Kes("980") }] };

        Assert.Equal(Terms, await ChangedAsync(Terms with { Charges = null }));
        Assert.Null((await ChangedAsync(Terms with { Charges = [] })).Charges);
        Assert.Contains("leave nothing of a loan of 1000.00 KES",
            (await Assert.ThrowsAsync<RefusedError>(() => ChangedAsync(greedy))).Refusal.Reasons[0]);

        async Task<LoanTerms> ChangedAsync(LoanTerms terms) =>
            (await _lender.DoAsync(new ModifyProjectParams(key, new() { LoanTerms = terms }))).Offer.LoanTerms;
    }

    [Fact]
    public async Task An_office_sets_charges_and_enters_their_remittance_on_the_pages()
    {
        await OpenAsync();
        await PlayAsync(await new Scene(new(), _house.Portal, _lender).OpenAsync());
        Assert.Equal(Kes("24"), (await _lender.AskAsync(new ListChargesOwed()))[0].Proposed);
    }

    /// <summary>Leads to the form that only an office with charges has.</summary>
    internal static async Task PlayAsync(Scene scene)
    {
        var lender = scene.Lender;
        var offer = (await lender.AskAsync(new GetProject(lender.Project)))!.Offer;
        var plain = offer with { LoanTerms = Terms with { Charges = null } };
        var draft = (await lender.DoAsync(new CreateProject(plain))).Key;
        await scene.SendAsync(scene.Admin, $"office/projects/{draft}/edit/terms", "terms", "chargeKind0=Tax",
            "chargeBase0=OfFee", "charges[0]=20", "chargeKind1=RefundedInsurance", "charges[1]=1");
        Assert.Equal([Tax, Premium], (await lender.AskAsync(new GetProject(draft)))!.Offer.LoanTerms.Charges!.Value);
        await lender.LendAsync(await lender.BorrowerAsync(), await lender.ProjectAsync("Taxed", _ => Terms));
        await scene.SendAsync(scene.Admin, "office/money/remittance", "propose", "amount=24", "reference=KRA 1");
    }

    public async ValueTask DisposeAsync()
    {
        if (_house is not null)
            await _house.DisposeAsync();
        _restored.Dispose();
    }

    private async Task OpenAsync()
    {
        _house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        _lender = _house.Lender;
        _lender.Project = await _lender.ProjectAsync("Dairy", _ => Terms, largest: "80000");
    }

    private async Task GoToAsync(DateOnly day)
    {
        _house.Portal.Clock.Advance(TimeSpan.FromDays(day.DayNumber - Today.DayNumber));
        await new EndOfDay(_house.Portal.Node, _lender.Tenant).CloseAsync(day.AddDays(-1));
        Assert.Equal(day, await _house.Portal.Node.TodayAsync(_lender.Tenant));
    }

    private async Task<LoanKey> LendAsync(Member member, string amount = "60000", bool isTopUp = false)
    {
        var key = (await _lender.ApplyAsync(member, _lender.Project, amount, 12, isTopUp)).Key;
        var agreement = await _lender.AskAsync(new GetLoanAgreement(key));
        await _lender.DoAsync(new SignLoan(key, agreement!.Hash, Pin), member.Caller);
        await PayOutAsync(key);
        return key;
    }

    private async Task PayOutAsync(LoanKey key)
    {
        var payout = await _lender.DoAsync(new AddDisbursement(key));
        await _lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: Ids.NewRandom()), _lender.SecondAdmin);
    }

    private Task<PaymentView> RepayAsync(LoanKey key, Money amount) =>
        _lender.DoAsync(new AddRepayment(key, amount, PaymentRail.Bank, Ids.NewRandom()));

    private ProposeManualEntry Remittance(string amount, CashEntryKind kind = CashEntryKind.LoanTaxPayment) =>
        new(kind, PaymentRail.Bank, Kes(amount), Ids.NewRandom(), Today);

    private async Task RemitAsync(CashEntryKind kind, string amount) => await _lender.DoAsync(
        new ConfirmCashEntry((await _lender.DoAsync(Remittance(amount, kind))).Key), _lender.SecondAdmin);

    private async Task<decimal[]> OwedAsync() =>
        [.. (await _lender.AskAsync(new ListChargesOwed())).Select(owed => owed.Amount.Units())];

    private Task<ExportTable> ExportAsync(string name) => ExportTables.ReadAsync(
        _house.Gate.Admit(_lender.Admin, Access.To(Act.ReadLoans)), name, default, Today, default);

    private async Task<List<string>> ExportedAsync() => await (await ExportAsync("charges")).Rows
        .Select(row => $"{row[1]} {(row[6] as Money?)?.ToDecimalString()} {(row[7] as Money?)?.ToDecimalString()}")
        .ToListAsync();

    // Each line is posted against an account of its entry, so an entry that does not balance leaves a balance there.
    private async Task<string[]> HledgerAsync(string query)
    {
        using var folder = new TestFolder();
        await using (var file = File.Create(Path.Combine(folder.Path, "journal.csv")))
            await CsvExport.WriteAsync(await ExportAsync("journal"), file, default);
        folder.Write("journal.csv.rules", """
            skip 1
            fields entry, date, account1, name, amount-in, amount-out, unit, description
            account2 entry %entry

            """);
        var table = await Bash.RunAsync(
            $"set -f; hledger -f journal.csv balance {query} --no-total -O csv", folder.Path, ("LC_ALL", "C.UTF-8"));
        return [.. table.Trim().Split('\n').Skip(1).Select(row => row.Trim('"').Replace("\",\"", " "))];
    }

    private const decimal Capital = 100_000_000;

    /// <summary>Twelve months at 1.5 % in whole shillings, worked out without any of Growr's code.</summary>
    private static class Calculator
    {
        public static List<decimal> Instalments(decimal amount)
        {
            var level = Math.Round(amount * 0.015m / (1 - (decimal)Math.Pow(1.015, -12)));
            var rest = amount;
            for (var month = 1; month < 12; month++)
                rest += Math.Round(rest * 0.015m) - level;
            return [.. Enumerable.Repeat(level, 11), rest + Math.Round(rest * 0.015m)];
        }

        public static double YearlyPercent(decimal payout, List<decimal> instalments)
        {
            var low = 0.0;
            var high = 1.0;
            while (high - low > 1e-12 && (low + high) / 2 is var rate)
                (low, high) = instalments.Select((sum, at) => (double)sum / Math.Pow(1 + rate, at + 1)).Sum()
                    > (double)payout ? (rate, high) : (low, rate);
            return 100 * (Math.Pow(1 + low, 12) - 1);
        }
    }
}
