using System.Collections.Immutable;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Node.Clustering;
using Growr.Node.Telemetry;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>What one process needs to know before it starts.</summary>
public sealed record NodeSettings
{
    /// <summary>For a node that nobody else asks.</summary>
    public const string PublicUrlDefault = "https://localhost";

    /// <summary>The environment variable that gives <see cref="Database"/>, for messages that name it.</summary>
    internal const string DatabaseVariable = "GROWR_DATABASE";

    /// <summary>The environment variable that gives <see cref="KeysDatabase"/>.</summary>
    internal const string KeysDatabaseVariable = "GROWR_KEYS_DATABASE";

    /// <summary>Where journal, books and keys are kept. One process at a time.</summary>
    public required string DataFolder { get; init; }

    /// <summary>Whether the folder is a copy for practice; see <see cref="DrillMark"/>.</summary>
    internal bool IsDrill => DrillMark.IsIn(DataFolder);

    /// <summary>Where peers reach the node; port 0 takes any free one.</summary>
    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>Whether peers are given the full books, too: encrypted, for those who were handed their keys.</summary>
    public bool SharesFullBooks { get; init; }

    /// <summary>How the books that peers are given are announced in the DHT; null: they are not.</summary>
    public DiscoverySettings? Discovery { get; init; }

    /// <summary>Where clients reach the API; null for a node without.</summary>
    public IPEndPoint? Http { get; init; }

    /// <summary>Lets people sign in also without <see cref="Http"/>, for clients in this process.</summary>
    internal bool HasSessions { get; init; }

    /// <summary>Where others reach the API: stands in what the node signs, so it must stay the same. Without a slash at the end.</summary>
    public string PublicUrl { get; init; } = PublicUrlDefault;

    /// <summary>For tests: what others name on this machine may be asked, and without TLS. Nobody outside could then be kept from what only this machine reaches.</summary>
    public bool AsksLoopback { get; init; }

    /// <summary>Connection string of the PostgreSQL that has events and accounts; null for files in the data folder.</summary>
    public string? Database { get; init; }

    /// <summary>Connection string of the PostgreSQL with the keys of a cluster; null where they are in the same.</summary>
    public string? KeysDatabase { get; init; }

    /// <summary>What the process is in a cluster; null for a node of one process.</summary>
    public MemberSettings? Member { get; init; }

    /// <summary>Whether this process has one of <see cref="MemberRoles"/>; without a cluster it has all.</summary>
    internal bool Has(string role) => Member?.Roles.Contains(role) != false;

    /// <summary>How members of a cluster know each other; null where all are on this machine.</summary>
    public MemberTlsFiles? MemberTls { get; init; }

    /// <summary>How fast stored blocks are verified again in the background.</summary>
    public FeedPatrol Patrol { get; init; } = FeedPatrol.Default;

    /// <summary>Whether a command that could not be stored is sent again by the node, for as long as minutes: where people do not do so themselves.</summary>
    internal bool SendsAgain { get; init; }

    /// <summary>With more organizations the node is large: its start leaves their books closed (see
    /// <see cref="OpeningJob"/>), and guests share recent answers about all lenders.</summary>
    internal int OpenedAtStartMax { get; init; } = int.MaxValue;

    /// <inheritdoc cref="Sleep.After"/>
    public TimeSpan SleepAfter { get; init; } = Sleep.After;

    /// <summary>How long the public books of a restored node wait for peers that hold more of them.</summary>
    internal TimeSpan PauseAfterRestore { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Gets everything that services and actors log.</summary>
    public ILogger Log { get; init; } = new NodeLog(Console.Error);

    public TimeProvider Clock { get; init; } = TimeProvider.System;

    private ImmutableDictionary<Type, object> OfFeatures { get; init; } = [];

    /// <summary>These settings with those of one feature, which knows them by their type.</summary>
    public NodeSettings With<T>(T feature) where T : class =>
        this with { OfFeatures = OfFeatures.SetItem(typeof(T), feature) };

    /// <summary>The settings of one feature; null where none were given.</summary>
    public T? Find<T>() where T : class => (T?)OfFeatures.GetValueOrDefault(typeof(T));
}
