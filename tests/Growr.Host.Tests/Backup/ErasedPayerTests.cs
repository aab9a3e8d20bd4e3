using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup;

[Requires(Need.Node)]
public sealed class ErasedPayerTests
{
    [Fact]
    public async Task Unmatched_money_forgets_the_old_loan_number_of_a_borrower_who_is_erased_again()
    {
        using var folder = new TestFolder();
        await using var house = await PhoneHouse.StartAsync();
        var (lender, data) = (house.Lender, house.Portal.Node.Settings.DataFolder);
        var owner = await lender.BorrowerAsync();
        await ImportAsync(house, owner);
        var loan = house.Gate.Get<LoanLookup>().ImportedKeyOf(lender.Tenant, "LN-204")!.Value;
        var payoff = (await lender.AskAsync(new GetPayoff(loan)))!.Amount;
        await lender.DoAsync(new AddRepayment(loan, payoff, PaymentRail.Bank, "LAST1"));
        var proof = await house.PayAsync(new { @ref = "ln 204", amount = 10, msisdn = "254799000001" });
        Assert.NotNull((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Reference);
        var old = TestBackup.Of(data);
        await lender.EraseAsync(owner.Id);
        Assert.Null((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Reference);

        (old with { Keys = TestBackup.Of(data).Keys }).Restore(folder.Path);
        await house.MoveAsync(folder.Path);

        Assert.Null((await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Reference);
    }

    private static async Task ImportAsync(PhoneHouse house, Member owner)
    {
        var today = house.Portal.Clock.Today;
        var list = "Phone,Loan No,Loan Amount,Date Disbursed,Interest Rate,Instalments,Principal Balance,Next Due Date"
            + $"\n{owner.Phone},LN-204,20000.00,{today.AddMonths(-2):O},18%,12,12000.00,{today.AddMonths(1):O}\n";
        var form = ImportForm.Of(new Dictionary<string, string>
        {
            ["dryRun"] = "false",
            ["projectKey"] = $"{house.Lender.Project}",
            ["on"] = $"{today:O}",
        }.GetValueOrDefault);
        await house.Lender.ImportLoansAsync(list, form);
    }
}
