using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>What the pages offer between an application that needs guarantors and its payout.</summary>
public sealed class SecuredApplicationTests : IAsyncLifetime
{
    private const string Meeting = "office/committee", Mine = "my/guarantees";

    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Scene _scene = null!;
    private Member _amina = null!;
    private Member _halima = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        await _lender.DoAsync(new ModifyProjectParams(_lender.Project, new() { DecisionDays = 14 }));
        _scene = await new Scene(new(), _node, _lender).OpenAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
        _halima = await _lender.BorrowerAsync();
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_vote_against_counts_only_for_the_offer_that_its_page_has_shown()
    {
        var (chege, dan) = await CommitteeAsync();
        var loan = await _lender.DraftAsync(_halima);
        var voter = await _scene.BrowserAsync(chege);
        var form = await voter.FillAsync(Meeting, "against:", "reason=Too much");
        await _lender.DoAsync(new ApproveLoan(loan, Kes("4000")), dan);

        (await voter.PostAsync(Meeting, form)).Says("Somebody has changed the offer to KES 4,000.00");
        Assert.Single((await _lender.AskAsync(new GetApplicationReview(loan)))!.Votes);
        (await voter.DoAsync(Meeting, "against:", "reason=Too much")).Says("Against KES 4,000.00");
    }

    [Fact]
    public async Task The_committee_sees_the_security_and_its_deciding_vote_stands_while_that_is_short()
    {
        var (chege, dan) = await CommitteeAsync();
        var loan = await _lender.DraftAsync(_halima);
        var number = await _lender.NameAsync(loan, _amina);
        await _lender.DoAsync(new AddCollateral(
            loan, CollateralKind.Land, "Plot 17", Kes("1000"), _scene.Today, RateE4.FromPercent(50)));
        await _lender.DoAsync(new ApproveLoan(loan), dan);
        var voter = await _scene.BrowserAsync(chege);

        var page = await voter.DoAsync(Meeting, "approve:");

        page.Reads("Votes in favour 2 of 2", "Amina Yusuf", "Not signed yet", "KES 3,000.00", "Plot 17",
            "Counts as cover 50 %", "KES 1,000.00", "0 of 1 have signed");
        Assert.Equal(LoanStatus.Draft, (await _lender.LoanAsync(loan)).Status);
        await _lender.DoAsync(await _lender.SignatureAsync(loan, number, _amina), _amina.Caller);
        (await voter.GetAsync(Meeting)).Says("It is approved when one of them votes for it again");
        (await voter.DoAsync(Meeting, "approve:")).Says("The loan is approved");
    }

    [Fact]
    public async Task The_committee_is_told_of_a_guarantor_who_can_no_longer_stand_before_it_votes()
    {
        var (chege, _) = await CommitteeAsync();
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina);
        Assert.Null((await _lender.AskAsync(new GetApplicationReview(loan)))!.Lapse);

        await _lender.DoAsync(new BlockUser(_amina.Id, "Her phone was stolen."));

