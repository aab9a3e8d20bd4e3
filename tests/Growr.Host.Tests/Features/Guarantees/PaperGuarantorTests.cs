using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Halima's imported loan of 6,000 is two months late, and Amina has guaranteed half of it.</summary>
[Requires(Need.Node)]
public sealed class PaperGuarantorTests : IAsyncLifetime
{
    private PhoneHouse _house = null!;
    private Member _halima = null!, _amina = null!;
    private DateOnly _on;

    private Lender Office => _house.Lender;

    public async ValueTask InitializeAsync()
    {
        _house = await PhoneHouse.StartAsync();
        _halima = await Office.BorrowerAsync();
        _amina = await Office.BorrowerAsync("Amina Yusuf");
        _on = _house.Portal.Clock.Today;
    }

    public ValueTask DisposeAsync() => _house.DisposeAsync();

    [Fact]
    public async Task Until_she_confirms_by_PIN_she_is_asked_to_pay_and_nothing_blocks_her_or_enters_her_record()
    {
        await Office.DoAsync(new SetGuaranteeLimit(Kes("1000")));
        var loan = (await ImportAsync($"{_amina.Phone}: 3000")).LoanKey!.Value;
        var scene = await new Scene(new(), _house.Portal, Office).OpenAsync();
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Says("Amina Yusuf guarantees up to KES 3,000.00");
        var confirm = new ConfirmLoanChange(loan, 1);
        Assert.Equal(Codes.Forbidden, (await Office.RefusalAsync(confirm, Office.SecondAdmin)).Code);
        Assert.DoesNotContain("guarantee", await TextsAsync());
        Assert.Empty(await Office.AskAsync(new ListGuarantees(), _amina.Caller));

        await Office.DoAsync(confirm);
        Assert.Contains("on paper you guarantee at most KES 3,000.00", await TextsAsync());
        await PassAsync(15);
        await Office.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        await PassAsync(31);
        Assert.Equal((false, false, false, false), await EffectsAsync());
        Assert.Equal(Kes("1000"), (await Office.AskAsync(new GetGuaranteeLimit(), _amina.Caller)).Free);
        await Assert.ThrowsAsync<RefusedError>(() => Office.DoAsync(new WithdrawGuarantee(loan, 1), _amina.Caller));

        var phone = await _house.DialAsync(_amina);
        Assert.Contains("On paper you guarantee", phone.Screen);
        await phone.TypeAsync("1");
        Assert.Contains("Signed.", await phone.TypeAsync(Pin));
        Assert.Equal((true, true, true, true), await EffectsAsync());
        Assert.Equal("", _house.Portal.Log.Errors);

        async Task<(bool Blocks, bool KeepsFromErasure, bool IsOnRecord, bool Secures)> EffectsAsync()
        {
            var guarantors = Office.Gate.Get<Guarantors>();
            var account = (await _house.Portal.Node.Funding.Find(Office.Tenant, Office.Project))!;
            return (await guarantors.DebtAsync(Office.Tenant, _amina.Id) is not null,
                await guarantors.IsAnyOpenAsync(Office.Tenant, _amina.Id),
                (await Office.AskAsync(new ListVC(), _amina.Caller)).Any(one => one.Category == "guarantee-history"),
                (await Office.Gate.Get<FundedLoans>().RiskAsync(Office.Tenant, account)).Sums().Secured is not null);
        }
    }

    [Fact]
    public async Task A_later_list_adds_them_once_and_a_rejection_or_a_reversed_import_ends_them()
    {
        var loan = (await ImportAsync("")).LoanKey!.Value;
        await ImportAsync($"{_amina.Phone}: 300");
        await Office.DoAsync(new RejectLoanChange(loan), Office.SecondAdmin);
        await ImportAsync($"{_amina.Phone}: 3000");
        await Office.DoAsync(new ConfirmLoanChange(loan, 2), Office.SecondAdmin);
        Assert.Null((await ImportAsync($"{_amina.Phone}: 3000")).Warning);
        Assert.Contains("other guarantors already", (await ImportAsync($"{_amina.Phone}: 2000")).GuarantorNote);
        Assert.Equal([GuaranteeStatus.Withdrawn, GuaranteeStatus.Running], await StatusesAsync());
        Assert.DoesNotContain("300.00", await TextsAsync());

        await Office.AgreeAsync(new TakeBackImport(loan, "Wrong list"));
        Assert.Equal([GuaranteeStatus.Withdrawn, GuaranteeStatus.Withdrawn], await StatusesAsync());
        Assert.Contains("has ended", await TextsAsync());

        async Task<IEnumerable<GuaranteeStatus>> StatusesAsync() =>
            (await Office.AskAsync(new GetLoanSecurity(loan)))!.Guarantees.Select(given => given.Status);
    }

