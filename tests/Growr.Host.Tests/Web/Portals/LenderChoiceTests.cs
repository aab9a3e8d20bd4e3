using Growr.Features.Network.Watching;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals;

public sealed class LenderChoiceTests
{
    [Fact]
    public void Only_unchecked_namesakes_show_the_end_of_a_key()
    {
        NetworkOrganization[] lenders =
        [
            Lender("Ahero Growers", "AAAAAAAA", "ahero.example"),
            Lender("AHERO growers.", "BBBBBBBB"),
            Lender("Bondo Traders", "CCCCCCCC"),
        ];

        Assert.Equal(
            [
                "Ahero Growers · ahero.example",
                "AHERO growers. · Identity unchecked · node's key ends in …BBBBBBBB",
                "Bondo Traders · Identity unchecked",
            ],
            lenders.Select(lender => WordsTests.In("en").Among(lender, lenders)));
    }

    private static NetworkOrganization Lender(string name, string ending, string? domain = null) =>
        new($"did:key:lender{ending}", name, "KE", $"did:key:node{ending}", domain, [], [], SeenAt: null);
}
