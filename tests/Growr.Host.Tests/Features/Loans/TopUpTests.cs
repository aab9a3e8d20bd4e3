using System.Text.RegularExpressions;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Registers;
using Growr.Features.Reports;
using Growr.Features.Timelines;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Web.Portals.Office;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>What a borrower is told about the money of a loan.</summary>
public sealed class TopUpTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    private Lender Lender => house.Lender;

    [Theory]
    [InlineData(FeeMode.Deduct, false, 24_500)]
    [InlineData(FeeMode.Add, false, 25_000)]
    [InlineData(FeeMode.Finance, false, 25_000)]
    [InlineData(FeeMode.Deduct, true, 22_734)]
    [InlineData(FeeMode.Add, true, 23_234)]
    [InlineData(FeeMode.Finance, true, 23_234)]
    [InlineData(FeeMode.Deduct, false, 24_150, true)]
    [InlineData(FeeMode.Add, false, 24_650, true)]
    [InlineData(FeeMode.Finance, true, 22_884, true)]
    [InlineData(FeeMode.Deduct, false, 24_500, false, true)]
    [InlineData(FeeMode.Add, false, 24_650, true, true)]
    [InlineData(FeeMode.Deduct, true, 22_384, true, true)]
    public async Task A_borrower_is_told_the_amount_that_leaves(
        FeeMode mode, bool isTopUp, int expected, bool hasCharges = false, bool isLowerOffer = false)
    {
        var member = await Lender.BorrowerAsync();
        var project = await Lender.ProjectAsync($"Fee {NextNumber()}", terms =>
            (hasCharges ? CommitteeDesk.Charged(terms) : terms) with
            {
                DisbursementFeeRate = RateE4.FromPercent(2),
                FeeMode = mode,
            }, approval: isLowerOffer ? ApprovalMode.Manual : ApprovalMode.Auto);
        if (isLowerOffer)
            await Lender.DoAsync(new ModifyProjectParams(project, new() { DecisionDays = 14 }));
        var earlier = isTopUp ? ShortNumber.Of((await Owing1766Async(member)).Value) : null;
        var browser = await new Scene(new(), house.Portal, Lender).BrowserAsync(member.Caller);
        var told = new List<(string Where, string Text, string Words, bool NamesLoan)>();

        Note("the offer", await PageAsync($"my/offers/{project}?amount=25000&duration=3"), "(?:and you|You) get");
        var key = (await Lender.ApplyAsync(member, project, isLowerOffer ? "30000" : "25000", isTopUp: isTopUp)).Key;
        if (isLowerOffer)
            await Lender.DoAsync(new ApproveLoan(key, Kes("25000")));
        var approval = await house.TextAsync(member, isLowerOffer ? "we offer" : isTopUp ? "you get" : "approved");
        Note("the approval", approval, "(?:get about|You get|: loan)");
        Note("the agreement", TextOf((await Lender.AskAsync(new GetLoanAgreement(key)))!), "You get(?: About)?");
        Note("the signing page", await PageAsync($"my/sign/{key}"), "You get");
        var phone = await house.DialAsync(member);
        var screen = isLowerOffer ? await phone.TypeAsync("1") : phone.Screen;
        if (isTopUp)
        {
            Note("the screen of the top-up", screen, "would get");
            screen = await phone.TypeAsync("1");
        }
        Note("the terms", hasCharges ? await phone.TypeAsync("1") : screen, "You get", namesLoan: false);
        Note("the last screen", await phone.TypeAsync("1", Pin), isTopUp ? "You get about" : "Signed.");
        Note("the signed loan", await PageAsync($"my/loans/{key}"), "will pay out");
        var before = await Lender.BalanceAsync(LedgerAccount.MobileMoney);
        var payout = await Lender.DoAsync(new AddDisbursement(key));
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"T{NextNumber()}"), Lender.SecondAdmin);
        var left = (before - await Lender.BalanceAsync(LedgerAccount.MobileMoney)).MinorUnits / 100m;
        Note("the payout", await house.TextAsync(member, $"{expected:N2} paid out"), "[,:]");
        Note("the receipt", await PageAsync($"receipts/{payout.Key}"), ShortNumber.Of(payout.Key.Value));
        Note("the payments", await PageAsync($"my/loans/{key}"), "(?:Payout|settled loan \\S+)");
        Note("the statement", TextOf(await Lender.AskAsync(new GetAccountStatement(key))), "Payout");

        Assert.Equal(expected, left);
        Assert.All(told, one =>
        {
            var found = Regex.Matches(one.Text, $@"{one.Words}(?:\s*KES)?\s+([\d,]+\.\d\d)").LastOrDefault();
            Assert.True(found?.Groups[1].Value == $"{left:N2}", $"In {one.Where}: {one.Text}");
            if (earlier is not null && one.NamesLoan)
                Assert.All([earlier[..4], "1,766.00"], part => Assert.Contains(part, one.Text.ToUpperInvariant()));
        });

        void Note(string where, string text, string words, bool namesLoan = true) =>
            told.Add((where, text, words, namesLoan));

        async Task<string> PageAsync(string path) => (await browser.GetAsync(path)).Text;
    }

    [Fact]
    public async Task Only_the_loan_that_the_agreement_names_is_settled()
    {
        var member = await Lender.BorrowerAsync();
        var small = await Owing1766Async(member);
        var plain = await Lender.WaitingPayoutAsync(member);
        var large = (await Lender.DoAsync(new FailPayment(plain.Key, "Not yet"))).Facts.LoanKey;
        // Released programs settle a loan without applying for a top-up.
        var unnamed = await Lender.DoAsync(new AddDisbursement(large, Settles: small));
        Assert.Equal(small, unnamed.Facts.Settles?.LoanKey);
        await Lender.DoAsync(new FailPayment(unnamed.Key, "Not agreed"));
        var whole = await Lender.DoAsync(new AddDisbursement(large));
        await Lender.DoAsync(new ConfirmDisbursement(whole.Key, Proof: "WHOLE1"), Lender.SecondAdmin);

        var scene = await new Scene(new(), house.Portal, Lender).OpenAsync();
        var applied = await scene.SendAsync(member.Caller, $"my/offers/{Lender.Project}?amount=25000&duration=3",
            "apply", "isTopUp=yes", $"settles={large}", "rail=Cash");
        var key = new LoanKey(applied.Split('/')[^1]);
        (await (await scene.BrowserAsync()).GetAsync($"office/loans/{key}"))
            .Says($"6,000.00 are kept back to settle loan {ShortNumber.Of(large.Value)}");
        var agreement = await Lender.AskAsync(new GetLoanAgreement(key));
        await Lender.DoAsync(new SignLoan(key, agreement!.Hash, Pin), member.Caller);

        Assert.Equal("settles", (await Lender.RefusalAsync(new AddDisbursement(key, Settles: small))).Field);
        Assert.Equal(Kes("19000"), (await Lender.DoAsync(new AddDisbursement(key))).Facts.Net());
    }

    [Fact]
    public async Task The_earlier_loan_stays_in_sight_until_the_top_up_has_settled_it()
    {
        var member = await Lender.BorrowerAsync();
        var project = Lender.Project;
        var earlier = await Owing1766Async(member);
        await Lender.LendAsync(member);
        var browser = await new Scene(new(), house.Portal, Lender).BrowserAsync(member.Caller);

        var suggested = Regex.Matches((await browser.GetAsync($"my/offers/{project}")).Html, @"\?amount=(\d+)");
        Assert.NotEmpty(suggested);
        Assert.All(suggested, one => Assert.True(Kes(one.Groups[1].Value) > Kes("1766"), one.Value));

        var key = (await Lender.ApplyAsync(member, project, "25000", isTopUp: true)).Key;
        var waiting = await browser.GetAsync($"my/loans/{key}");
        waiting.Says("Next payment on your loan of KES 6,000.00");
        Assert.Contains($"my/pay/{earlier}", waiting.Html);

        var agreement = await Lender.AskAsync(new GetLoanAgreement(key));
        await Lender.DoAsync(new SignLoan(key, agreement!.Hash, Pin), member.Caller);
        var payout = await Lender.DoAsync(new AddDisbursement(key));
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"T{NextNumber()}"), Lender.SecondAdmin);
        await house.IdleAsync();
        (await browser.GetAsync($"my/loans/{earlier}")).Says("kept back from the payout of a new loan");
        Assert.Contains((await Lender.AskAsync(new GetTimeline(earlier))).Edges, edge =>
            TimelineWords.Of(WordsTests.In("en"), edge.Node).Contains("1,766.00 kept back from a new loan"));
    }

    private async Task<LoanKey> Owing1766Async(Member member)
    {
        var key = await Lender.LendAsync(member);
        await Lender.DoAsync(new AddRepayment(key, Kes("4234"), PaymentRail.Bank, $"B{key.Value[..8]}"));
        return key;
    }

    private static string TextOf(DocumentView paper) =>
        DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
}
