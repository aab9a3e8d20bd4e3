using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Social;
using Growr.Node.Databases;

namespace Growr.Features.Operating;

/// <summary>What this process is, how it is set up, and what does not work. It has no secrets.</summary>
[Named("nodeStatus"), Needs(Act.ManageNode), Costly]
internal sealed record GetNodeStatus : Query<NodeStatus>
{
    protected override async Task<NodeStatus> RunAsync(Call call)
    {
        var (node, settings) = (call.Node, call.Node.Settings);
        return new NodeStatus
        {
            Release = $"{Releases.Present}",
            Build = $"{typeof(GrowrNode).Module.ModuleVersionId:N}",
            SilentPart = await node.Readiness.FindSilentAsync(),
            BooksOutOfService =
            [
                .. from lender in node.Organizations
                   where node.Has(lender.Id)
                   from book in node.BooksOf(lender.Id).OutOfService
                   select new StoppedBook(lender.Name, book.Kind.Name, book.Kind.IsPublic, book.Message),
            ],
            FreeDiskBytes = new DriveInfo(node.Folder.Path).AvailableFreeSpace,
            UsesPostgreSql = settings.Database is not null,
            Databases = [.. node.Folder.Databases.Select(database => database.Health)],
            StoppedOrganizations =
            [
                .. from lender in node.Organizations
                   let reason = node.WhyStopped(lender.Id)
                   where reason is not null
                   select new StoppedOrganization(lender.Name, reason),
            ],
            Member = settings.Member?.Name,
            PublicUrl = settings.PublicUrl == NodeSettings.PublicUrlDefault ? null : settings.PublicUrl,
            PeerAddress = node.PeerAddress,
            NodeDid = call.Get<INodeIdentity>() is { IsOn: true } network ? network.Did : null,
            AnnouncesBooks = node.Discovery is not null,
            SendsMail = call.Get<DeliverySettings>().Smtp is not null,
            SendsTexts = call.Get<DeliverySettings>().Sms is not null,
            SignInProviders = [.. call.Get<SocialSettings>().Providers.Select(provider => provider.Name)],
            RequestsPerSecond = call.Get<RequestRates>().OfAddress,
            RequestsPerSecondOfUser = call.Get<RequestRates>().OfUser,
        };
    }
}

/// <summary>One process of a node.</summary>
internal sealed record NodeStatus
{
    /// <summary>Release of its program.</summary>
    public required string Release { get; init; }

    /// <summary>ID of the build of its program.</summary>
    public required string Build { get; init; }

    /// <summary>A part that does not answer, as /health/ready names it; null if all do.</summary>
    public string? SilentPart { get; init; }

    /// <summary>Books that are neither read nor written until somebody repairs them.</summary>
    public required ImmutableArray<StoppedBook> BooksOutOfService { get; init; }

    /// <summary>Room that is left on the disk of its data folder.</summary>
    public required long FreeDiskBytes { get; init; }

    /// <summary>True for PostgreSQL, false for SQLite in the data folder.</summary>
    public required bool UsesPostgreSql { get; init; }

    /// <summary>The PostgreSQL databases that it uses; none with SQLite.</summary>
    public required ImmutableArray<DatabaseHealth> Databases { get; init; }

    /// <summary>Organizations that are not served, because some of their data cannot be used.</summary>
    public required ImmutableArray<StoppedOrganization> StoppedOrganizations { get; init; }

    /// <summary>Its name in a cluster; null without one.</summary>
    public string? Member { get; init; }

    /// <summary>Where others reach the node; null if --public-url was not given.</summary>
    public string? PublicUrl { get; init; }

    /// <summary>Where it listens for peers; null without the role swarm.</summary>
    public string? PeerAddress { get; init; }

    /// <summary>The DID by which other nodes know and trust this node; null outside a network.</summary>
    public string? NodeDid { get; init; }

    /// <summary>Whether its public books can be found by their keys.</summary>
    public required bool AnnouncesBooks { get; init; }

    /// <summary>Whether a mail server is set up.</summary>
    public required bool SendsMail { get; init; }

    /// <summary>Whether a gateway for text messages is set up.</summary>
    public required bool SendsTexts { get; init; }

    /// <summary>Names of the providers whose accounts let invited people sign in.</summary>
    public required ImmutableArray<string> SignInProviders { get; init; }

    /// <summary>Requests a second that one address may send; 0 for no limit.</summary>
    public required int RequestsPerSecond { get; init; }

    /// <summary>Requests a second that one person may send; 0 for no limit.</summary>
    public required int RequestsPerSecondOfUser { get; init; }
}

/// <summary>An organization that is not served.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Reason">What is wrong and how to go on, in English.</param>
internal sealed record StoppedOrganization(string Name, string Reason);

/// <summary>A book that is out of service.</summary>
/// <param name="Organization">Name of the organization.</param>
/// <param name="Name">Name of the book, such as loans.</param>
/// <param name="IsPublic">True for the public copy.</param>
/// <param name="Reason">What is wrong with it and how to repair it, in English.</param>
internal sealed record StoppedBook(string Organization, string Name, bool IsPublic, string Reason);
