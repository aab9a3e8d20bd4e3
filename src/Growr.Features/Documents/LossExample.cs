using Growr.Actors.Funding;
using Growr.Actors.Projects;

namespace Growr.Features.Documents;

/// <summary>Who loses how much of 1,000 that a project has lent. It is part of signed papers: see
/// <see cref="PlainInvestorContract"/>.</summary>
internal static class LossExample
{
    /// <summary>Junior and senior capital, with as little junior capital as the project allows.</summary>
    public static (long Junior, long Senior) Shares(ProjectView project, FundingSource source)
    {
        var most = source.LeverageFactor
            ?? new FactorE4(project.Funding.Max(one => one.Source.LeverageFactor?.Value) ?? Even.Value);
        var junior = most.JuniorPartOf(Lent);
        return (junior, Lent - junior);
    }

    /// <summary>A small loss, a large one, and the loss of everything.</summary>
    public static IEnumerable<(long Lost, long Junior, long Senior)> Rows(long junior, long senior)
    {
        var claims = new TrancheClaims(Of(0), Of(senior), Of(junior));
        foreach (var lost in (long[])[Lent / 10, Lent / 2, Lent])
        {
            var (ofJunior, ofSenior) = Waterfall.BearLoss(Of(lost), claims);
            yield return (lost, ofJunior.MinorUnits, ofSenior.MinorUnits);
        }
    }

    private static Money Of(long units) => new(units, Currency.Parse("XTS"));

    private const long Lent = 1000;
    private static readonly FactorE4 Even = FactorE4.Parse("1");
}
