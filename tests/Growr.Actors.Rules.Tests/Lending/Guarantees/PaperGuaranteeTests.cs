using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

public sealed class PaperGuaranteeTests
{
    private readonly LoanStories _story = new();

    [Fact]
    public void Only_an_imported_loan_has_guarantors_on_paper()
    {
        var loan = new GuaranteedLoan(security: new(0, default)).Agreed().PaidOut();
        Assert.Contains("Only an imported loan", loan.Refusal(ListOn(loan.Today) with { CommandId = loan.NextId }));
    }

    [Fact]
    public void A_card_confirms_it_only_together_with_an_admin()
    {
        var loan = Running();
        loan = _story.Do(loan, Sign(loan, isByCard: true));
        Assert.Equal((true, null), (Of(loan).IsOnPaper, Of(loan).ToSign));
        Assert.False(Of(_story.Do(loan, new ConfirmGuarantee(Id, _story.NextId, Admin, 1))).IsOnPaper);
    }

    [Fact]
    public void A_longer_plan_waits_for_her_signature_which_also_confirms_the_guarantee()
    {
        var loan = Running();
        loan = _story.Agree(loan, _story.Plan(GuaranteedLoan.Declining, 60), loan.Account!.AsOf);
        Assert.True(LoanViews.Of(loan).PlanOffer!.AwaitsGuarantors);
        loan = _story.Do(loan, Sign(loan, isByCard: false));
        Assert.Equal((false, false), (LoanViews.Of(loan).PlanOffer!.AwaitsGuarantors, Of(loan).IsOnPaper));
    }

    internal static List<ILoanEvent> EveryEvent()
    {
        var tests = new PaperGuaranteeTests();
        tests.Running();
        return tests._story.Events;
    }

    private Loan Running()
    {
        var loan = _story.Do(Loan.Empty(Id), ImportedLoanTests.Declining());
        return _story.Agree(loan, ListOn(loan.Account!.AsOf), loan.Account.AsOf);
    }

    private ListPaperGuarantors ListOn(DateOnly day) =>
        new(Id, _story.NextId, Admin, day, [new("sealed:her", "123", Kesh("100"))]);

    private SignGuarantee Sign(Loan loan, bool isByCard) =>
        new(Id, _story.NextId, Guaranteeing.Guarantor, 1, Hash, Of(loan).ToSign, isByCard);

    private static GuaranteeView Of(Loan loan) => GuaranteeViews.Of(loan, null).Guarantees[0];
}
