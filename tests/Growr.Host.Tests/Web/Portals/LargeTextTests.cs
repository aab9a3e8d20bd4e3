using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The whole way of a borrower and a guarantor, on phones of 360 pixels with text at 200 %.</summary>
[Collection(typeof(InBrowser))]
public sealed class LargeTextTests : IAsyncLifetime
{
    private readonly Chromium _chromium = new() { TextPixels = 32 };
    private readonly List<string> _faults = [];
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!;
    private Visitor _borrower = null!, _guarantor = null!;
    private LoanKey _loan;
    private int _looks;

    public async ValueTask InitializeAsync()
    {
        await _chromium.InitializeAsync();
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate, hasProject: false);
        _lender.Project = await _lender.ProjectAsync(
            "Dairy goats", terms => terms with { DisbursementFeeRate = RateE4.FromPercent(2) }, largest: "200000",
            security: new(1, RateE4.FromPercent(50)), approval: ApprovalMode.Manual);
        await _lender.DoAsync(new ModifyProjectParams(_lender.Project, new() { DecisionDays = 5 }));
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
    }

    public async ValueTask DisposeAsync()
    {
        await _chromium.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Theory]
    [InlineData("en")]
    [InlineData("sw")]
    public async Task No_word_or_amount_breaks_and_no_page_scrolls_sideways(string language)
    {
        _borrower = await ComeAsync(language);
        _guarantor = await ComeAsync(language);
        await OpenAsync(_borrower, "sign-in", "forgot");
        await SignInAsync();
        await ApplyAsync();
        await GuaranteeAsync();
        await SignAsync();
        await FallBehindAsync();
        await RepayAsync();
        await OpenAsync(_borrower, "my/record", "my/help", "wallet", "me");
        Assert.True(_faults is [], string.Join('\n', _faults));
    }

    private async Task ApplyAsync()
    {
        await OpenAsync(_borrower, "my", "my/offers", $"my/offers/{_lender.Project}");
        await SendAsync(_borrower, "quote", "amount=900000", "duration=3");
        await SendAsync(_borrower, "quote", "amount=150000");
        await SendAsync(_borrower, "apply", "rail=MobileMoney", "consent=yes");
        _loan = Assert.Single((await _lender.AskAsync(new ListLoans())).Edges).Node.Key;
    }

    private async Task GuaranteeAsync()
    {
        await SendAsync(_borrower, "nameGuarantor", $"phone={_amina.Phone}", "amount=150000");
        await OpenAsync(_guarantor, "my", "my/guarantees");
        await SendAsync(_guarantor, "signGuarantee:", "read=yes", $"pin={Pin}");
    }

    private async Task SignAsync()
    {
        await _lender.DoAsync(new ApproveLoan(_loan, Kes("120000")));
        await OpenAsync(_borrower, "my", $"my/sign/{_loan}");
        await SendAsync(_borrower, "sign", "read=yes", $"pin={Pin}");
        var payout = await _lender.DoAsync(new AddDisbursement(_loan));
        await _lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "QK12345678"), _lender.SecondAdmin);
        await OpenAsync(_borrower, "my", $"my/pay/{_loan}");
    }

    private async Task FallBehindAsync()
    {
        await _lender.DemandAsync(_loan, _node);
        await SignInAsync();
        await OpenAsync(_borrower, "my", $"my/pay/{_loan}");
        await OpenAsync(_guarantor, "my", "my/guarantees");
        var agent = _lender.Agent.Caller;
        var cash = await _lender.DoAsync(new RequestPaymentCode(_loan, Kes("11785"), Guarantee: 1), agent);
        await OpenAsync(_guarantor, "my/guarantees");
        await _lender.DoAsync(new ConfirmRepayment(cash.Key, await _guarantor.ReadAsync("[data-code]")), agent);
    }

    private async Task RepayAsync()
    {
        await _lender.PayOffAsync(_loan);
        await OpenAsync(_guarantor, "my/guarantees");
        await OpenAsync(_borrower, "my");
        Assert.Matches(@"1\d\d,\d{3}\.\d\d", await _borrower.ReadAsync("tfoot"));
        await _borrower.LeaveByAsync(_borrower.Page.Locator("a[href^='receipts/']").First, "");
        await LookAsync(_borrower);
    }

    private Task<Visitor> ComeAsync(string language) =>
        Visitor.ComeAsync(_chromium, _node, language, inspector: null, hasScripts: true);

    private async Task SignInAsync()
    {
        foreach (var (visitor, member) in ((Visitor, Member)[])[(_borrower, _halima), (_guarantor, _amina)])
        {
            await visitor.GoAsync("sign-in");
            await visitor.SendAsync("phone", $"phone={member.Phone}", $"pin={Pin}");
        }
    }

    private async Task OpenAsync(Visitor visitor, params string[] places)
    {
        foreach (var place in places)
        {
            Assert.Equal((place, 200), (place, await visitor.GoAsync(place)));
            await LookAsync(visitor);
        }
    }

    private async Task SendAsync(Visitor visitor, string form, params string[] fields)
    {
        await visitor.SendAsync(form, fields);
        await LookAsync(visitor);
    }

    private async Task LookAsync(Visitor visitor)
    {
        var name = $"{visitor.Words.Language.Code} {++_looks:00} {(visitor == _borrower ? "borrower" : "guarantor")}";
        await Inspector.PictureAsync(visitor.Page, name);
        var faults = await visitor.Page.EvaluateAsync<string[]>(Faults);
        _faults.AddRange(faults.Select(fault => $"{name}, {visitor.Place}: {fault}"));
    }

    private const string Faults = """
        () => {
          const [faults, walker] = [[], document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)]
          if (getComputedStyle(document.body).fontSize !== '32px') faults.push('the text is not at 200 %')
          if (document.documentElement.scrollWidth > innerWidth) faults.push('scrolls sideways')
          while (walker.nextNode()) {
            for (const word of walker.currentNode.data.matchAll(/[^ \n-]+/g)) {
              const range = new Range()
              range.setStart(walker.currentNode, word.index)
              range.setEnd(walker.currentNode, word.index + word[0].length)
              if (range.getClientRects().length > 1) faults.push(`${word[0]} takes two lines`)
            }
          }
          return faults
        }
        """;
}
