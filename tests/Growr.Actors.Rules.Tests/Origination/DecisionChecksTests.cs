using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Lending;
using Growr.Actors.Tests.Projects;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Origination;

public sealed class DecisionChecksTests
{
    private static readonly LoanView Draft = LoanViews.Of(new LoanStories().Draft);

    [Fact]
    public void A_borrower_of_whom_nothing_has_changed_passes() => Assert.Empty(ChecksOf(Facts()));

    [Fact]
    public void A_lost_credential_more_loans_and_a_second_account_are_obstacles()
    {
        var running = LoanViews.Of(new LoanStories().Disbursed);
        var since = running with { Disbursement = running.Disbursement! with { At = Now.AddHours(1) } };
        var facts = Facts();
        (LateFacts, string)[] cases =
        [
            (facts with { Request = facts.Request with { CredentialsExpireAt = Now.AddDays(4) } }, "has expired"),
            (facts with { LostCode = Codes.VcRevoked }, "revoked"),
            (facts with { LostCode = Codes.VcSuspended }, "suspended"),
            (facts with { LostCode = Codes.StatusUnavailable }, "cannot be asked"),
            (facts with { Others = [since] }, "another loan"),
            (facts with { Loans = new(0, 0, Defaulted: 1) }, "defaulted"),
            (facts with { Loans = new(0, Running: 2, 0) }, "up to the limit"),
            (facts with { OtherAccount = OtherAccount.SamePerson }, IdentityMarks.SamePerson.Reason),
        ];
        foreach (var (changed, words) in cases)
        {
            var check = Assert.Single(ChecksOf(changed));
            Assert.Contains(words, check.Reason, StringComparison.Ordinal);
            Assert.False(DecisionChecks.IsDoubt(check));
        }
        Assert.Empty(ChecksOf(facts with { Others = [running] }));
    }

    [Fact]
    public void Old_answers_of_partners_and_a_new_namesake_are_doubts()
    {
        var facts = Facts(new VerificationCheck(Checks.OtherLoans, IsOk: true, PartnerDebts.Name));
        var checks = ChecksOf(facts with { OtherAccount = OtherAccount.Namesake });
        Assert.Equal([true, true], checks.Select(DecisionChecks.IsDoubt));
    }

    [Fact]
    public void A_lower_top_up_must_still_settle_the_earlier_loan() => Assert.Equal(
        Checks.OtherLoans,
        Assert.Single(DecisionChecks.OfPrice(new(Terms, Kesh("400"), 6), AppliedOn, null, Kesh("388"))).Check);

    [Theory]
    [InlineData("loan.amount", 1_000, 7, null)]
    [InlineData("loan.duration", 1_000, 6, null)]
    [InlineData("loan.duration", 1_000, 7, "duration")]
    [InlineData("loan.amount", 1_000, 13, "duration")]
    [InlineData("loan.amount", 999, 6, "amount")]
    public void An_offer_keeps_within_the_project_and_keeps_a_duration_that_the_criteria_read(
        string read, int amount, int duration, string? field)
    {
        var criteria = KeptCriteria.Of($$"""
            { "version": 1, "credentials": [{"id": "kyc", "categories": ["kyc"]}],
              "rule": {">": [{"var": "{{read}}"}, 0]} }
            """).Criteria;
        var project = ProjectExamples.Offer() with { LoanMinAmount = Kesh("1000"), LoanMaxDuration = 12 };
        Assert.Equal(field,
            DecisionChecks.FaultOf(new(Kesh("5000"), 6), new(Kesh($"{amount}"), duration), project, criteria)?.Field);
    }

    private static List<FailedCheck> ChecksOf(LateFacts facts) =>
        [.. DecisionChecks.OfBorrower(Draft, facts, Now.AddDays(4))];

    private static LateFacts Facts(params VerificationCheck[] checks)
    {
        var result = new VerificationResult("r", Draft.ProjectKey, 1, Draft.UserDid, Draft.VerifierDid,
            new(Draft.ContractAmount, 6, Kesh("109")), true, [.. checks], Now, Now.AddDays(1), "");
        var request = new PresentationView("n", Draft.ProjectKey, "", "", Now, Result: result) { For = Borrower };
        return new(request with { CredentialsExpireAt = Now.AddDays(5) }, [], new BorrowerLoans(0, 0, 0), 2);
    }
}
