using System.Text;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Tests.Tenancy;

public sealed class TotpTests
{
    /// <summary>That of RFC 6238, appendix B.</summary>
    private static readonly byte[] Secret = Encoding.ASCII.GetBytes("12345678901234567890");

    [Theory]
    [InlineData(59L, "94287082")]
    [InlineData(1111111109L, "07081804")]
    [InlineData(1111111111L, "14050471")]
    [InlineData(1234567890L, "89005924")]
    [InlineData(2000000000L, "69279037")]
    [InlineData(20000000000L, "65353130")]
    public void Codes_are_those_of_RFC_6238(long seconds, string code)
    {
        var at = DateTimeOffset.FromUnixTimeSeconds(seconds);
        Assert.Equal(code[2..], Totp.Code(Secret, Totp.StepAt(at)));
        Assert.Equal(Totp.StepAt(at), Totp.StepOf(Secret, code[2..], at, -1));
        Assert.Equal(Totp.StepAt(at), Totp.StepOf(Secret, code[2..], at.ToOffset(TimeSpan.FromHours(3)), -1));
    }

    [Theory]
    [InlineData(0, "755224")]
    [InlineData(1, "287082")]
    [InlineData(9, "520489")]
    public void Codes_by_counter_are_those_of_RFC_4226(long step, string code) => Assert.Equal(code, Totp.Code(Secret, step));

    [Theory]
    [InlineData(-2, false)]
    [InlineData(-1, true)]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void A_clock_may_be_a_step_off(int steps, bool isTaken)
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(1234567890);
        Assert.Equal(isTaken, Totp.StepOf(Secret, Totp.Code(Secret, Totp.StepAt(now) + steps), now, -1) is not null);
    }

    [Fact]
    public void A_code_that_was_taken_and_those_before_it_are_not_taken_again()
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(1234567890);
        var step = Totp.StepAt(now);
        Assert.Null(Totp.StepOf(Secret, Totp.Code(Secret, step), now, step));
        Assert.Null(Totp.StepOf(Secret, Totp.Code(Secret, step - 1), now, step));
        Assert.Equal(step + 1, Totp.StepOf(Secret, Totp.Code(Secret, step + 1), now, step));
    }

    [Theory]
    [InlineData("")]
    [InlineData("12345")]
    [InlineData("1234567")]
    [InlineData("１２３４５６")]
    public void Whatever_is_no_code_is_wrong(string code) => Assert.Null(Totp.StepOf(Secret, code, DateTimeOffset.UnixEpoch, -1));

    [Fact]
    public void An_authenticator_reads_the_secret_the_node_keeps()
    {
        Assert.Equal("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", Totp.Text(Secret));
        Assert.Equal(Secret, Totp.Secret(Totp.Text(Secret)));
        Assert.Equal("otpauth://totp/Growr:a%40b.example?secret=GEZD&issuer=Growr&algorithm=SHA1&digits=6&period=30", Totp.Uri("Growr", "a@b.example", "GEZD"));
    }
}
