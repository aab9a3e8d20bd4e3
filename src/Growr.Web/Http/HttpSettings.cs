using System.Net;
using Growr.Node.Clustering;
using Growr.Web.Api;

namespace Growr.Web.Http;

/// <summary>How the API is offered.</summary>
/// <param name="Tls">Null for plain connections, which only this machine and <see cref="Proxies"/> can make.</param>
/// <param name="RequestsPerSecond">From one address; 0 for no limit.</param>
public sealed record HttpSettings(TlsFiles? Tls, int RequestsPerSecond)
{
    /// <summary>A screen asks some ten things at once; a school behind one address a little more.</summary>
    public const int RateDefault = 50;

    public const int RateMax = 1_000_000;

    public static HttpSettings Plain { get; } = new(null, 0);

    /// <summary>Of one signed-in user, wherever from; 0 for no limit.</summary>
    public int RequestsPerSecondOfUser { get; init; }

    /// <summary>Proxies before this node: the address each says a request came from counts. Nobody else is believed.</summary>
    public IReadOnlyList<IPNetwork> Proxies { get; init; } = [];

    /// <summary>How long a client may take to send the head of a request.</summary>
    public TimeSpan HeadWithin { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a client may take before a body, or its reading of an answer, has to be as fast as <see cref="BytesPerSecondMin"/>; above a second.</summary>
    public TimeSpan SlowFor { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the sender of a file may send nothing.</summary>
    public TimeSpan StalledAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a document may take.</summary>
    public TimeSpan AnswerWithin { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Two bars of a bad mobile connection do more.</summary>
    public const int BytesPerSecondMin = 240;

    /// <summary>Whether clients may ask what can be asked.</summary>
    public bool IsSchemaTold { get; init; } = true;

    /// <summary>Whether a browser that opens /graphql gets a page to try the API with.</summary>
    public bool HasPage { get; init; }

    /// <summary>The only documents that are run; null for any.</summary>
    public KnownDocuments? Documents { get; init; }
}
