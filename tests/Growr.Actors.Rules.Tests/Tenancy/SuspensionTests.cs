using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Tests.Tenancy;

public sealed class SuspensionTests
{
    [Fact]
    public void Who_takes_and_makes_repayments_comes_in_and_nobody_else() => Assert.Equal([UserType.OriginatorAgent, UserType.Borrower], Enum.GetValues<UserType>().Where(Suspension.LetsIn));

    [Fact]
    public void What_is_read_stays_open_and_what_is_done_does_not() => Assert.Equal(
        [
            Act.ReadUsers, Act.ChangeUsers, Act.ReadMemberFiles, Act.ReadOrganization, Act.ReadProjects, Act.ReadLoans,
            Act.ReadCreditRecord, Act.ReadNames, Act.ExplainResults, Act.ReadAuditLog,
        ],
        Enum.GetValues<Act>().Where(Suspension.LeavesOpen));

    [Fact]
    public void It_is_told_by_its_own_code() => Assert.Equal(Codes.OrgSuspended, Suspension.Refusal.Code);
}
