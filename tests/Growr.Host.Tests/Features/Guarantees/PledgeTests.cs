using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Three members pledge 4,000 each, and a loan of 6,000 needs a cover of 3,000. No texts are sent.</summary>
public sealed class PledgeTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!, _beth = null!;
    private GroupView _group = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(usual => usual with { DataFolder = _folder.Path }, clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
        _beth = await _lender.BorrowerAsync("Beth Akinyi");
        _group = await _lender.GroupAsync("4000", _halima, _amina, _beth);
    }

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Only_the_member_signs_the_total_that_she_has_read_and_the_paper_names_nobody()
    {
        var sign = await _lender.PledgeSignatureAsync(_amina);
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(sign)).Code);
        Assert.Equal(Codes.PinInvalid, (await _lender.RefusalAsync(sign with { Pin = "7351" }, _amina.Caller)).Code);
        await _lender.DoAsync(new AskForPledges(_group.Id, Kes("9000")));
        Assert.Equal(Codes.Conflict, (await _lender.RefusalAsync(sign, _amina.Caller)).Code);
        await _lender.PledgeAsync(_amina);
        await _lender.DoAsync(new AskForPledges(_group.Id, Kes("20000")));
        Assert.Equal(Kes("9000"), (await OwnAsync(_amina)).Total);

        var paper = (await _lender.AskAsync(new GetPledgePaper(_amina.Id)))!;
        var text = DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
        Assert.Contains("9,000.00 KES", text);
        Assert.DoesNotMatch("Amina|Umoja", text);
        Assert.Equal(2, paper.Signatures.Length);
        Assert.Equal("total", (await _lender.RefusalAsync(new AskForPledges(_group.Id, Kes("0")))).Field);
    }

    [Fact]
    public async Task Nobody_pledges_within_a_day_of_a_PIN_reset()
    {
        var sign = await _lender.PledgeSignatureAsync(_amina);
        var reset = await _lender.DoAsync(new ResetPIN(_amina.Phone));
        await _lender.DoAsync(new SetPIN(_amina.Phone, reset.Otp!, "7351"), Caller.Public);
        Assert.Contains("for a day", (await _lender.RefusalAsync(sign with { Pin = "7351" }, _amina.Caller)).Message);
    }

    [Fact]
    public async Task Only_a_borrower_who_has_pledged_is_covered_and_whoever_withdraws_stays_out()
    {
        await _lender.PledgeAsync(_amina, _beth);
        var loan = await _lender.DraftAsync(_halima);
        Assert.Equal("", await CoverAsync(loan));
        await _lender.PledgeAsync(_halima);
        await _lender.DoAsync(new TakePledges(loan));
        Assert.Equal("Amina 1500, Beth 1500", await CoverAsync(loan));

        var given = Assert.Single(await _lender.AskAsync(new ListGuarantees(), _beth.Caller));
        await _lender.DoAsync(new WithdrawGuarantee(loan, given.Number), _beth.Caller);
        await _lender.DoAsync(new TakePledges(loan), _halima.Caller);
        Assert.Equal("Amina 3000", await CoverAsync(loan));
    }

    [Fact]
    public async Task All_loans_together_take_no_more_than_her_total_or_her_limit()
    {
        await _lender.PledgeAsync(_halima, _amina, _beth);
        await _lender.DoAsync(new SetGuaranteeLimit(Kes("1499"), _beth.Id));
        var first = await _lender.DraftAsync(_halima);
        Assert.Equal("Amina 3000", await CoverAsync(first));
        Assert.Equal("Halima 3000", await CoverAsync(await _lender.DraftAsync(_beth)));

        await _lender.TellAllAsync(first);
        await _lender.PayOutAsync(first, _halima);
        await _lender.PayOffAsync(first);
        Assert.Equal(Kes("4000"), (await OwnAsync(_amina)).Free);
    }

    [Theory, InlineData("4000", GuaranteeStatus.Released), InlineData("6000", GuaranteeStatus.Running)]
    public async Task The_next_cycle_begins_at_once_and_the_last_one_revives_only_within_her_total(
        string total, GuaranteeStatus afterBounce)
    {
        await _lender.DoAsync(new AskForPledges(_group.Id, Kes(total)));
        var first = await RepaidAsync();

        var next = await _lender.DraftAsync(_halima);
        Assert.Equal("Amina 3000", await CoverAsync(next));
        await _lender.TellAllAsync(next);
        await _lender.PayOutAsync(next, _halima);

        await _lender.ReverseAsync((await _lender.LoanAsync(first)).Payments[0].PaymentKey, enteredWrongly: false);
        Assert.Equal(afterBounce, (await _lender.AskAsync(new GetLoanSecurity(first)))!.Guarantees[0].Status);
    }

    [Fact]
    public async Task A_refused_payout_releases_no_guarantee_of_the_last_cycle()
    {
        await _lender.DoAsync(new AskForPledges(_group.Id, Kes("4000")));
        var first = await RepaidAsync();
        var next = await _lender.DraftAsync(_halima);
        await _lender.TellAllAsync(next);
        await _lender.DoAsync(new ApproveLoan(next));
        var agreement = await _lender.AskAsync(new GetLoanAgreement(next), _halima.Caller);
        await _lender.DoAsync(new SignLoan(next, agreement!.Hash, Pin), _halima.Caller);

        await _lender.RefusalAsync(new AddDisbursement(next, _node.Clock.Today.AddDays(9)));

        Assert.Equal(GuaranteeStatus.Ended, (await _lender.AskAsync(new GetLoanSecurity(first)))!.Guarantees[0].Status);
    }

    [Fact]
    public async Task The_next_loan_waits_if_the_last_one_has_revived_and_both_would_pass_her_total()
    {
        var first = await RepaidAsync();
        var next = await _lender.DraftAsync(_halima);

        await _lender.ReverseAsync((await _lender.LoanAsync(first)).Payments[0].PaymentKey, enteredWrongly: false);

        var refusal = await _lender.RefusalAsync(new ApproveLoan(next));
        Assert.Contains("Guarantor 1 is above their limit", refusal.Message);
    }

    [Fact]
    public async Task Leaving_or_ending_a_pledge_ends_only_future_guarantees_also_if_she_comes_back()
    {
        await _lender.PledgeAsync(_halima, _amina, _beth);
        var loan = await _lender.DraftAsync(_halima);
        await _lender.DoAsync(new SaveGroup(new("Other", _lender.Agent.Id, [_amina.Id])));
        await _lender.DoAsync(new SaveGroup(new(_group.Name, _lender.Agent.Id, _group.MemberIds, _group.Id)));
        Assert.Equal("Halima 3000", await CoverAsync(await _lender.DraftAsync(_beth)));
        await _lender.DoAsync(new EndPledge(), _beth.Caller);
        Assert.Equal("Amina 1500, Beth 1500", await CoverAsync(loan));

        await _lender.DoAsync(new CancelLoan(loan, "Later"));
        Assert.Equal("", await CoverAsync(await _lender.DraftAsync(_halima)));
    }

    [Fact]
    public async Task A_pledge_lasts_a_year()
    {
        await _lender.PledgeAsync(_amina);
        await _node.PassAsync((await OwnAsync(_amina)).Until.DayNumber - _node.Clock.Today.DayNumber + 1);
        await _lender.IssueAsync(_halima);
        await _lender.PledgeAsync(_halima, _beth);
        Assert.Equal("Beth 3000", await CoverAsync(await _lender.DraftAsync(_halima)));
        Assert.Equal(Kes("4000"), (await OwnAsync(_amina)).ToSign);
    }

    [Fact]
    public async Task Other_members_agents_and_organizations_reach_no_pledge()
    {
        await _lender.PledgeAsync(_amina);
        var other = await FoundAsync(_node.Api.Gate, number: 2, hasProject: false);
        Assert.Null(await other.AskAsync(new GetPledgePaper(_amina.Id)));
        Assert.Equal(Codes.NotFound, (await other.RefusalAsync(new EndPledge(_amina.Id))).Code);
        Assert.Equal(Codes.NotFound, (await other.RefusalAsync(new ConfirmPledge(_amina.Id, Kes("4000")))).Code);
        Assert.Equal(Codes.NotFound, (await other.RefusalAsync(new AskForPledges(_group.Id))).Code);
        await Assert.ThrowsAsync<RefusedError>(() => other.AskAsync(new ListPledges(_group.Id)));
        foreach (var person in (Member[])[_beth, _lender.Agent])
            Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(new EndPledge(_amina.Id), person.Caller)).Code);
    }

    [Fact]
    public async Task A_guarantors_line_is_doubted_and_corrected_apart_from_the_other_lines_of_its_loan()
    {
        await _lender.PledgeAsync(_halima, _amina, _beth);
        var loan = await _lender.DraftAsync(_halima);
        await _lender.TellAllAsync(loan);
        await _lender.PayOutAsync(loan, _halima);
        await _node.PassAsync(45);
        await _lender.TellAllAsync(loan);
        await _node.PassAsync(20);
        await _lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        var sheet = await _lender.DoAsync(new OpenSheet(_group.Id, _node.Clock.Today));
        var amina = sheet.Lines[0].Guarantee;
        var beth = sheet.Lines[1].Guarantee;
        var cash = await _lender.DoAsync(new RequestPaymentCode(loan, Kes("500"), Guarantee: amina));
        await _lender.DoAsync(new ConfirmRepayment(cash.Key, await _lender.WaitingCodeAsync(_amina)));

        var paid = new SheetAmount(loan, Kes("500"));
        var unknown = new SubmitSheet(sheet.Id, [paid with { Guarantee = 3 }], Kes("500"));
        Assert.Equal("lines", (await _lender.RefusalAsync(unknown)).Field);
        await _lender.DoAsync(new SubmitSheet(
            sheet.Id, [paid, paid with { Guarantee = amina }, paid with { Guarantee = beth }], Kes("1500")));
        await _node.Node.IdleAsync();
        sheet = (await _lender.AskAsync(new GetSheet(sheet.Id)))!;
        Assert.Equal([true, false, false], sheet.Lines.Select(line => line.Problem is not null));

        await _lender.DoAsync(new CorrectSheet(sheet.Id, loan, Kes("0"), "Had a code", amina));
        await _lender.DoAsync(new CorrectSheet(sheet.Id, loan, Kes("700"), "Mistyped", beth));
        await _lender.DoAsync(await _lender.ApprovalAsync(sheet.Id), _lender.SecondAdmin);
        await _node.Node.IdleAsync();
        Assert.Equal(Kes("700"), (await _lender.FiguresAsync(loan, beth!.Value)).Paid);
        var after = await _lender.LoanAsync(loan);
        Assert.Equal((Kes("1700"), Kes("1200")), (after.RepaidAmount, after.GuarantorClaims));
    }

    [Fact, Slow]
    public async Task Pledges_move_with_their_organization()
    {
        await _lender.PledgeAsync(_halima, _amina);
        using var next = new TestFolder();
        TestMove.Run(new(_folder.Path), _lender.Tenant, new(next.Path), _node.Clock);
        await using var moved = await PortalNode.StartAsync(
            usual => usual with { DataFolder = next.Path }, clock: _node.Clock);
        _lender = new(moved.Api.Gate, _lender.Tenant) { Project = _lender.Project };
        Assert.Equal("Amina 3000", await CoverAsync(await _lender.DraftAsync(_halima)));
        Assert.NotNull(await _lender.AskAsync(new GetPledgePaper(_amina.Id)));
    }

    private async Task<LoanKey> RepaidAsync()
    {
        await _lender.PledgeAsync(_halima, _amina);
        var loan = await _lender.DraftAsync(_halima);
        await _lender.TellAllAsync(loan);
        await _lender.PayOutAsync(loan, _halima);
        await _lender.PayOffAsync(loan);
        return loan;
    }

    private async Task<Pledge> OwnAsync(Member member) =>
        Assert.Single(await _lender.AskAsync(new ListPledges(), member.Caller));

    private async Task<string> CoverAsync(LoanKey loan) => string.Join(", ",
        from given in (await _lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees
        where given.Status == GuaranteeStatus.Signed
        orderby given.Guarantor!.Name
        select $"{given.Guarantor!.Name.Split(' ')[0]} {given.Figures.Amount.MinorUnits / 100}");
}
