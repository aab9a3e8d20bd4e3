using System.Text;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>A loan that is late without any days passing.</summary>
internal static class LateLoan
{
    public static async Task<LoanKey> ImportAsync(
        WalletOffice office, Member member, DateOnly today, Caller? by = null)
    {
        var list = "Phone,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date\n"
            + $"{member.Phone},12000,{today.AddMonths(-12):O},6,12000,700,{today.AddMonths(-11):O}";
        var form = ImportForm.Of(_ => null) with
        {
            IsDryRun = false,
            ProjectKey = office.Project,
            On = today.AddDays(-20),
        };
        var answer = await office.Gate.Get<FileTurns>().WorkAsync(
            office.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)),
            file => office.Gate.Get<LoanImport>().RunAsync(by ?? office.Lender.Admin, file, form), default);
        return answer.Rows.Cast<LoanImportRow>().Single().LoanKey!.Value;
    }
}