        var review = (await _lender.AskAsync(new GetApplicationReview(loan)))!;
        Assert.Equal((await _lender.RefusalAsync(new ApproveLoan(loan), chege)).Message, review.Lapse?.Message);
        var page = await SeeAsync(Meeting, chege);
        page.Reads("It cannot be approved now: Guarantor 1 is blocked");
        page.Omits("Vote for");
    }

    [Fact]
    public async Task Neither_approval_nor_payout_is_offered_while_a_guarantor_is_missing()
    {
        var loan = await _lender.DraftAsync(_halima);
        var page = $"office/loans/{loan}";
        (await SeeAsync(page)).Omits("data-name=\"approve\"");
        var remarked = await _lender.RefusalAsync(new ApproveLoan(loan, Reason: "Good"));
        Assert.Contains("0 of 1 have signed", remarked.Message);
        await _lender.GuaranteeAsync(loan, _amina);
        await _scene.SendAsync(_scene.Admin, page, "approve");
        var agreement = await _lender.AskAsync(new GetLoanAgreement(loan), _halima.Caller);
        await _lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), _halima.Caller);
        (await SeeAsync(page)).Says("Pay out KES");

        await _scene.SendAsync(_amina.Caller, Mine, "withdrawGuarantee");

        var shown = await SeeAsync(page);
        shown.Omits("data-name=\"payout\"");
        shown.Reads("It cannot be paid out now: This loan needs more guarantors");
        var today = await SeeAsync("office");
        today.Reads("The loan of Halima", "cannot be paid out now: This loan needs more guarantors");
        today.Omits("not paid out yet");
    }

    [Fact]
    public async Task A_number_is_named_once_whether_or_not_it_is_a_members()
    {
        var loan = await _lender.DraftAsync(_halima);
        var refusals = new List<string>();
        foreach (var phone in (string[])[_amina.Phone, $"+254799999{(_amina.Phone.EndsWith('1') ? 992 : 991)}"])
        {
            var name = new NameGuarantor(loan, phone, Kes("3000"));
            await _lender.DoAsync(name, _halima.Caller);
            refusals.Add((await _lender.RefusalAsync(name, _halima.Caller)).Message.Replace(phone[^3..], ""));
        }
        Assert.Single(refusals.Distinct());

        await _lender.DoAsync(await _lender.SignatureAsync(loan, 1, _amina), _amina.Caller);
        var again = new NameGuarantor(loan, _amina.Phone, Kes("1000"));
        Assert.Equal(Codes.Duplicate, (await _lender.RefusalAsync(again)).Code);
        await _lender.DoAsync(new WithdrawGuarantee(loan, 1), _amina.Caller);
        Assert.Equal(3, (await _lender.DoAsync(again)).Guarantees.Length);
    }

    [Fact]
    public async Task A_lower_offer_says_what_it_does_to_a_signed_guarantee()
    {
        var loan = await _lender.DraftAsync(_halima);
        await _lender.GuaranteeAsync(loan, _amina, "1500");
        var admin = await _scene.BrowserAsync();
        var page = $"office/loans/{loan}";
        (await admin.GetAsync(page)).Says("A smaller amount lowers each guarantee in proportion");

        var lower = await admin.DoAsync(page, "offer", "amount=4000", "duration=3");
        lower.Says("The offer is changed. This loan needs KES 1,000.00 more in guarantees");
        (await SeeAsync(Mine, _amina.Caller))
            .Reads("was given for KES 1,500.00", "can grow back to KES 1,500.00", "at most KES 1,000.00");

        var longer = await admin.DoAsync(page, "offer", "amount=4000", "duration=4");
        longer.Reads("The guarantors must sign again", "The offer has changed, so it must be signed again");
    }

    [Fact]
    public async Task A_member_declines_to_pledge_until_she_is_asked_again_and_withdraws_only_on_purpose()
    {
        var group = await _lender.GroupAsync("6000", _halima, _amina);
        var browser = await _scene.BrowserAsync(_amina.Caller);
        var old = await browser.PostAsync(Mine, "declinePledge", "total=1.00");
        Assert.Equal(422, old.Status);
        old.Says("Your group asks you to pledge up to");
        await _scene.SendAsync(_amina.Caller, Mine, "declinePledge");
        (await SeeAsync("my", _amina.Caller)).Omits("asks you to pledge");
        (await SeeAsync($"office/groups/{group.Id}")).Reads("Amina Yusuf", "Does not want to pledge", "Halima");

        await _lender.DoAsync(new AskForPledges(group.Id, Kes("6000")));
        await _lender.PledgeAsync(_halima, _amina);
        await _lender.DoAsync(new AskForPledges(group.Id, Kes("9000")));
        await _scene.SendAsync(_amina.Caller, Mine, "declinePledge");
        var kept = Assert.Single(await _lender.AskAsync(new ListPledges(), _amina.Caller));
        Assert.Equal((Kes("6000"), null), (kept.Total, kept.ToSign));

        var loan = await _lender.DraftAsync(_halima);
        var mine = await SeeAsync(Mine, _amina.Caller);
        Assert.Matches("</summary>\\s*<form[^>]*data-name=\"withdrawGuarantee", mine.Html);
        mine.Says("The pledge can then no longer cover this loan");
        await _lender.DoAsync(new ApproveLoan(loan));
        var agreement = await _lender.AskAsync(new GetLoanAgreement(loan), _halima.Caller);
        await _lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), _halima.Caller);
        (await SeeAsync($"office/loans/{loan}")).Reads("It cannot be paid out now: A member has not been told yet");
    }

    private async Task<(Caller, Caller)> CommitteeAsync()
    {
        var chege = await CommitteeDesk.VoterAsync(_lender, "Chege Kamau");
        var dan = await CommitteeDesk.VoterAsync(_lender, "Dan Otieno");
        await _lender.DoAsync(new SetCreditCommittee(
            new([new(Kes("1000"), 2)], [CommitteeDesk.SeatOf(chege), CommitteeDesk.SeatOf(dan)])));
        return (chege, dan);
    }

    private async Task<PageClient.Shown> SeeAsync(string place, Caller? person = null) =>
        await (await _scene.BrowserAsync(person)).GetAsync(place);
}
