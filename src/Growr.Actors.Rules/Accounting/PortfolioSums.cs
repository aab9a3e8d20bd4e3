using Growr.Actors.Common;

namespace Growr.Actors.Accounting;

/// <summary>What <see cref="PortfolioPostings"/> adds up over loans, for each project and day.</summary>
public sealed class PortfolioSums
{
    /// <summary>The changes of the valuation, for each branch.</summary>
    internal Dictionary<(DateOnly On, ProjectKey Project, int Branch), Valuation> Values { get; } = [];

    /// <summary>The changes of the funds.</summary>
    internal Dictionary<(ProjectKey Project, Currency Currency, DateOnly On), LoanFunds> Funds { get; } = [];

    /// <summary>The funds on each of the <see cref="SharingDays"/>.</summary>
    public Dictionary<(ProjectKey Project, DateOnly On), LoanFunds> Shares { get; } = [];

    /// <summary>The funds of a project after all changes.</summary>
    public LoanFunds FinalFundsOf(ProjectKey project) => Funds.Where(change => change.Key.Project == project)
        .Aggregate(default(LoanFunds), (sum, change) => sum.Plus(change.Value));

    /// <summary>Adds the sums of other loans, or with the sign -1 takes them out.</summary>
    public void Add(PortfolioSums other, int sign) => Add(other, sign, day => day);

    internal void Add(PortfolioSums other, int sign, Func<DateOnly, DateOnly> movedTo)
    {
        foreach (var ((on, project, branch), change) in other.Values)
        {
            var key = (movedTo(on), project, branch);
            Values[key] = Valuation.Sum(Values.GetValueOrDefault(key), sign > 0 ? change : change.Negated())!;
        }
        foreach (var ((project, currency, on), change) in other.Funds)
        {
            var key = (project, currency, movedTo(on));
            Funds[key] = Funds.GetValueOrDefault(key).Plus(change, sign);
        }
        foreach (var (key, funds) in other.Shares)
            Shares[key] = Shares.GetValueOrDefault(key).Plus(funds, sign);
    }
}
