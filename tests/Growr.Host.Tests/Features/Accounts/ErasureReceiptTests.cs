using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class ErasureReceiptTests
{
    [Theory, InlineData(UserType.Investor, true), InlineData(UserType.Borrower, false)]
    public void Only_an_investor_is_told_that_the_new_host_of_a_lender_keeps_their_name(UserType type, bool isTold)
    {
        var person = new User(new("person"), MembershipRules.Node, type, UserStatus.Active, "Imani", Email: null,
            Phone: null, "en", AgentId: null, IsRestricted: false, Version: 1);

        var kept = ErasureReceipt.Of(person, DateTimeOffset.UnixEpoch).Kept;

        Assert.Equal(isTold, kept.Any(data => data.What.Contains("new host", StringComparison.Ordinal)));
    }
}
