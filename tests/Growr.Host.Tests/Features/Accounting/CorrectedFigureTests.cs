using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Timelines;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>What pages and exports say of a loan of 6,000 after late entries, and about its guarantor.</summary>
public sealed class CorrectedFigureTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Scene? _scene;

    private DateOnly Today => _node.Clock.Today;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate, hasProject: false);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_late_fee_is_neither_proposed_for_an_earlier_transfer_nor_left_in_the_timeline()
    {
        var (member, loan) = await LendAsync(terms => terms with { Penalty = new() { LateFee = Kes("100") } });
        var group = await _lender.GroupAsync("", member);
        var first = (await _lender.LoanAsync(loan)).Schedule[0];
        await _node.PassAsync(first.Due.DayNumber - Today.DayNumber + 5);
        Assert.Equal(first.Unpaid() + Kes("100"), (await _lender.LoanAsync(loan)).AmountDue);

        var dividing = await PageAsync($"office/money/transfer?rail=Bank&proof=FT1&on={first.Due:O}&group={group.Id}");
        await _lender.PostAsync(new AddRepayment(loan, first.Unpaid(), PaymentRail.Bank, "FT1", first.Due));

        var proposed = Regex.Match(dividing.Html, $"name=\"part-{loan}\"[^>]* value=\"([^\"]*)\"").Groups[1].Value;
        var timeline = await _lender.AskAsync(new GetTimeline(loan));
        Assert.Equal((first.Unpaid().ToDecimalString(), "ChargesRemoved 100.00"), (proposed, string.Join(", ",
            from entry in timeline.Edges.Select(edge => edge.Node)
            where $"{entry.Kind}" == "ChargesRemoved"
            select $"{entry.Kind} {entry.Amount?.ToDecimalString()}")));
        (await PageAsync($"office/loans/{loan}")).Says("Charges of KES 100.00 removed after a correction");
    }

    [Fact]
    public async Task A_payment_on_the_day_of_the_write_off_lowers_it_in_the_timeline_too()
    {
        var (_, loan) = await LendAsync(terms => terms);
        await _lender.AgreeAsync(new WriteOffLoan(loan, "Gone", IsEarly: true));

        await _lender.PostAsync(new AddRepayment(loan, Kes("1000"), PaymentRail.Bank, "FT1"));

        var lost = Assert.Single((await _lender.AskAsync(new GetTimeline(loan, Kind: TimelineKind.WrittenOff))).Edges);
        Assert.True(lost.Node.Amount < Kes("6000"));
        Assert.Equal((await _lender.LoanAsync(loan)).WrittenOffPrincipal, lost.Node.Amount);
    }

    [Fact]
    public async Task Tax_that_was_passed_on_for_a_reversed_payout_is_explained()
    {
        var (_, loan) = await LendAsync(_ => ChargeTests.Terms with { Charges = [ChargeTests.Tax] });
        var paid = await _lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.LoanTaxPayment, PaymentRail.Bank, Kes("24"), "KRA1", Today));
        await _lender.DoAsync(new ConfirmCashEntry(paid.Key), _lender.SecondAdmin);
        var reversal = new ReversePayment((await _lender.LoanAsync(loan)).Disbursement!.PaymentKey, "Wrong", true);

        await _lender.DoAsync(reversal);
        await _lender.DoAsync(reversal, _lender.SecondAdmin);

        foreach (var place in (string[])["office/money/book", $"office/month?month={Today:yyyy-MM}"])
            (await PageAsync(place)).Says("passed on for a payout that was reversed");
    }

    [Fact]
    public async Task An_open_sheet_counts_a_guarantors_part_once()
    {
        var (halima, amina, _) = await DemandedAsync();
        var group = await _lender.GroupAsync("", halima, amina);

        var sheet = await _lender.DoAsync(new OpenSheet(group.Id, Today));

        var page = await PageAsync($"office/sheets/{sheet.Id}");
        var total = Regex.Match(page.Html, "(?s)<tfoot>.*?<td class=\"sum\">\\s*([0-9,.]+)").Groups[1].Value;
        Assert.Equal(2, sheet.Lines.Count(line => line.Due.IsPositive));
        Assert.Equal(sheet.Lines.Single(line => line.Guarantee is null).Due, Kes(total.Replace(",", "")));
    }

    [Fact]
    public async Task Exports_name_the_guarantor_who_has_paid_or_got_money()
    {
        var (_, _, loan) = await DemandedAsync();
        await _lender.DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await _lender.PayOffAsync(loan, more: "700");
        var refund = await _lender.DoAsync(
            new AddReturn(loan, PaymentDirection.Refund, Kes("700"), Guarantee: 1, IsTransfer: true));
        await _lender.DoAsync(new ConfirmReturn(refund.Key, Proof: "BACK000700"), _lender.SecondAdmin);

        foreach (var from in (DateOnly[])[default, Today])
            Assert.Equal(
                ["REFUND BACK000700 Halima Njeri 1 Amina Yusuf", "REPAYMENT AMINA1 Halima Njeri 1 Amina Yusuf"],
                await OfGuarantorsAsync("payments", from, "Direction"));
        Assert.Equal(
            [
                "Refund to a guarantor BACK000700 Halima Njeri 1 Amina Yusuf",
                "Repayment by a guarantor AMINA1 Halima Njeri 1 Amina Yusuf",
            ],
            await OfGuarantorsAsync("journal", Today, "Text"));
        Assert.Equal(["AMINA1 700.00 KES", "BACK000700 700.00 KES"], await SumsOfGuarantorsAsync("payments", "Amount"));
        foreach (var side in (string[])["Debit", "Credit"])
            Assert.Equal(["AMINA1 700.00 KES", "BACK000700 700.00 KES"], await SumsOfGuarantorsAsync("journal", side));
    }

    private async Task<(Member, LoanKey)> LendAsync(Func<LoanTerms, LoanTerms> terms)
    {
        _lender.Project = await _lender.ProjectAsync("Dairy goats", terms);
        var member = await _lender.BorrowerAsync();
        return (member, await _lender.LendAsync(member));
    }

    private async Task<(Member Borrower, Member Guarantor, LoanKey Loan)> DemandedAsync()
    {
        await _lender.WithGuaranteesAsync();
        var (halima, amina) = (await _lender.BorrowerAsync(), await _lender.BorrowerAsync("Amina Yusuf"));
        var loan = await _lender.GuaranteedAsync(halima, amina);
        await _lender.DemandAsync(loan, _node);
        return (halima, amina, loan);
    }

    private async Task<PageClient.Shown> PageAsync(string place) =>
        await (await (_scene ??= await new Scene(new(), _node, _lender).OpenAsync()).BrowserAsync()).GetAsync(place);

    private async Task<IEnumerable<string>> OfGuarantorsAsync(string name, DateOnly from, string kind) =>
        (await RowsOfGuarantorsAsync(name, from, kind, "Reference", "Borrower", "Guarantee", "Guarantor"))
        .Select(cells => string.Join(' ', cells)).Distinct().Order(StringComparer.Ordinal);

    private async Task<IEnumerable<string>> SumsOfGuarantorsAsync(string name, string column) =>
        (await RowsOfGuarantorsAsync(name, Today, "Reference", column))
        .GroupBy(cells => cells[0], cells => cells[1])
        .Select(entry => $"{entry.Key} {entry.OfType<Money>().Aggregate((sum, amount) => sum + amount)}")
        .Order(StringComparer.Ordinal);

    private async Task<List<object?[]>> RowsOfGuarantorsAsync(string name, DateOnly from, params string[] headings)
    {
        var call = _lender.Gate.Admit(_lender.Admin, Access.To(Act.ReadLoans));
        var table = await ExportTables.ReadAsync(call, name, from, Today, default);
        int[] columns = [.. headings.Select(heading => table.Head.IndexOf(heading))];
        Assert.DoesNotContain(-1, columns);
        return await table.Rows.Where(row => row[table.Head.IndexOf("Guarantee")] is not null)
            .Select(row => Array.ConvertAll(columns, column => row[column])).ToListAsync();
    }
}
