using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Partners;
using Growr.Features.Network.Witnessing;
using Growr.Host.Commands;
using Growr.Host.Run;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Portals;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Demo.Network;

/// <summary>One node of the demo's network. Each start takes new ports, which the others learn by gossip.</summary>
internal sealed class DemoNode(string role, string name, string folder, bool hasPages) : IAsyncDisposable
{
    private readonly List<User> _people = [];
    private User? _operator;
    private GrowrNode? _node;
    private ApiServer? _api;

    public string Role => role;

    public string Name => name;

    public string Folder => folder;

    public string Did { get; } = NetworkCommand.DidOf(folder);

    public string Password { get; } = Staff.NewPassword();

    /// <summary>Turns the log off, for a node that goes wrong on purpose.</summary>
    public bool IsSilent { get; set; }

    /// <summary>From its next start, it publishes its key at localhost, the only domain that a demo has.</summary>
    public bool HasDomain { get; set; }

    public Gate Gate => _node!.Get<Gate>();

    private List<User> People => [.. _people, _operator!];

    public Uri? Api => _api?.Endpoint;

    public Uri? Pages => _api?.Pages;

    /// <param name="clock">Its calendar.</param>
    /// <param name="network">Null keeps it to itself.</param>
    public async Task StartAsync(DemoClock clock, NetworkSettings? network)
    {
        var settings = new NodeSettings
        {
            DataFolder = folder,
            Clock = clock,
            HasSessions = true,
            SendsAgain = true,
            AsksLoopback = true,
            Http = hasPages && network is not null ? new IPEndPoint(IPAddress.Loopback, 0) : null,
        }.With(new PartnerSettings(TimeSpan.FromMinutes(1)));
        if (IsSilent) settings = settings with { Log = NullLogger.Instance };
        if (HasDomain)
        {
            var port = DemoApi.FreePort();
            settings = settings with { Http = new(IPAddress.Loopback, port), PublicUrl = $"http://localhost:{port}" };
        }
        _node = await GrowrNode.StartAsync(
            network is null ? settings : settings.With(network with { NodeName = name }), Composition.Features);
        if (settings.Http is { } at) _api = await ApiServer.StartAsync(_node, at);
        else await _node.ServeAsync();
    }

    /// <summary>Makes the visit that would come in a later round, because months pass in seconds here.</summary>
    public Task VisitAsync(DemoNode other) => Gate.Get<RoundJob>().VisitNowAsync(other.Did);

    /// <summary>Renews the node's manifest, which expires as the story's months pass.</summary>
    public Task RenewManifestAsync() => Gate.Get<RoundJob>().RunNowAsync(new RoundKey.Plan());

    /// <summary>Visits another node, and checks whether the domain that it claims publishes its key.</summary>
    public async Task CheckDomainAsync(DemoNode other)
    {
        await VisitAsync(other);
        await Gate.Get<DomainChecks>().RunNowAsync(new WholeNode());
    }

    /// <summary>Learns which nodes another node knows.</summary>
    public Task ReadDirectoryAsync(DemoNode other) =>
        Gate.Get<RoundJob>().RunNowAsync(new RoundKey.Directory(other.Did));

    /// <summary>Fetches what a witness has signed for some organizations.</summary>
    public Task AskWitnessAsync(DemoNode witness, IEnumerable<string> organizations, CancellationToken stop) =>
        Gate.Get<Features.Network.Visits>().RunAsync(
            witness.Did, visit => Gate.Get<Heads>().ReadAsync(visit, organizations, hasHistory: true), stop);

    /// <summary>The operator invites an admin, who registers.</summary>
    public async Task<Caller> InviteAsync(string person, TenantId organization)
    {
        var email = Staff.NewAddress();
        var invited = await DoAsync(await OperatorAsync(), new AddMember(
            new() { Type = UserType.OriginatorAdmin, Name = person, Email = email, OrganizationId = organization }));
        _people.Add((await DoAsync(Caller.Public, new RegisterInvited(email, invited.Otp!, Password))).User);
        return CallerOf(_people[^1]);
    }

    /// <summary>Makes the account if it is missing, as it is after the folder was replaced by an older one.</summary>
    public async Task<Caller> OperatorAsync() => CallerOf(
        _operator = await Gate.Get<Operators>().GuestAsync("Kofi Mensah", Contact.Email(Staff.NewAddress())!));

    /// <summary>Adds people whom visitors can become.</summary>
    public void Add(IEnumerable<User> people) => _people.AddRange(people);

    /// <summary>Lets a visitor become any of its people, or the first person of another node, with one press.</summary>
    /// <param name="network">All nodes of the demo. Each has its operator.</param>
    /// <param name="pin">The PIN of those with a phone.</param>
    public async Task WelcomeAsync(IEnumerable<DemoNode> network, string pin)
    {
        await GuestSessions.PrepareAsync(Gate, People);
        Gate.Get<PortalFront>().Demo = new ReadyAccounts(
            People, pin, Password, person => GuestSessions.BeginAsync(Gate, person))
        {
            Organizations = Gate.Node.Organizations.ToDictionary(organization => organization.Id),
            OtherNodes =
            [
                .. network.Except([this])
                    .Select(node => new DemoNeighbour(node.Name, node.Pages!, node.People[0], node.Role == "fund")),
            ],
        };
    }

    public Task<T> DoAsync<T>(Caller caller, Command<T> command) => Gate.DoAsync(caller, Ids.NewOrdered(), command);

    public async Task StopAsync()
    {
        if (_api is not null) await _api.DisposeAsync();
        if (_node is not null) await _node.DisposeAsync();
        (_api, _node) = (null, null);
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    private static Caller CallerOf(User person) =>
        new(UserLifecycle.RoleOf(person.Type), person.Id, person.Tenant, Session: "demo");
}
