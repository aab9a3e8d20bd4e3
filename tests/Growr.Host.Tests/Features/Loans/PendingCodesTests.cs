using Growr.Features.Loans;

namespace Growr.Host.Tests.Features.Loans;

public sealed class PendingCodesTests
{
    [Fact]
    public void A_flood_of_codes_takes_no_code_from_a_neighbours_borrower()
    {
        var codes = new PendingCodes();
        var now = DateTimeOffset.UnixEpoch;
        for (var count = 0; count < PendingCodes.CodesMax; count++) Put("noisy", "many", $"{count}");
        Put("noisy", "late", "late");
        Put("quiet", "halima", "own");

        Assert.Equal("own", Assert.Single(codes.Of(new HashSet<string> { "late", "halima" }, now)).Key);

        void Put(string tenant, string borrower, string key) => codes.Put(
            new(tenant), borrower, new(CodePurpose.MoneyPaid, new("loan"), key, "123456", now.AddHours(1)), now);
    }
}
