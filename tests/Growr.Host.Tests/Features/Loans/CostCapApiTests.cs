using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>At 18 % flat, a cap of 10 % fits six months, and twelve months need 18 %.</summary>
public sealed class CostCapApiTests(LendingHouse house)
{
    private static readonly LoanTerms Fitting = new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(18) };
    private static readonly LoanTerms TooLow = Fitting with { TotalCostCap = RateE4.FromPercent(10) };

    [Fact]
    public async Task Terms_and_new_plans_above_the_cap_are_refused()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        await RefusedAsync(Codes.Validation, lender.ProjectAsync("Low", _ => TooLow), "loanTerms.totalCostCap");
        var project = await lender.ProjectAsync("Fits", _ => Fitting);
        await RefusedAsync(Codes.Validation,
            lender.DoAsync(new ChangeProjectTerms(project, new() { LoanTerms = TooLow })), "loanTerms.totalCostCap");
        var loan = await lender.LendAsync(await lender.BorrowerAsync(), project);
        await RefusedAsync(Codes.LimitExceeded, lender.DoAsync(new RescheduleLoan(loan, Fitting, 84, "Drought")));
    }

    [Fact]
    public async Task An_earlier_project_gives_the_loans_that_fit_and_has_a_task_until_its_cap_is_raised()
    {
        var (id, admin) = await house.OrganizationAsync("Costcap");
        var organization = house.Gate.Node.FindOrganization(new(id))!;
        var lender = await OpenAsync(house.Gate, organization, NextNumber(), hasProject: false);
        var project = await lender.ProjectAsync("Old", _ => Fitting);
        await StoreAsync(TooLow);

        var office = PageClient.Of(admin);
        (await office.GetAsync("office/inbox")).Says("Old refuses its longest loans");
        (await office.GetAsync($"office/projects/{project}/edit/terms")).Says("Old refuses its longest loans");
        var borrower = PageClient.Of(await house.MemberAsync("BORROWER", "+254738480071", by: admin));
        (await borrower.GetAsync("my/offers")).Says("Old");
        (await borrower.PostAsync($"my/offers/{project}", "quote", "amount=20000", "duration=12"))
            .Says("would need one of 18");
        (await borrower.GetAsync($"my/offers/{project}?amount=20000&duration=12")).Form("quote");
        var member = await lender.BorrowerAsync();
        await RefusedAsync(Codes.LimitExceeded, lender.ApplyAsync(member, project, duration: 12));
        await lender.ApplyAsync(member, project, duration: 6);

        await StoreAsync(Fitting);
        Assert.DoesNotContain("refuses its longest loans", (await office.GetAsync("office/inbox")).Text);

        // The project itself takes any cap, as the use cases of earlier releases did.
        async Task StoreAsync(LoanTerms terms) => Assert.IsType<Replies.Done>(
            await house.Gate.Node.Projects.Send(new ProjectCommands.ChangeTerms(
                ProjectGateway.IdOf(new(id), project), new(Ids.NewRandom()), ActorId.System,
                new() { LoanTerms = terms })));
    }

    [Fact]
    public async Task An_earlier_project_quotes_a_long_loan_at_the_dearest_tier_that_fits()
    {
        const string tiers = """
            {"version":1,"credentials":[{"id":"mem","categories":["community-membership"]}],"rule":{"==":[1,1]},
             "pricing":[{"when":{"==":[1,2]},"set":{"interestRate":"6"}},
                        {"when":{"==":[1,1]},"set":{"interestRate":"9"}}]}
            """;
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        var project = await lender.ProjectAsync("Tiers", _ => Fitting, tiers);
        Assert.IsType<Replies.Done>(await house.Gate.Node.Projects.Send(new ProjectCommands.ChangeTerms(
            ProjectGateway.IdOf(lender.Tenant, project), new(Ids.NewRandom()), ActorId.System,
            new() { LoanTerms = TooLow })));
        var member = await lender.BorrowerAsync();

        var quote = await lender.AskAsync(new QuoteLoan(project, Kes("12000"), 12), member.Caller);

        Assert.Equal(Kes("13080"), quote.Total);
    }

    private static async Task RefusedAsync(string code, Task call, string? field = null)
    {
        var refusal = (await Assert.ThrowsAsync<RefusedError>(() => call)).Refusal;
        Assert.Equal(code, refusal.Code);
        if (field is not null)
            Assert.Equal(field, refusal.Field);
    }
}
