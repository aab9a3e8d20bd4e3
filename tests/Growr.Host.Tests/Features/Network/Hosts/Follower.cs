using System.Net;
using System.Text.Json;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Hosts;

/// <summary>A node of this release or of 1.5.0, which is asked only through its API.</summary>
internal sealed class Follower : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly TestNode _own;

    // The operator's session outlasts a restart at the same address.
    private readonly IPEndPoint _http = new(IPAddress.Loopback, FreePort.Find());
    private NodeProcess? _released;
    private Account? _account;
    private ApiClient? _operator;
    private (bool IsMirror, DnsEndPoint[] Joined, string[] Trusted) _options;

    public Follower(string? program = null)
    {
        _own = new(TimeProvider.System)
        {
            Changed = usual => usual with
            {
                DataFolder = Data,
                Listen = new(IPAddress.Loopback, Address!.Port),
                Http = _http,
            },
        };
        _released = program is null ? null : new(Data, arguments => GrowrProcess.StartOf(program, arguments));
        Address = new("127.0.0.1", _released?.Port ?? _own.Address.Port);
    }

    public DnsEndPoint Address { get; }

    /// <summary>Known after the first start.</summary>
    public string Did { get; private set; } = "";

    public ApiClient Public => _released?.Public ?? _own.Public;

    private string Data => Path.Combine(_folder.Path, "data");

    /// <summary>Starts it, or starts it again.</summary>
    public async Task StartAsync(DnsEndPoint[] joined, string[] trusted, bool isMirror = false)
    {
        await StopAsync();
        _options = (isMirror, joined, trusted);
        if (_released is null)
            await _own.StartAsync(TestNetwork.Usual with { IsMirror = isMirror, Join = joined, Trusted = trusted });
        else
            await _released.StartAsync(
            [
                .. joined.SelectMany(one => (string[])["--join", $"{one.Host}:{one.Port}"]),
                .. trusted.SelectMany(did => (string[])["--trust", did]), .. isMirror ? ["--mirror"] : (string[])[],
            ]);
        Did = _released?.Did ?? _own.Node.Did();
    }

    public Task RestartAsync() => StartAsync(_options.Joined, _options.Trusted, _options.IsMirror);

    public async Task UpgradeAsync()
    {
        await StopAsync();
        _released = null;
        await RestartAsync();
    }

    public Task BackUpAsync() => RunAsync("backup", "--data", Data, "--to", $"{Data}.backup");

    public async Task RestoreAsync()
    {
        await StopAsync();
        Directory.Delete(Data, recursive: true);
        await RunAsync("restore", $"{Data}.backup", "--data", Data);
        await RestartAsync();
        await _account!.NextCodeAsync();
    }

    public async Task<ApiClient> OperatorAsync() => _released is null
        ? await (_account ??= await new Account(() => Public, "operator@node.example", TimeProvider.System)
            .SecureAsync(await _own.OperatorAsync())).ClientAsync()
        : _operator ??= await _released.OperatorAsync();

    public async Task DoAsync(string name, string arguments) =>
        await (await OperatorAsync()).DataAsync(Account.Mutation(name, arguments, "{ __typename }"));

    /// <summary>Waits until the node is known to list the lender, and accepts it.</summary>
    public async Task AcceptAsync(ScriptedLender lender, ScriptedNode host)
    {
        await SeesListingAsync(host);
        await DoAsync("acceptNewHost", $"organizationDid: \"{lender.Did}\", nodeDid: \"{host.Did}\"");
    }

    public Task SeesListingAsync(ScriptedNode host) => Wait.ForAsync(
        async () => $"{await (await OperatorAsync()).FieldAsync("networkStatus { secondListings { nodeDid } }")}",
        listings => listings.Contains(host.Did, StringComparison.Ordinal));

    /// <summary>Waits until it shows the figures of the book that the lender writes.</summary>
    public Task ReadsAsync(ScriptedLender lender) => Wait.ForAsync(() => RecordAsync(lender, "book length"),
        record => record == $"{{book:{lender.Loans.Core.Key.ToId()},length:{lender.Loans.Core.Head.LengthBlocks}}}");

    public Task ShowsAsync(ScriptedLender lender, string fields, string expected) =>
        Wait.ForAsync(() => RecordAsync(lender, fields), record => record == expected);

    public Task<string> RecordAsync(ScriptedLender lender, string fields) => Public.RecordAsync(lender, fields);

    public async Task<string> HostAsync() => Assert.Single(await Public.ListAsync("networkOrganizations", "nodeDid"));

    /// <summary>The proofs that its operator sees.</summary>
    public async Task<List<JsonElement>> ProofsAsync(string fields) =>
    [
        .. (await (await OperatorAsync()).FieldAsync($"witnessing {{ conflicts {{ {fields} }} }}"))
            .GetProperty("conflicts").EnumerateArray(),
    ];

    public Task StopAsync() => _released?.KillAsync() ?? _own.StopAsync();

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _own.DisposeAsync();
        _folder.Dispose();
    }

    private async Task RunAsync(params string[] arguments)
    {
        var passphrase = _folder.Write("key", "six herons at the lake");
        var result = await InProcess.RunAsync([.. arguments, "--passphrase-file", passphrase]);
        Assert.True(result.ExitCode == 0, string.Join('\n', result.Errors));
    }
}
