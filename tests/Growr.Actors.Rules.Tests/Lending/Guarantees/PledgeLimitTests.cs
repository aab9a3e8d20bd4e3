using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A loan takes at most thirty pledges, however often its cover is divided.</summary>
public sealed class PledgeLimitTests
{
    [Fact]
    public void Dividing_again_keeps_the_thirty_members_and_takes_no_newcomer_with_more_room()
    {
        var loan = new GuaranteedLoan(security: new(1, RateE4.FromPercent(100)));
        var members = Enumerable.Range(1, 30).Select(at => new OfferedPledge($"sealed:{at}", Hash, Kesh("5000"), at));
        loan.Do(new TakePledges(Id, loan.NextId, Borrower, [.. members.Select(one => one with { Number = null })]));

        var newcomer = new OfferedPledge("sealed:new", Hash, Kesh("9000"), Number: null);
        loan.Story.Unchanged(loan.Loan, new TakePledges(Id, loan.NextId, Borrower, [newcomer, .. members]));
    }
}
