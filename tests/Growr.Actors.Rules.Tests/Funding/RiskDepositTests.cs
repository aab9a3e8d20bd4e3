using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Lending;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

public sealed class RiskDepositTests
{
    [Fact]
    public void Deposits_cover_losses_and_the_rest_returns_as_in_the_vector()
    {
        var vector = LendingVector.Open("L19-community-deposit-cashback");
        var expected = vector.Root["expected"]!;
        var loans = vector.Root["loans"]!.AsArray().Select(one =>
            Loan($"{one!["id"]}", Money.Parse($"{one["depositPaid"]}", Shilling),
                Money.Parse($"{one["lossPrincipal"]}", Shilling))).ToList();
        vector.SameAmount(expected["lossesCovered"], RiskDeposits.Used(loans, Shilling));
        foreach (var (loan, amount) in expected["refundDeposits"]!.AsObject())
            vector.SameAmount(amount, RiskDeposits.Left(loans, Shilling)[new(loan)]);
        vector.Finish(5);
    }

    [Fact]
    public void The_deposit_of_a_lost_loan_goes_first_and_a_return_changes_nobodys_part()
    {
        LoanPosition[] loans = [Loan("a", Kes(1_200)), Loan("b", Kes(600)), Loan("lost", Kes(600), Kes(1_200))];
        Assert.Equal([Kes(800), Kes(400), Kes(0)], Left(loans));
        loans[0] = loans[0] with { Deposit = Kes(400), DepositReturned = Kes(800) };
        Assert.Equal([Kes(0), Kes(400), Kes(0)], Left(loans));
        Assert.Equal(Kes(1_200), RiskDeposits.Used(loans, Shilling));
    }

    [Fact]
    public void A_deposit_goes_back_when_the_project_has_ended_and_only_what_is_left_of_it()
    {
        LoanPosition[] loans = [Loan("a", Kes(1_200)), Loan("lost", Kes(600), Kes(1_000))];
        Assert.Equal(Codes.IllegalState,
            RiskDeposits.ReturnFault(loans, new("a"), Kes(1), isProjectClosed: false)?.Code);
        Assert.Equal(Codes.LimitExceeded,
            RiskDeposits.ReturnFault(loans, new("lost"), Kes(1), isProjectClosed: true)?.Code);
        Assert.Equal(Codes.LimitExceeded,
            RiskDeposits.ReturnFault(loans, new("a"), Kes(801), isProjectClosed: true)?.Code);
        Assert.Null(RiskDeposits.ReturnFault(loans, new("a"), Kes(800), isProjectClosed: true));
    }

    [Fact]
    public void A_deposit_whose_agreement_leaves_it_with_the_borrower_covers_nothing()
    {
        LoanPosition[] loans = [Loan("a", Kes(1_200)) with { SharesDeposit = false },
            Loan("lost", Kes(600), Kes(6_000))];
        Assert.Equal((Kes(600), Kes(1_200)), (RiskDeposits.Used(loans, Shilling), Left(loans)[0]));
        Assert.Null(RiskDeposits.ReturnFault(loans, new("a"), Kes(1_200), isProjectClosed: false));
    }

    [Fact]
    public void Deposits_are_paid_to_investors_once_and_a_recovery_frees_them_again()
    {
        var (account, loans) = (Pool.Of(("j", 10_000)).Lend(6_000), Pool.Loans(lost: 6_000, deposits: 1_800));
        Assert.Equal(Kes(5_800), account.LineOf("j", loans).PrincipalNow);
        account = account.After(Use(1_800)).After(Pool.Back("j", 5_800, loans));
        account.Refuses(Pool.Back("j", 1, loans));
        var recovered = account.After(Collect("c1", "l1", 6_000));
        Assert.Equal(Kes(4_200), RepaymentPlan.Of(recovered.View(), Today, Pool.Loans()).Cash);
        Assert.Equal(Kes(4_200), recovered.After(Use(0)).Plan(Today).Cash);

        static FundingCommands.UseDeposits Use(long shillings) =>
            new(Account, Next(), ActorId.System, Kes(shillings), Today);
    }

    private static List<Money> Left(LoanPosition[] loans) =>
        [.. loans.Select(loan => RiskDeposits.Left(loans, Shilling)[loan.Key])];

    private static LoanPosition Loan(string key, Money deposit, Money? lost = null) => new(new(key),
        lost is { IsPositive: true } ? LoanStatus.WrittenOff : LoanStatus.Repaid, Kes(12_000), lost ?? Kes(0), Kes(0),
            Kes(0),
        deposit, Kes(0), SharesDeposit: true);
}
