using Growr.Actors.Funding;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using Growr.Features.Core.Wording;
using Growr.Features.Projects;

namespace Growr.Web.Portals;

/// <summary>The sources of a project's capital, as pages name and offer them.</summary>
internal static class CapitalSources
{
    /// <summary>Those that investors can choose.</summary>
    public static List<ListedSource> Offered(this ProjectShown project) =>
    [
        .. from one in project.Funding
           let source = one.Source
           where one.Status == FundingStatus.Active && !OwnSource.Is(source)
           select new ListedSource(source.Id, source.Tranche, source.InterestRate, source.FundingMinAmount,
               source.FundingMaxAmount, IsOpen: true, source.LeverageFactor),
    ];

    /// <summary>A project of this node in the form in which those of other nodes are shown.</summary>
    public static ListedProject Listed(this ProjectShown project) =>
        new(project.Key, $"{project.Status}".ToUpperInvariant(), project.Offer.Name, project.Offer.Amount.Currency)
        {
            Description = project.Offer.Description,
            Sector = project.Offer.Impact?.Sector,
            Sources = [.. project.Offered()],
            Loans = ListedLoans.Of(project.Offer),
        };

    /// <summary>The same with what its senior terms mean for a new investor.</summary>
    public static ListedProject Listed(this ProjectShown project, SeniorTerms? terms, DateOnly today) =>
        project.Listed().WithDueDates(ListedDueDates.Of(project.Key, terms), today);

    /// <summary>Junior capital has no rate, whatever its source says.</summary>
    public static string Yield(this Words words, Tranche tranche, RateE4 rate) =>
        tranche == Tranche.Senior ? words["{0} a year", rate] : words["a share of the profit"];

    public static string SourceName(this Words words, string? id) =>
        id == OwnSource.Id ? words["Our own capital"] : id?.Replace('_', ' ') ?? "–";

    /// <summary>A source has only an ID, so its name is kept in that, as far as IDs allow.</summary>
    public static string IdOf(string name) => string.Concat(string.Join('_', string
        .Concat(TypedText.WithoutAccents(name).Select(letter => Ids.IsValid($"{letter}") ? letter : ' '))
        .Split(' ', StringSplitOptions.RemoveEmptyEntries)).Take(Ids.KeyLengthMax));
}
