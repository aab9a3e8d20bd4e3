using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Projects;

public sealed class NewTermsTests
{
    private static readonly LoanTerms Usual = Offer().LoanTerms;
    private static readonly LoanTerms Dearer = Usual with { InterestRate = RateE4.FromPercent(40) };

    public static TheoryData<string?, NewTerms> WrongTerms => new()
    {
        { "loanTerms.periodUnit", new() { LoanTerms = Usual with { PeriodUnit = PeriodUnit.Day } } },
        { "loanTerms.periodEvery", new() { LoanTerms = Usual with { PeriodEvery = 2 } } },
        { "loanTerms.riskDepositRate", new() { LoanTerms = Usual with { RiskDepositRate = RateE4.FromPercent(3) } } },
        { "currency", new() { LoanMaxAmount = Money.Parse("900", Currency.Parse("USD")) } },
        { "loanMaxAmount", new() { LoanMaxAmount = Kes(1) } },
        { null, NewTerms.Of(Offer()) },
    };

    [Theory]
    [MemberData(nameof(WrongTerms), DisableDiscoveryEnumeration = true)]
    public void The_currency_the_period_and_the_deposit_stay_and_something_must_change(string? field, NewTerms terms)
    {
        var refusal = RefusalOf(Activated(), Change(terms));
        Assert.Equal(Codes.Validation, refusal.Code);
        Assert.Contains(field ?? "these terms already",
            $"{refusal.Field} {refusal.Message} {string.Concat(refusal.Reasons)}");
    }

    [Theory]
    [InlineData(ProjectStatus.Draft)]
    [InlineData(ProjectStatus.Closed)]
    public void A_draft_or_a_closed_project_gets_no_new_terms(ProjectStatus status) =>
        Assert.Equal(Codes.IllegalState, RefusalOf(In(status), Change(new() { LoanTerms = Dearer })).Code);

    [Fact]
    public void A_reserved_loan_keeps_its_terms_and_the_next_gets_the_new_ones()
    {
        var project = Activated().After(Reserve()).After(Change(new() { LoanTerms = Dearer }));

        project = project.After(Reserve("l2", did: "did:key:b") with { TermsVersion = 1 });

        Assert.Equal((Usual, Dearer), (TermsOf("l1"), TermsOf("l2")));

        LoanTerms TermsOf(string loan) =>
            ((ProjectReplies.LoanReserved)project.Reply(Reserve(loan), new(Next(), 1))).Terms;
    }

    [Fact]
    public void An_application_that_was_checked_with_the_earlier_terms_is_not_given_the_new_ones()
    {
        var refusal = RefusalOf(Activated().After(Change(new() { LoanTerms = Dearer })), Reserve());
        Assert.Contains("have just changed", Assert.Single(refusal.Reasons));
    }

    private static Refusal RefusalOf(Project project, IProjectCommand command) =>
        Decisions.RefusalOf(ProjectTests.Decide(project, command));

    private static ProjectCommands.ChangeTerms Change(NewTerms terms) => new(Id, Next(), Admin, terms);
}
