using System.Text;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>
/// Four members of one employer, whose loans have instalments of 1,000 and no interest. Amina (0012) owes two on L-1,
/// and between them one on 0077. Barasa (0013) owes one on L-3 two days after the employer pays. Chebet (0014) owes one
/// on L-4. David (0015) has no loan.
/// </summary>
internal sealed class Payroll(Lender lender, DateOnly paidOn)
{
    public Lender Lender => lender;

    public DateOnly PaidOn => paidOn;

    public Dictionary<string, LoanKey> Loans { get; private set; } = [];

    public GroupView Group { get; private set; } = null!;

    public ListedTransfer Transfer => new("FT1", paidOn);

    /// <param name="lender">A new one.</param>
    /// <param name="today">Between the 10th and the 28th of a month.</param>
    public static async Task<Payroll> OpenAsync(Lender lender, DateOnly today)
    {
        var payroll = new Payroll(lender, today.AddDays(-2));
        var real = ImportForm.Of(_ => null) with { IsDryRun = false, WithoutPhone = true };
        await payroll.ReadAsync("Member number,Name,Phone,Group\n0012,Amina Otieno,,Tea estate\n"
            + "0013,Barasa Wafula,,Tea estate\n0014,Chebet Rono,,Tea estate\n0015,David Kamau,,Tea estate",
            file => lender.Gate.Get<MemberImport>()
                .RunAsync(lender.Admin, Actors.Tenancy.Scope.UsersOfOwnOrganization, file, real));
        var project = await lender.ProjectAsync(
            "Payroll", terms => terms with { Type = LoanType.Flat, InterestRate = default, CashBackRate = default });
        var early = today.AddDays(3 - today.Day);
        var answer = await lender.ImportLoansAsync(
            "Member number,Loan number,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date"
            + Row("0012,L-1", early.AddMonths(-1).AddDays(2)) + Row("0012,0077", early) + Row("0013,L-3", today)
            + Row("0014,L-4", early), real with { ProjectKey = project, On = today.AddDays(-4) });
        payroll.Loans = answer.Rows.Cast<LoanImportRow>()
            .ToDictionary(row => row.Reference!, row => row.LoanKey!.Value);
        payroll.Group = (await lender.AskAsync(new ListGroups())).Edges.Single().Node;
        return payroll;

        static string Row(string numbers, DateOnly due) => $"\n{numbers},6000,{due.AddMonths(-1):O},6,6000,0,{due:O}";
    }

    public Task<ImportAnswer> CheckAsync(string list, ListedTransfer? transfer = null) =>
        SendAsync(list, transfer, lender.Admin, isDryRun: true);

    /// <summary>Sends a list, and again as the second admin if it waits for one.</summary>
    public async Task<ImportAnswer> PostAsync(string list, ListedTransfer? transfer = null)
    {
        try
        {
            return await SendAsync(list, transfer, lender.Admin);
        }
        catch (RefusedError waits) when (waits.Message.Contains("waits for a second admin", StringComparison.Ordinal))
        {
            return await SendAsync(list, transfer, lender.SecondAdmin);
        }
    }

    public Task<ImportAnswer> SendAsync(string list, ListedTransfer? transfer, Caller by, bool isDryRun = false) =>
        lender.Gate.HandleFileAsync(by, RepaymentImport.Use, call => ReadAsync(list, file => call.Get<RepaymentImport>()
            .RunAsync(call, file, ImportForm.Of(_ => null) with { IsDryRun = isDryRun }, transfer ?? Transfer)));

    /// <summary>What L-1, 0077, L-3 and L-4 have got.</summary>
    public async Task<string> RepaidAsync() => string.Join(' ',
        (await Task.WhenAll(Loans.Values.Select(lender.LoanAsync))).Select(loan => loan.RepaidAmount.MinorUnits / 100));

    private Task<ImportAnswer> ReadAsync(string list, Func<SentFile, Task<ImportAnswer>> read) => lender.Gate
        .Get<FileTurns>().WorkAsync(lender.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)), read, default);
}
