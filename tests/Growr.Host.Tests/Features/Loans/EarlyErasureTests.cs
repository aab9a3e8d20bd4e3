using Growr.Actors.Common;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>A borrower who pays a loan off by cheque, and asks to be erased before it can bounce.</summary>
public sealed class EarlyErasureTests(LendingHouse house)
{
    [Fact]
    public async Task Only_the_office_erases_a_borrower_whose_repayment_can_still_bounce()
    {
        var lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber(), hasProject: false);
        var project = await lender.ProjectAsync("No cash-back", terms => terms with { CashBackRate = RateE4.Zero });
        var member = await lender.BorrowerAsync();
        var loan = await lender.LendAsync(member, project);
        var payoff = (await lender.AskAsync(new GetPayoff(loan)))!.Amount;
        await lender.DoAsync(new AddRepayment(loan, payoff, PaymentRail.Bank, "CHEQUE 7"));

        var ofRecord = await lender.RefusalAsync(new EraseRecord(), member.Caller);
        var ofAccount = await lender.RefusalAsync(new EraseUser(Secret: Lender.Pin), member.Caller);

        Assert.Contains("could still bounce", ofRecord.Message, StringComparison.Ordinal);
        Assert.Contains("bounce, so nothing is erased yet, and no new", ofAccount.Message, StringComparison.Ordinal);
        await lender.EraseAsync(member.Id);
    }

    [Fact]
    public async Task A_backdated_cheque_waits_from_the_day_of_its_entry()
    {
        var lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber());
        var member = await lender.BorrowerAsync();
        var on = (await house.Gate.Node.Dates.OfAsync(lender.Tenant))!.Value.AddDays(-40);
        var list = "Phone,Loan No,Loan amount,Date issued,Term,Principal balance,Interest owed,Next due date\n"
            + $"{member.Phone},LN-7,6000,{on:O},3,6000,0,{on.AddMonths(1):O}";
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = lender.Project, On = on };
        await lender.ImportLoansAsync(list, form);
        var loan = house.Gate.Get<LoanLookup>().ImportedKeyOf(lender.Tenant, "LN-7")!.Value;
        await lender.DoAsync(new AddRepayment(loan, Lender.Kes("6000"), PaymentRail.Bank, "CHEQUE 8", ValueDate: on));

        var refusal = await lender.RefusalAsync(new EraseRecord(), member.Caller);

        Assert.Contains("could still bounce", refusal.Message, StringComparison.Ordinal);
    }
}
