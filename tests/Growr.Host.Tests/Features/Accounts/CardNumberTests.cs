using Growr.Features.Core;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class CardNumberTests
{
    private const string Card = "G1234567897";

    [Theory]
    [InlineData(Card, Card)]
    [InlineData(" g 123 456-7897 ", Card)]
    [InlineData("G١٢٣٤٥٦٧٨٩٧", Card)]
    [InlineData("G123456789", null)]
    [InlineData("G12345678970", null)]
    [InlineData("1234567897", null)]
    [InlineData("G", null)]
    [InlineData("", null)]
    public void A_card_number_is_read_however_it_is_typed(string typed, string? read) =>
        Assert.Equal(read, CardNumber.Read(typed));

    [Fact]
    public void Every_wrong_digit_is_noticed() => Assert.Equal(
        [Card],
        (from at in Enumerable.Range(1, 10)
         from digit in "0123456789"
         select CardNumber.Read($"{Card[..at]}{digit}{Card[(at + 1)..]}")).OfType<string>().Distinct());

    [Theory]
    [InlineData(0)]
    [InlineData(255)]
    public void A_new_number_is_read_as_it_is_printed(byte filler)
    {
        var number = CardNumber.Of(Enumerable.Repeat(filler, 8).ToArray());
        Assert.Matches("^G[0-9]{10}$", number);
        Assert.Equal(number, CardNumber.Read(CardNumber.Spaced(number)));
    }
}
