using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Which loans the office and the daily check must look at because of a guarantor.</summary>
public sealed class GuaranteeAttentionTests
{
    private readonly GuaranteedLoan _loan = Running();

    private bool NeedsOffice => GuaranteeViews.NeedsOffice(_loan.Loan);
    private bool IsDoubtful => GuaranteeViews.HasDoubtfulGuarantor(_loan.Loan);
    private NoteGuarantorLate AminaIsLate => new(Id, _loan.NextId, ActorId.System, Amina, IsLate: true);

    [Fact]
    public void The_office_is_needed_until_the_guarantors_are_told()
    {
        Assert.True(NeedsOffice);
        _loan.Tell();
        Assert.False(NeedsOffice);
    }

    [Fact]
    public void A_refund_is_found_apart_from_mere_news()
    {
        Assert.Equal((true, false), (NeedsOffice, GuaranteeViews.NeedsMoreThanNews(_loan.Loan)));
        _loan.Pay("8000", Amina);
        _loan.Pay("60000");
        Assert.True(GuaranteeViews.NeedsMoreThanNews(_loan.Loan));
    }

    [Fact]
    public void The_news_of_a_demand_ends_when_she_has_paid_it()
    {
        _loan.Until(new(2026, 3, 17));
        _loan.Agree(_loan.Demand);
        Assert.Equal(GuarantorNews.Demanded, _loan[Amina].Untold?.News);
        _loan.Pay(_loan[Amina].Figures.Due.ToDecimalString(), Amina);
        Assert.Equal((null, GuarantorNews.Demanded), (_loan[Amina].Untold, _loan[Beth].Untold?.News));
    }

    [Fact]
    public void A_claim_needs_the_office_once_her_card_has_given_it_up()
    {
        _loan.Tell().Pay("8000", Amina);
        Assert.Equal((false, false), (NeedsOffice, _loan[Amina].IsGivingUp));
        _loan.Do(_loan.EndClaim(Amina, "8000") with { IsByCard = true });
        Assert.Equal((true, true), (NeedsOffice, _loan[Amina].IsGivingUp));
    }

    [Fact]
    public void The_office_is_needed_while_a_refund_waits_for_her_or_is_owed_back()
    {
        var cheque = _loan.Pay("8000", Amina);
        _loan.Pay("60000");
        _loan.Tell();
        Assert.True(NeedsOffice);
        _loan.Do(_loan.Refund(Kesh("8000"), Amina));
        Assert.False(NeedsOffice);
        _loan.Bounce(cheque).Tell();
        Assert.True(NeedsOffice);
    }

    [Fact]
    public void A_guarantor_who_is_late_herself_is_doubtful_until_her_release()
    {
        Assert.False(IsDoubtful);
        _loan.Do(AminaIsLate);
        Assert.True(IsDoubtful);
        _loan.Agree(_loan.Release(Amina));
        Assert.False(IsDoubtful);
    }

    [Fact]
    public void Noting_again_that_she_is_late_changes_nothing() =>
        _loan.Story.Unchanged(_loan.Do(AminaIsLate).Loan, AminaIsLate);

    [Fact]
    public void A_guarantor_is_doubtful_from_her_first_demand()
    {
        _loan.Until(new(2026, 3, 17));
        Assert.Equal((false, false), (IsDoubtful, _loan[Amina].WasDemanded));
        _loan.Agree(_loan.Demand);
        Assert.Equal((true, true), (IsDoubtful, _loan[Amina].WasDemanded));
    }
}
