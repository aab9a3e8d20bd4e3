using Growr.Actors.Common;
using Growr.Node.Running;
using Growr.Web.Portals;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Growr.Host.Tests.Web.Portals.Forms;

public sealed class SentFormTests
{
    [Theory]
    [InlineData("Ksh 1,500", "1500.00 KES")]
    [InlineData("kshs.1500/=", "1500.00 KES")]
    [InlineData("1 500,50 shillings", "1500.50 KES")]
    [InlineData("50 000 F CFA", "50000 XOF")]
    [InlineData("$12.50", "12.50 USD")]
    public void An_amount_may_have_the_name_that_people_give_its_currency(string typed, string amount) =>
        Assert.Equal(amount, $"{Sent($"amount={typed}").Amount("amount", Currency.Parse(amount[^3..]))}");

    [Theory]
    [InlineData("Ush 1,500")]
    [InlineData("$ 1500")]
    [InlineData("15k")]
    [InlineData("Ksh 1.500")]
    [InlineData("Ksh")]
    public void Another_currency_and_an_unclear_number_are_refused(string typed) => Assert.Contains($"\"{typed}\"",
        Assert.Throws<RefusedError>(() => Sent($"amount={typed}").Amount("amount", Currency.Parse("KES"))).Message);

    [Theory]
    [InlineData(Codes.Validation, "loanTerms.penalty.interestRate", "Too high.", "penalty.interestRate")]
    [InlineData(Codes.Validation, "loanTerms.interestRate", "Too high.", "interestRate")]
    [InlineData(Codes.PinWeak, null, "Too easy.", "secret")]
    [InlineData(Codes.Unauthenticated, null, "That is not right.", "secret")]
    [InlineData(Codes.LimitExceeded, null, "1500.00 KES must be above zero.", "amount")]
    [InlineData(Codes.IllegalState, null, "2020-01-01 has passed. Give 2026-12-01 or a later day.", "to")]
    [InlineData(Codes.IllegalState, null, "It has ended.", null)]
    public void A_refusal_finds_its_field(string code, string? named, string message, string? field)
    {
        var form = Sent("interestRate=1", "penalty.interestRate=2", "secret=1234", "amount=1,500", "to=2020-01-01");
        Assert.Equal(field, Assert.Single(FormFault.Of(new(code, message, named), form, WordsTests.In("en"))).Field);
    }

    internal static SentForm Sent(params string[] fields) => new(
        new FormCollection(fields.Select(one => one.Split('=', 2))
            .ToDictionary(one => one[0], one => new StringValues(one[1]))), WordsTests.In("en"));
}
