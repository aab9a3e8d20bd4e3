using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

public sealed class CommitteePageTests
{
    private const string Meeting = "office/committee";

    [Fact]
    public Task She_asks_on_Monday_two_of_three_offer_less_on_Friday_and_she_signs_by_phone() => PlayAsync(new());

    [Fact, Slow]
    public async Task She_is_told_when_the_days_to_decide_have_run_out()
    {
        await using var house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        var desk = await CommitteeDesk.OpenAsync(house.Lender);
        var member = await house.Lender.BorrowerAsync();
        await desk.ApplyAsync(member);
        await desk.PassAsync(days: 15);
        await house.TextAsync(member, "the time has run out");
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var house = await PhoneHouse.StartAsync(new CashPhoneHouse());
        var scene = await new Scene(walk, house.Portal, house.Lender).OpenAsync();
        var desk = await CommitteeDesk.OpenAsync(house.Lender, CommitteeDesk.Charged);
        var member = await house.Lender.BorrowerAsync();
        var key = await desk.ApplyAsync(member);
        Assert.Equal(DayOfWeek.Monday, scene.Today.DayOfWeek);
        await desk.PassAsync(days: 4);

        await scene.SendAsync(desk.Chege, Meeting, "against", "reason=Her shop is too small");
        await scene.SendAsync(desk.Amina, Meeting, "offer", "amount=60,000", "reason=Enough for the stock");
        (await (await scene.BrowserAsync()).GetAsync("office/inbox"))
            .Reads("To do", "Votes in favour: 1 of 2", "4 days Loans");
        var borrower = await scene.BrowserAsync(member.Caller);
        Assert.DoesNotContain("60,000", (await borrower.GetAsync("my")).Text);
        await scene.SeeAsync(Meeting);
        (await (await scene.BrowserAsync(desk.Beth)).GetAsync(Meeting)).Says("Enough for the stock");
        await scene.SendAsync(desk.Beth, Meeting, "approve");

        await house.TextAsync(member, "we offer KES 60,000.00, not KES 80,000.00. You get KES 57,960.00");
        (await borrower.GetAsync($"my/sign/{key}")).Says("You asked for KES 80,000.00 over 12 months. We offer you");
        var paper = (await house.Lender.AskAsync(new GetLoanAgreement(key)))!;
        var text = DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
        Assert.Contains("You applied for 80,000.00 KES. We offer you 60,000.00 KES instead.", text);
        Assert.Contains("growr-loan-agreement/9", text);
        var phone = await house.DialAsync(member);
        Assert.Contains("You asked for KES 80,000.00, 12 months. We offer KES 60,000.00", phone.Screen);
        Assert.Contains("Signed. KES 57,960.00", await phone.TypeAsync("1", "1", "1", Pin));
        Assert.Equal(Kes("57960"), await desk.PayOutAsync(key));
        await scene.SendAsync(scene.Admin, "office/money/remittance", "propose", "amount=240", "reference=KRA 1");

        await ReadMinutesAsync(scene, desk);
        await ChangeVotersAsync(scene, desk, member);
    }

    private static async Task ReadMinutesAsync(Scene scene, CommitteeDesk desk)
    {
        await scene.SeeAsync($"{Meeting}/minutes", desk.Chege);
        var voter = await scene.BrowserAsync(desk.Chege);
        var minutes = await voter.GetAsync($"{Meeting}/minutes");
        Assert.All(["Halima Njeri", "Approved: KES 60,000.00 over 12 months.", "Her shop is too small"], minutes.Says);
        var sheet = await voter.GetAsync($"{Meeting}/minutes?as=csv");
        sheet.Says("80000.00,60000.00,12,KES,Approved,Beth Wairimu,2026-01-16,For,Counts");
        Assert.Equal(403, (await (await scene.BrowserAsync(scene.Lender.Agent.Caller)).GetAsync(Meeting)).Status);
    }

    private static async Task ChangeVotersAsync(Scene scene, CommitteeDesk desk, Member member)
    {
        var place = $"{Meeting}/voters";
        var lender = desk.Lender;
        var elected = await CommitteeDesk.VoterAsync(lender, "Dan Otieno", isConfirmed: false);
        await scene.SendAsync(
            scene.Admin, place, "committee", $"voter-{elected.User}=yes", $"own-{elected.User}={member.Phone}");
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Says("Dan Otieno votes, and borrows as Halima");
        var proposal = (await lender.AskAsync(new ListProposals())).Edges.Single().Node;
        await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
        Assert.Contains(new Voter(elected.User, member.Id), (await lender.AskAsync(new GetCreditCommittee()))!.Voters);

        const string task = "Check who uses the account of the voter Dan Otieno";
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Reads("To decide", task, "People");
        await scene.SendAsync(scene.Admin, place, "confirm", "spoken=yes");
        (await (await scene.BrowserAsync()).GetAsync("office/inbox")).Omits(task);
        Assert.Empty((await lender.AskAsync(new GetUser(elected.User)))!.AuditorSetUpBy);
    }
}
