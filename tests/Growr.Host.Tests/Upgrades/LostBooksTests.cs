using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Upgrades;
using Growr.Web.Http;

namespace Growr.Host.Tests.Upgrades;

/// <summary>Books can be lost and written again, and the stamp of the data is stored with them.</summary>
public sealed class LostBooksTests
{
    [Fact]
    public void Older_releases_stay_out_when_the_books_are_lost()
    {
        using var folder = ReleasedDataTests.Unpacked("format-1/story");
        new NodeFolder(folder.Path).Dispose();

        Directory.Delete(Path.Combine(folder.Path, NodeFolder.CoresName), recursive: true);

        Assert.Equal(["2001000"], ArchiveTests.Sql(folder, NodeFolder.JournalName, JournalRelease.Query));
    }

    [Fact]
    public void Marking_the_books_of_a_node_on_PostgreSQL_leaves_no_journal_file()
    {
        using var folder = new TestFolder();
        using var cores = RocksCoreStorage.Open(Path.Combine(folder.Path, NodeFolder.CoresName));

        new DataRelease(cores, database: null).Stamp();

        Assert.Equal(Releases.Format, cores.OldestRelease);
        Assert.Empty(Directory.GetFiles(folder.Path));
    }

    [Fact]
    public async Task The_loan_of_a_member_who_never_signed_in_keeps_its_borrower_or_gets_them_back()
    {
        using var folder = new TestFolder();
        ActorId member = default;
        await RunAsync(async lender => member = await ImportAsync(lender));

        Directory.Delete(Path.Combine(folder.Path, NodeFolder.CoresName), recursive: true);
        await RunAsync(HasLoanAsync);

        LoseBorrowersAsEarlierReleasesDid(folder);
        await RunAsync(async lender =>
        {
            await HasLoanAsync(lender);
            ArchiveTests.Sql(folder, "accounts.db", "DELETE FROM subjects");
            var refused = await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(new RemoveMember(member)));
            Assert.Contains("has or had a loan", refused.Refusal.Message, StringComparison.Ordinal);
        });

        async Task HasLoanAsync(Lender lender)
        {
            var loan = Assert.Single((await lender.AskAsync(new ListLoans(Search: "Wanjiru"))).Edges).Node;
            Assert.Equal(member, (await lender.Gate.Get<LoanLookup>().BorrowerOfAsync(lender.Tenant, loan))?.Id);
        }

        async Task RunAsync(Func<Lender, Task> work)
        {
            var settings = KilledTests.SettingsIn(folder);
            await using var node = await OwnNode.StartAsync(settings);
            await using var api = await ApiServer.StartAsync(node, settings.Http!);
            await work(node.Organizations is [var known] ? new(api.Gate, known.Id) : await Lender.FoundAsync(api.Gate));
        }
    }

    private static void LoseBorrowersAsEarlierReleasesDid(TestFolder folder)
    {
        ArchiveTests.Sql(folder, "accounts.db",
            "REPLACE INTO subjects (Hash, TenantId) SELECT Hash, TenantId FROM subjects");
        ArchiveTests.Sql(folder, "checkpoints.db",
            "UPDATE checkpoint_loans SET owner = '', agent = '', is_linked = 1");
        ArchiveTests.Sql(folder, "checkpoints.db",
            "UPDATE checkpoint_people_rounds SET form = '2' || substr(form, 2)");
    }

    private static async Task<ActorId> ImportAsync(Lender lender)
    {
        var today = await lender.Gate.Node.TodayAsync(lender.Tenant);
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = lender.Project, On = today };
        var scope = Gate.ScopeOf(lender.Admin, MemberImport.Use.Access);
        await UploadAsync("Name,Phone\nWanjiru Kamau,+254711000777",
            file => lender.Gate.Get<MemberImport>().RunAsync(lender.Admin, scope, file, form));
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        await UploadAsync("Phone,Loan amount,Date issued,Term,Principal balance,Next due date\n"
            + $"+254711000777,12000,{today.AddDays(-45):O},12,9000,{today.AddDays(6):O}",
            file => lender.Gate.Get<LoanImport>().RunAsync(lender.Admin, file, form));
        var loan = Assert.Single((await lender.AskAsync(new ListLoans())).Edges).Node;
        return (await lender.Gate.Get<LoanLookup>().BorrowerOfAsync(lender.Tenant, loan))!.Id;

        Task UploadAsync<T>(string list, Func<SentFile, Task<T>> import) => lender.Gate.Get<FileTurns>()
            .WorkAsync(lender.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)), import, default);
    }
}
