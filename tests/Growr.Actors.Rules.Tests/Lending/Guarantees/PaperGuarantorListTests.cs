using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>The guarantors on paper of an imported loan of 20,000.</summary>
public sealed class PaperGuarantorListTests
{
    private readonly LoanStories _story = new();
    private readonly Loan _imported;

    public PaperGuarantorListTests() => _imported = _story.Do(Loan.Empty(Id), ImportedLoanTests.Declining());

    private DateOnly Today => _imported.Account!.AsOf;

    [Theory]
    [InlineData(0)]
    [InlineData(31)]
    public void A_list_that_is_empty_or_longer_than_thirty_is_refused(int count)
    {
        var list = List([.. Enumerable.Repeat(Kesh("100"), count)]);
        Assert.Contains("up to 30 guarantors", _story.Refused(_imported, list).Message);
    }

    [Fact]
    public void Thirty_guarantors_can_each_stand_for_the_whole_loan()
    {
        var loan = _story.Agree(_imported, List([.. Enumerable.Repeat(Kesh("20000"), 30)]), Today);
        Assert.Equal(Enumerable.Repeat(GuaranteeStatus.Running, 30), Of(loan).Select(given => given.Status));
    }

    [Theory]
    [InlineData("0", "KES")]
    [InlineData("20000.01", "KES")]
    [InlineData("100", "USD")]
    public void One_impossible_amount_refuses_the_whole_list(string amount, string currency)
    {
        var list = List(Kesh("100"), Money.Parse(amount, Currency.Parse(currency)));
        Assert.Contains("up to 20000.00 KES", _story.Refused(_imported, list).Message);
    }

    [Fact]
    public void Another_list_is_taken_only_after_the_first_was_rejected()
    {
        var loan = _story.Do(_imported, List(Kesh("100")));
        _story.Unchanged(loan, List(Kesh("200")));

        loan = _story.Do(loan, new RejectProposal(Id, _story.NextId, Other));
        loan = _story.Agree(loan, List(Kesh("200")), Today);
        Assert.Equal([GuaranteeStatus.Withdrawn, GuaranteeStatus.Running], Of(loan).Select(given => given.Status));
        Assert.Equal(GuarantorNews.Imported, Of(loan)[1].Untold!.News);
    }

    [Theory]
    [InlineData("5000", "4000")]
    [InlineData("15000", "3200")]
    public void Her_share_is_of_the_loan_or_of_all_guarantees_if_they_are_more(string other, string exposure)
    {
        var loan = _story.Agree(_imported, List(Kesh("10000"), Kesh(other)), Today);
        loan = _story.Agree(loan, _story.Correct(new(CorrectionKind.ReleaseGuarantor) { Guarantee = 2 }, Today), Today);
        var allBut8000 = loan.Account!.PayoffOn(Today) - Kesh("8000");
        loan = _story.Do(loan, new RegisterRepayment(Id, _story.NextId, Admin, new("most"), allBut8000, Today));
        Assert.Equal(Kesh(exposure), Of(loan)[0].Figures.Exposure);
    }

    private ListPaperGuarantors List(params Money[] amounts) => new(Id, _story.NextId, Admin, Today,
        [.. amounts.Select(amount => new PaperGuarantor("sealed:her", "123", amount))]);

    private static List<GuaranteeView> Of(Loan loan) => [.. GuaranteeViews.Of(loan, null).Guarantees];
}