    [Fact]
    public async Task The_preview_shows_how_guarantors_were_read_and_takes_them_for_a_loan_that_is_here()
    {
        var loan = (await ImportAsync("")).LoanKey!.Value;
        var browser = await (await new Scene(new(), _house.Portal, Office).OpenAsync()).BrowserAsync();
        var page = $"office/projects/{Office.Project}/import";
        var preview = await browser.UploadAsync(page, "import", ListOf($"\"{_amina.Phone}: 3,000\""), $"on={_on:O}");
        preview.Says("Amina Yusuf guarantees up to KES 3,000.00");
        await browser.PostAsync(page, preview.Form("take"));
        Assert.Equal(Kes("3000"), (await Office.FiguresAsync(loan)).Amount);
    }

    [Fact]
    public async Task A_row_with_a_wrong_guarantor_is_left_out()
    {
        (string Cell, string Fault)[] cases =
        [
            ("Amina", "Write each guarantor"), ($"{_amina.Phone}: 6001", "up to 6000.00"), ("M-9: 100", "No member"),
            ($"{_halima.Phone}: 100", "is the borrower"), ($"{_amina.Phone}: 1; {_amina.Phone}: 2", "listed twice"),
        ];
        foreach (var (cell, fault) in cases)
            Assert.Contains(fault, (await ImportAsync(cell)).Reason!.Message);
        Assert.Empty((await Office.AskAsync(new ListLoans())).Edges);
    }

    [Fact]
    public async Task Guarantors_are_read_as_people_write_them_or_the_row_says_that_they_were_not()
    {
        var (amina, beth) = (_amina.Phone, (await Office.BorrowerAsync("Beth Akinyi")).Phone);
        foreach (var between in (string[])["\n", "\r\n", ", ", ",", " and ", " / "])
            Assert.Equal([Kes("3000"), Kes("2000")],
                (await CheckAsync("Guarantors", $"\"{amina}: 3,000{between}{beth}: Ksh 2,000/=\""))
                .Guarantors?.Select(one => one.Amount));
        Assert.Equal(2, (await CheckAsync("Guarantor 1,Guarantor 2", $"{amina}: 30,{beth}: 20")).Guarantors?.Count);
        Assert.NotNull((await CheckAsync("Guarantors", $"\"{amina}: 3,000 {beth}: 2,000\"")).Reason);
        foreach (var nobody in (string[])["None", "n/a", "Aucun"])
            Assert.True(await CheckAsync("Guarantors on paper", nobody) is { Reason: null, Guarantors: null }, nobody);
        var browser = await (await new Scene(new(), _house.Portal, Office).OpenAsync()).BrowserAsync();
        (await browser.UploadAsync($"office/projects/{Office.Project}/import", "import",
            ListOf("Amina Yusuf").Replace(" on paper", ""), $"on={_on:O}")).Says("is imported without guarantors");

        async Task<LoanImportRow> CheckAsync(string heading, string cell) => (LoanImportRow)Assert.Single(
            (await Office.ImportLoansAsync(ListOf(cell).Replace("Guarantors on paper", heading),
                ImportForm.Of(_ => null) with { ProjectKey = Office.Project, On = _on })).Rows);
    }

    private string ListOf(string guarantors) =>
        "Phone,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date,Guarantors on paper\n"
        + $"{_halima.Phone},6000,{_on.AddMonths(-3):O},6,6000,0,{_on.AddMonths(-2):O},{guarantors}";

    private async Task<LoanImportRow> ImportAsync(string guarantors)
    {
        var form = ImportForm.Of(new Dictionary<string, string>
        {
            ["dryRun"] = "false",
            ["projectKey"] = $"{Office.Project}",
            ["on"] = $"{_on:O}",
        }.GetValueOrDefault);
        var answer = await Office.ImportLoansAsync(ListOf(guarantors), form);
        return Assert.IsType<LoanImportRow>(Assert.Single(answer.Rows));
    }

    private async Task<string> TextsAsync()
    {
        await _house.IdleAsync();
        return string.Concat(_house.Inbox.Unread(_amina.Phone));
    }

    private async Task PassAsync(int days)
    {
        for (var day = 0; day < days; day++)
        {
            await _house.Portal.PassAsync(1);
            await _house.IdleAsync();
        }
    }
}
