using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.MemberFiles;
using Growr.Features.Reports;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Features.Tenancy.ListedCalls;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Tenancy;

[Collection(nameof(LedgerHouse))]
public sealed class ReachTests(LedgerHouse house)
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task Each_division_has_all_running_loans_once()
    {
        await Payroll.OpenAsync(await FoundAsync(), house.Today);
        await Lender.ImportMembersAsync(
            "Member number,Name,Sex,Branch\n0012,Amina Otieno,F,Awasi\n0013,Barasa Wafula,M,Awasi");
        await Lender.DoAsync(new SavePurpose("School fees"));
        await Lender.LendAsync(await Lender.BorrowerAsync(), purpose: 1);

        var reach = await Lender.AskAsync(new GetReach());

        Assert.Equal([(Ahero, 2, Kes("12000")), (Awasi, 2, Kes("18000"))],
            reach.ByBranch.Select(line => (line.Branch!.Value, line.Borrowers, line.Disbursed)));
        Assert.Equal([(Gender.Female, 1, 2), (Gender.Male, 1, 1), (null, 2, 2)],
            reach.ByGender.Select(line => (line.Gender, line.Borrowers, line.Loans)));
        Assert.Equal([(1, Kes("6000")), (null, Kes("24000"))],
            reach.ByPurpose.Select(line => (line.Purpose, line.OutstandingPrincipal)));
        await RefusesAsync(Codes.Forbidden, Lender.AskAsync(new GetReach(), Lender.Agent.Caller));
    }

    [Theory]
    [InlineData("F M w", "Female Male Female")]
    [InlineData("H M m.", "Male Female Female")]
    [InlineData("H F M", "Male Female Male")]
    [InlineData("Ke Me 1", "Female Male ")]
    public async Task A_list_has_genders_as_its_language_shortens_them(string typed, string read)
    {
        await FoundAsync();
        var list = typed.Split(' ').Select((gender, at) => $"\n{at + 1},Member {(char)('A' + at)},,{gender}");

        var rows = await Lender.ImportMembersAsync($"Member number,Name,Phone,Gender{string.Concat(list)}");

        Assert.Equal(read, string.Join(' ', rows.Select(row => row.Details?.Gender)));
        Assert.All(rows, row => Assert.Equal(
            (MemberOutcome.New, row.Details?.Gender is null), (row.Outcome, row.Warning is not null)));
    }

    [Fact]
    public async Task A_purpose_is_one_of_the_list_and_stays_out_of_the_books_with_the_branch()
    {
        await (await FoundAsync()).DoAsync(new SavePurpose("School fees"));
        await Lender.DoAsync(new SavePurpose("Wedding", IsClosed: true));
        await Lender.DoAsync(new AssignBranch([Lender.Agent.Id], Awasi));
        var member = await Lender.BorrowerAsync();

        await RefusesAsync(Codes.Validation, Lender.LendAsync(member, purpose: 2));
        await RefusesAsync(Codes.NotFound, Lender.LendAsync(member, purpose: 3));
        await Lender.LendAsync(member, purpose: 1);
        await Lender.DoAsync(new AssignBranch([member.Id], Katito));

        Assert.Contains(",Katito,School fees", await Lender.CsvAsync("loans", house.Today), StringComparison.Ordinal);
        var books = Lender.Gate.Node.BooksOf(Lender.Tenant);
        await books.CaughtUpAsync();
        var rows = string.Concat(books.Handles.SelectMany(book => book.Read().Rows(), (_, row) => $"{row.Value}"));
        Assert.Contains("contractAmount", rows, StringComparison.Ordinal);
        Assert.DoesNotMatch("(?i)branch|\"purpose|school|gender", rows);
    }

    private async Task<Lender> FoundAsync()
    {
        await (await house.FoundAsync()).WithBranchesAsync();
        await Lender.KeepFilesAsync();
        return Lender;
    }
}
