using System.Net;

namespace Growr.Web.Ussd;

/// <summary>How the node answers USSD.</summary>
public sealed record UssdSettings
{
    public static UssdSettings None { get; } = new();

    /// <summary>The gateways by their names, each with the secret end of its address. One may have several.</summary>
    public IReadOnlyList<(string Gateway, string Secret)> Doors { get; init; } = [];

    /// <summary>The networks from which gateways call; empty for all.</summary>
    public IReadOnlyList<IPNetwork> Callers { get; init; } = [];

    /// <summary>How long a screen may take. Networks cut a dialogue after 5 to 10 seconds.</summary>
    public TimeSpan AnswerWithin { get; init; } = TimeSpan.FromSeconds(2.5);

    public override string ToString() => "USSD settings";
}
