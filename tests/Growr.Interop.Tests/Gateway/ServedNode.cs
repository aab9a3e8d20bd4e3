using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Interop.Tests.Gateway;

/// <summary><c>growr run --http</c> over a folder of its own, with an operator.</summary>
public sealed class ServedNode : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-gateway-");
    private GrowrProcess _growr = null!;
    private ApiClient _operator = null!;

    /// <summary>More arguments for the program.</summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    public Uri Endpoint => _operator.Endpoint;

    public async ValueTask InitializeAsync()
    {
        _growr = GrowrProcess.Start(["run", "--data", Path.Combine(_folder.FullName, "data"), "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json", .. Options]);
        var ready = await _growr.JsonAsync();
        _operator = await new ApiClient(new Uri(ready.GetProperty("http").GetString()!)).SignedInAsync("registerOperator",
            $"""setupCode: "{ready.GetProperty("setupCode").GetString()}", name: "Operator", email: "operator@node.example", password: "{ApiClient.Password}" """);
    }

    /// <summary>The admin of a new organization.</summary>
    internal async Task<ApiClient> AdminAsync(string organization)
    {
        var made = await _operator.DataAsync($$"""
            mutation { createOrganization(commandId: "make-{{organization}}", organization: {
              name: "{{organization}}", legalName: "{{organization}}", kind: COOPERATIVE, country: "KE", timeZone: "Africa/Nairobi", currency: "KES" }) { id } }
            """);
        var invited = await _operator.DataAsync($$"""
            mutation { addMember(commandId: "invite-{{organization}}", member: { type: ORIGINATOR_ADMIN, organizationId: "{{made.GetProperty("createOrganization").GetProperty("id").GetString()}}",
              name: "Some One", email: "admin@{{organization}}.example" }) { otp } }
            """);
        return await new ApiClient(Endpoint).SignedInAsync("registerOriginator",
            $"""email: "admin@{organization}.example", otp: "{invited.GetProperty("addMember").GetProperty("otp").GetString()}", password: "{ApiClient.Password}" """);
    }

    public async ValueTask DisposeAsync()
    {
        await _growr.SignalAsync("TERM");
        await _growr.EndAsync();
        await _growr.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
