namespace Growr.Features.Impact;

/// <summary>Knows what the organizations of a network have published.</summary>
internal interface INetworkFigures
{
    /// <summary>The projects of one organization or of all, except those with a conflict.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: the node takes part in no network.</exception>
    Task<IEnumerable<PublishedProject>> FiguresAsync(string? organizationDid);
}
