using Growr.Actors.Identity.Eligibility;

namespace Growr.Actors.Tests.Identity;

public sealed class SameNameTests
{
    [Theory]
    [InlineData("SAÏD amina-wanjiru", true)]
    [InlineData("Amina Said", true)]
    [InlineData("Amina W.Said", true)]
    [InlineData("Amina Wanji Said", true)]
    [InlineData("Amina Wanjiru Said Omar", true)]
    [InlineData("Amina Hassan Said", false)]
    [InlineData("Amina", false)]
    [InlineData("", false)]
    public void A_name_may_have_one_part_left_out_or_shortened(string other, bool mayBeSame)
    {
        Assert.Equal(mayBeSame, KycIdentity.MayBeSameName("Amina Wanjiru Said", other));
        Assert.Equal(mayBeSame, KycIdentity.MayBeSameName(other, "Amina Wanjiru Said"));
    }
}
