using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Lending;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>The text of papers that were signed must never change: another hash here means another template number.</summary>
public sealed class AgreementTests
{
    [Fact]
    public void An_agreement_made_again_has_the_bytes_that_were_signed() =>
        Assert.Equal("c87b088a6729c38382ca5c9feb669917", DocumentSamples.Agreement().Hash[..32]);

    [Fact]
    public void A_contract_made_again_has_the_bytes_that_were_signed() =>
        Assert.Equal("b0009de993c3084a03d2ea3d2663d822", DocumentSamples.Contract().Hash[..32]);

    [Theory]        // the first is the sample's own
    [InlineData("Irrigation", "growr-loan-agreement/1")]
    [InlineData("Cœur d’Afrique", "growr-loan-agreement/2")]
    [InlineData("تعاونية القاهرة", "growr-loan-agreement/2")]
    public void Names_with_further_letters_have_a_template_of_their_own(string project, string template) =>
        Assert.Contains(template, Encoding.Latin1.GetString(DocumentSamples.Agreement(project).Content), StringComparison.Ordinal);

    [Fact]
    public void An_agreement_with_further_letters_has_the_same_bytes_when_it_is_made_again() =>
        Assert.Equal("68cf077b0e68997965c06f5c95b1a6ea", DocumentSamples.Agreement("Cœur d’Afrique, تعاونية, የገበሬዎች ማህበር, 北京合作社").Hash[..32]);

    [Fact]
    public void An_agreement_says_who_how_much_and_what_it_costs()
    {
        var text = Encoding.Latin1.GetString(DocumentSamples.Agreement().Content);
        foreach (var said in (string[])
            ["20000.00 KES", "19600.00 KES", "18 % a year", @"Ahero Growers \(Cooperative\) Ltd", "2026-04-01", "2027-03-01", "Effective rate", "growr-loan-agreement/1"])
            Assert.Contains(said, text, StringComparison.Ordinal);
        Assert.Contains(DocumentSamples.Borrower.Did()[..30], text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_agreement_says_when_instalments_are_due_where_that_was_chosen_or_moves()
    {
        var days = new WorkingDays { DueOnDayOff = DueOnDayOff.Next, DaysOff = [Weekday.Sunday], Holidays = [new("Labour Day", new(2026, 5, 1), IsYearly: true), new("Good Friday", new(2026, 4, 3))] };
        var text = Encoding.Latin1.GetString(DocumentSamples.Agreement(dates: new DueDates { FirstOn = new(2026, 4, 5), WorkingDays = days }).Content);
        foreach (var said in (string[])["growr-loan-agreement/3", "next working day", "SUNDAY", "05-01", "2026-04-03", "2026-04-05; whole periods later", "(2026-04-06) Tj"])
            Assert.Contains(said, text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_long_plan_goes_on_over_pages()
    {
        var text = Encoding.Latin1.GetString(DocumentSamples.Agreement(months: 120).Content);
        Assert.Contains("(3 / 3) Tj", text, StringComparison.Ordinal);
        Assert.Contains("(2036-03-01) Tj", text, StringComparison.Ordinal);
    }
}
