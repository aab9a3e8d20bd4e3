using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>The arguments of every search for projects. One that is null takes all.</summary>
public interface IProjectFilter
{
    string? Country { get; }

    string? Currency { get; }

    string? Text { get; }

    bool? OpenForFunding { get; }

    string? Sector { get; }

    int? Sdg { get; }

    RateE4? MaxRate { get; }

    Tranche? Tranche { get; }
}

public static class ProjectFilter
{
    public static bool Takes(this IProjectFilter wanted, string country, ListedProject project) =>
        (wanted.Country is null || country == wanted.Country)
        && (wanted.Currency is null || project.Currency.Code == wanted.Currency)
        && (wanted.OpenForFunding is null || project.TakesCapital == wanted.OpenForFunding)
        && (wanted.Sector is null || wanted.Sector.Equals(project.Sector, StringComparison.OrdinalIgnoreCase))
        && (wanted.Sdg is not { } goal || project.Goals.Contains(goal))
        && (wanted.MaxRate is null || project.InterestRate <= wanted.MaxRate)
        && (wanted.Tranche is null || project.Sources.Any(source => source.IsOpen && source.Tranche == wanted.Tranche))
        && (wanted.Text is null
            || $"{project.Name} {project.Description}".Contains(wanted.Text, StringComparison.OrdinalIgnoreCase));
}
