using System.Net;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;

[assembly: AssemblyFixture(typeof(ApiNode))]

namespace Growr.Host.Tests.Web.Api;

/// <summary>A node with its API on a free port, an operator, and two organizations with an admin each, for all tests that change nothing of these.</summary>
public class ApiNode : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private readonly OnDemand _shared;
    private GrowrNode _node = null!;
    private ApiServer _api = null!;

    public ApiNode() => _shared = new OnDemand(StartAsync);

    /// <summary>No session ends by itself, however long the tests take.</summary>
    internal SlowClock Clock { get; } = new();

    /// <summary>Behind the API, for what no client can do.</summary>
    internal GrowrNode Node { get { _shared.Wait(); return _node; } }

    internal Gate Gate { get { _shared.Wait(); return _api.Gate; } }

    /// <summary>Somebody who is not signed in.</summary>
    internal ApiClient Public { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Operator { get { _shared.Wait(); return field; } private set; } = null!;
    internal ApiClient Admin { get { _shared.Wait(); return field; } private set; } = null!;
    internal string Organization { get { _shared.Wait(); return field; } private set; } = null!;

    /// <summary>Admin of another organization.</summary>
    internal ApiClient Stranger { get { _shared.Wait(); return field; } private set; } = null!;
    internal string StrangeOrganization { get { _shared.Wait(); return field; } private set; } = null!;

    /// <summary>The line of stderr about each fault.</summary>
    internal TestLog Log { get; } = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    private async Task StartAsync()
    {
        _node = await OwnNode.StartAsync(Changed(new NodeSettings { DataFolder = Path.Combine(_folder.Path, "data"), Http = new IPEndPoint(IPAddress.Loopback, 0), Clock = Clock, Log = Log, Database = await DatabaseAsync() }.With(Patient)));
        _api = await StartApiAsync(_node);
        Public = new ApiClient(_api.Endpoint);
        Operator = await Public.SignedInAsync("registerOperator",
            $"""setupCode: "{_api.SetupCode}", name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """);
        (Organization, Admin) = await OrganizationAsync("Ahero");
        (StrangeOrganization, Stranger) = await OrganizationAsync("Bomet");
    }

    public virtual async ValueTask DisposeAsync()
    {
        if (_shared.IsStarted)
        {
            _shared.Wait();
            await _api.DisposeAsync();
            await _node.DisposeAsync();
        }
        _folder.Dispose();
    }

    /// <summary>A new member of the first organization, invited by its admin.</summary>
    internal async Task<(string Id, string Otp)> InviteAsync(string type, string contact) => await InviteAsync(Admin, type, contact, null);

    /// <summary>A new member who has registered and is signed in.</summary>
    internal async Task<ApiClient> MemberAsync(string type, string phone, string pin = ApiClient.Pin, ApiClient? by = null)
    {
        var (_, otp) = await InviteAsync(by ?? Admin, type, phone, null);
        return await Public.SignedInAsync(type == "BORROWER" ? "registerBorrower" : "registerOriginator", $"""phone: "{phone}", otp: "{otp}", pin: "{pin}" """);
    }

    /// <summary>An investor, invited by an admin, who has registered and is signed in.</summary>
    internal async Task<ApiClient> InvestorAsync(string email)
    {
        var (_, otp) = await InviteAsync("INVESTOR", email);
        return await Public.SignedInAsync("registerInvestor", $"""email: "{email}", otp: "{otp}", password: "{ApiClient.Password}" """);
    }

    // All tests of the API ask at once.
    private static readonly HttpSettings Patient = HttpSettings.Plain with { AnswerWithin = TimeSpan.FromSeconds(90) };

    /// <summary>The server that clients ask.</summary>
    private protected virtual Task<ApiServer> StartApiAsync(GrowrNode node) => ApiServer.StartAsync(node, node.Settings.Http!);

    private protected virtual NodeSettings Changed(NodeSettings usual) => usual;

    private protected virtual Task<string?> DatabaseAsync() => Task.FromResult<string?>(null);

    /// <summary>A new organization with an admin, for what changes it.</summary>
    internal async Task<(string Id, ApiClient Admin)> OrganizationAsync(string name)
    {
        var made = await Operator.DataAsync($$"""
            mutation { createOrganization(commandId: "make-{{name}}", organization: {
              name: "{{name}}", legalName: "{{name}} Cooperative", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }) { id } }
            """);
        var id = made.GetProperty("createOrganization").GetProperty("id").GetString()!;
        var email = $"admin@{name.ToLowerInvariant()}.example";
        var (_, otp) = await InviteAsync(Operator, "ORIGINATOR_ADMIN", email, id);
        return (id, await Public.SignedInAsync("registerOriginator", $"""email: "{email}", otp: "{otp}", password: "{ApiClient.Password}" """));
    }

    internal static async Task<(string Id, string Otp)> InviteAsync(ApiClient by, string type, string contact, string? organization)
    {
        var kind = contact.StartsWith('+') ? "phone" : "email";
        var place = organization is null ? "" : $"organizationId: \"{organization}\", ";
        var invited = (await by.DataAsync($$"""
            mutation { addMember(commandId: "invite-{{contact.Replace('@', '.').Replace('+', '-')}}", member: { type: {{type}}, {{place}}name: "Some One", {{kind}}: "{{contact}}" }) { otp user { id } } }
            """)).GetProperty("addMember");
        return (invited.GetProperty("user").GetProperty("id").GetString()!, invited.GetProperty("otp").GetString()!);
    }
}
