using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.MemberFiles;
using Growr.Features.Projects;
using Growr.Features.Registers;

namespace Growr.Features.Reports;

/// <summary>Whom the running loans reach today. Each of the three lists has all of them once.</summary>
/// <param name="Branch">Only the loans of this branch.</param>
[Named("reach"), Needs(Act.MoveLoans), Costly]
internal sealed record GetReach(int? Branch = null) : Query<Reach>
{
    protected override async Task<Reach> RunAsync(Call call)
    {
        var lists = await (await call.Node.ListsAsync(call.OwnTenant)).AgedAsync();
        var people = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        var loans = lists.Loans(new() { IsRunning = true, Branch = call.ReadBranch(Branch) })
            .Select(loan => new Owned(loan, people.Owners.Open(loan))).ToList();
        var genders = new Dictionary<ActorId, Gender?>();
        if (call.Organization.FileRules is not null)
            foreach (var member in loans.Select(one => one.Borrower).OfType<ActorId>().Distinct())
                genders[member] = (await call.Get<FileStore>().OpenAsync(FileRow.OwnId(member)))?.Details.Gender;
        return new(
            [.. Lines(loans, one => one.Loan.Branch, (line, branch) => line with { Branch = branch })],
            [.. Lines(loans, GenderOf, (line, gender) => line with { Gender = gender })],
            [.. Lines(loans, one => one.Loan.Purpose, (line, purpose) => line with { Purpose = purpose })]);

        Gender? GenderOf(Owned one) => one.Borrower is { } member ? genders.GetValueOrDefault(member) : null;
    }

    private static IEnumerable<ReachLine> Lines<TKey>(
        List<Owned> loans, Func<Owned, TKey> keyOf, Func<ReachLine, TKey, ReachLine> named) =>
        from one in loans
        group one by (one.Loan.ContractAmount.Currency, Key: keyOf(one)) into alike
        orderby alike.Key.Currency.Code, alike.Key.Key is null, alike.Key.Key
        select named(LineOf(alike.Key.Currency, [.. alike]), alike.Key.Key);

    private static ReachLine LineOf(Currency currency, List<Owned> loans)
    {
        var quality = new PortfolioQuality(currency, loans.Select(one => LoanSum.Of(one.Loan).AsOne));
        var (late, ratio) = quality.LateByMoreThan(30);
        return new(
            loans.DistinctBy(one => one.Borrower?.Value ?? one.Loan.UserDid).Count(), loans.Count,
            loans.Aggregate(Money.Zero(currency), (sum, one) => sum + one.Loan.ContractAmount),
            quality.GrossLoanPortfolio, new(30, late, ratio));
    }

    private sealed record Owned(LoanEntry Loan, ActorId? Borrower);
}

/// <summary>The running loans, divided in three ways.</summary>
/// <param name="ByBranch">A line for each branch and currency.</param>
/// <param name="ByGender">The same for the gender in the borrower's file.</param>
/// <param name="ByPurpose">The same for purposes. A borrower with loans for two of them counts in both.</param>
internal sealed record Reach(
    IReadOnlyList<ReachLine> ByBranch, IReadOnlyList<ReachLine> ByGender, IReadOnlyList<ReachLine> ByPurpose);

/// <summary>Some running loans of one currency.</summary>
/// <param name="Borrowers">Number of their borrowers.</param>
/// <param name="Loans">Number of the loans.</param>
/// <param name="Disbursed">Sum of the loans.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed on them.</param>
/// <param name="AtRisk30">As in `lendingFigures`.</param>
internal sealed record ReachLine(
    int Borrowers, int Loans, Money Disbursed, Money OutstandingPrincipal, PrincipalAtRisk AtRisk30)
{
    /// <summary>In `byBranch`: the number of the branch.</summary>
    public int? Branch { get; init; }

    /// <summary>In `byGender`: the gender; null where none is known.</summary>
    public Gender? Gender { get; init; }

    /// <summary>In `byPurpose`: the number of the purpose; null where none was named.</summary>
    public int? Purpose { get; init; }
}
