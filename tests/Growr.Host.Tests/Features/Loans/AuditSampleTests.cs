using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>An investor draws loans, and the office finds their borrowers for the auditor.</summary>
public sealed class AuditSampleTests(LendingHouse house)
{
    [Fact]
    public async Task An_investor_draws_running_loans_of_a_project_that_has_their_capital()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber());
        var member = await lender.BorrowerAsync();
        LoanKey[] running = [await lender.LendAsync(member), await lender.LendAsync(member)];
        await lender.ApplyAsync(await lender.BorrowerAsync(), lender.Project);
        var client = await house.MemberAsync("INVESTOR", "draws@funds.example");
        var id = LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
        var investor = new Caller(Role.Investor, new(id), MembershipRules.Node, "test");
        var draw = new GetLoanSample(lender.Project, 100, "May");
        Assert.Empty(await lender.AskAsync(draw, investor));

        var today = house.Clock.Today;
        await lender.DoAsync(new Fund(lender.Project,
            new() { SourceId = "own", Amount = Kes("500"), Proof = "in", InvestorRef = id, ValueDate = today }));
        var drawn = await lender.AskAsync(draw, investor);
        var listed = (await lender.AskAsync(new ListFundedLoans(lender.Project), investor)).Edges
            .Select(one => one.Node);
        Assert.Equal(running.Length, drawn.Count);
        Assert.Equal(drawn, LoanSample.Draw(listed.Where(loan => loan.Status == "DISBURSED"),
            loan => (loan.LoanRef, loan.OutstandingPrincipal.MinorUnits), 100, "May"));

        foreach (var wrong in (GetLoanSample[])[draw with { Size = 0 }, draw with { Size = 101 },
            draw with { Seed = " " }, draw with { Seed = new('x', 201) }, draw with { Seed = "a\nb" }])
            Assert.Equal(Codes.Validation, await CodeAsync(lender.AskAsync(wrong, investor)));
        Assert.Equal(Codes.Forbidden, await CodeAsync(lender.AskAsync(draw, member.Caller)));
        await lender.DoAsync(new InviteInvestor(lender.Project, investor.User));
        var (pages, place) = (PageClient.Of(client), $"invest/projects/{lender.Project}?seed=May&size=");
        (await pages.GetAsync($"{place}1")).Says(drawn[0].LoanRef);
        (await pages.GetAsync($"{place}many")).Says("1 to 100 draws");
    }

    [Fact]
    public async Task Admins_find_a_reference_in_the_open_and_are_told_whether_its_agreement_names_the_auditor()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber());
        var member = await lender.BorrowerAsync();
        var earlier = await lender.LoanAsync(await lender.LendAsync(member));
        await lender.DoAsync(new SetSeniorTerms(
            lender.Project, new([new(house.Clock.Today.AddYears(2), RateE4.OneHundredPercent)], CureDays: 30)));
        await lender.DoAsync(new UpdateOrganization(
            new() { AgentCashMax = Kes("9000") }, (int)house.Node.FindOrganization(lender.Tenant)!.Version));
        var later = await lender.LoanAsync(await lender.LendAsync(member));
        Assert.Equal((9, new AgreementClauses(false, false), new AgreementClauses(true, true)),
            (earlier.AgreementVersion, (await lender.LoanAsync(earlier.Key)).AgreementClauses, later.AgreementClauses));

        foreach (var other in (Caller[])[lender.Agent.Caller, member.Caller, lender.Admin with { Role = Role.Auditor }])
            Assert.Empty((await lender.AskAsync(new ListLoans(Search: later.LoanRef), other)).Edges);
        Assert.Empty((await lender.AskAsync(new ListLoans(Search: later.LoanRef[..7]))).Edges);
        Assert.Empty((await lender.AskAsync(new ListLoans(Status: LoanStatus.Repaid, Search: later.LoanRef))).Edges);
        foreach (var typed in (string[])[later.LoanRef, $" {later.LoanRef[..8].ToUpperInvariant()}"])
            Assert.Equal(later.Key, (await lender.AskAsync(new ListLoans(Search: typed))).Edges.Single().Node.Key);
        var lines = await house.Gate.Get<AuditLog>().ReadAsync(lender.Tenant, 0, 100);
        Assert.Equal([(lender.Admin.User.Value, later.Key.Value), (lender.Admin.User.Value, later.Key.Value)],
            lines.Where(one => one.Row.Action == "findLoanRef").Select(one => (one.Row.Actor, one.Row.Target!)));

        var admin = await lender.AdminAsync(lender.Operator);
        var session = await house.Gate.Get<Logins>().BeginAsync(admin.User, Proof.Registration, Attempt.New());
        var pages = PageClient.Of(house.Public.With(session.Shown().AccessToken));
        (await pages.GetAsync($"office/search?q={earlier.LoanRef}")).Says("does not allow giving the name");
        (await pages.GetAsync($"office/loans?search={later.LoanRef}")).Says("You may give the borrower");
        Assert.DoesNotContain("auditor", (await pages.GetAsync("office/loans?search=Halima")).Text);
    }

    private static async Task<string> CodeAsync(Task call) =>
        (await Assert.ThrowsAsync<RefusedError>(() => call)).Refusal.Code;
}
