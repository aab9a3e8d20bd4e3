using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Tests.Tenancy;

public sealed class NamedListTests
{
    private static readonly int[] Numbers = [1020, 1021, 1040];
    private static readonly NamedList None = new(null, Numbers);
    private static readonly NamedList Two = new([new(1020, "Équité", false), new(1021, "Co-op", false)], Numbers);

    [Theory]
    [InlineData("Family", null, null)]
    [InlineData("Co-op Kisumu", 1021, null)]
    [InlineData("CO OP", 1021, null)]
    [InlineData("equite", null, Codes.Duplicate)]
    [InlineData("Co-op", 1020, Codes.Duplicate)]
    [InlineData("Family", 1040, Codes.NotFound)]
    [InlineData("", null, Codes.Validation)]
    [InlineData("--", null, Codes.Validation)]
    [InlineData("Two\nlines", null, Codes.Validation)]
    public void A_name_stands_once_however_it_is_typed(string name, int? number, string? code) =>
        Assert.Equal(code, Two.FaultOf(new(name, number, false))?.Code);

    [Fact]
    public void Items_keep_their_numbers_and_a_full_list_can_still_be_changed()
    {
        var full = new NamedList(Two.After(new("Family", null, false)), Numbers);

        Assert.Equal(Codes.LimitExceeded, full.FaultOf(new("Fourth", null, false))!.Code);
        Assert.Null(full.FaultOf(new("Old", 1021, true)));
        Assert.Equal([new(1020, "Équité", false), new(1021, "Old", true), new NamedItem(1040, "Family", false)],
            full.After(new("Old", 1021, true)).AsEnumerable());
    }

    [Fact]
    public void Nobody_is_asked_for_the_only_open_bank_account()
    {
        var moved = new NamedList(Two.After(new("Équité", 1020, true)), Numbers);

        Assert.All([None, moved], accounts => Assert.Null(accounts.BankFault(null, isAtBank: true, "")));
        Assert.Equal((null, 1021), (None.BankAccountOf(null, true), moved.BankAccountOf(null, true)));
        Assert.Null(moved.BankAccountOf(null, isAtBank: false));
        Assert.Equal(Codes.Validation, moved.BankFault(1020, isAtBank: true, "")!.Code);
    }

    [Theory]
    [InlineData(null, true, Codes.Validation)]
    [InlineData(1020, true, null)]
    [InlineData(1021, true, null)]
    [InlineData(1022, true, Codes.NotFound)]
    [InlineData(null, false, null)]
    [InlineData(1021, false, Codes.Validation)]
    public void With_several_accounts_money_by_bank_names_one(int? named, bool isAtBank, string? code) =>
        Assert.Equal(code, Two.BankFault(named, isAtBank, "")?.Code);
}
