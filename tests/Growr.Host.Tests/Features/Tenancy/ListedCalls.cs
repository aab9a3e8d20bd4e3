using System.Text;
using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Imports;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>Gives a lender bank accounts and branches, and reads what it then exports.</summary>
internal static class ListedCalls
{
    public const int Equity = 1020, Coop = 1021, Ahero = 0, Awasi = 1, Katito = 2;

    public static async Task WithBankAccountsAsync(this Lender lender)
    {
        await lender.DoAsync(new SaveBankAccount("Equity"));
        await lender.AgreeAsync(new SaveBankAccount("Co-op"));
    }

    public static async Task AgreeAsync(this Lender lender, SaveBankAccount change)
    {
        Assert.False(await lender.DoAsync(change));
        var proposal = Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node;
        await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
    }

    public static async Task WithBranchesAsync(this Lender lender)
    {
        foreach (var name in (string[])["Ahero", "Awasi", "Katito"])
            await lender.DoAsync(new SaveBranch(name));
    }

    public static async Task<List<MemberImportRow>> ImportMembersAsync(this Lender lender, string list)
    {
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, WithoutPhone = true };
        var answer = await lender.Gate.Get<FileTurns>().WorkAsync(
            lender.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)), file => lender.Gate.Get<MemberImport>()
                .RunAsync(lender.Admin, Scope.UsersOfOwnOrganization, file, form), default);
        return [.. answer.Rows.Cast<MemberImportRow>()];
    }

    public static async Task<string> CsvAsync(
        this Lender lender, string name, DateOnly until, int? branch = null, DateOnly? from = null)
    {
        using var file = new MemoryStream();
        var call = lender.Gate.Admit(lender.Admin, Access.To(Act.ReadLoans));
        var view = new LedgerView { Branch = branch };
        var table = await (RegisterTables.Names.Contains(name)
            ? RegisterTables.ReadAsync(call, name, view)
            : ExportTables.ReadAsync(call, name, from ?? until.AddYears(-1), until, default, view));
        await CsvExport.WriteAsync(table, file, default);
        return Encoding.UTF8.GetString(file.ToArray());
    }
}
