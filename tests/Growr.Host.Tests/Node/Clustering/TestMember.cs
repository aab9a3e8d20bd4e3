using System.Net;
using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;
using Growr.Actors.Common;
using Growr.Node.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>A member without entities: an actor system of its own on a port of loopback.</summary>
internal sealed class TestMember : IAsyncDisposable
{
    private readonly IHost _host;

    private TestMember(IHost host, ClusterMember member) => (_host, Member) = (host, member);

    public ClusterMember Member { get; }

    public ActorSystem System => _host.Services.GetRequiredService<ActorSystem>();

    public Cluster Cluster => Cluster.Get(System);

    public static MemberSettings Settings(string name) =>
        new() { Name = name, Address = new DnsEndPoint("127.0.0.1", FreePort.Find()), KeyFile = "" };

    public static Task<TestMember> StartAsync(string database, string name) => StartAsync(database, Settings(name));

    /// <param name="database">Of the cluster.</param>
    /// <param name="settings">Who it is.</param>
    /// <param name="clock">Of its machine.</param>
    public static async Task<TestMember> StartAsync(string database, MemberSettings settings, TimeProvider? clock = null)
    {
        var member = await AloneAsync(database, settings, clock);
        try
        {
            await member.JoinAsync();
            return member;
        }
        catch
        {
            await member.DisposeAsync();
            throw;
        }
    }

    /// <summary>One that has still to join.</summary>
    public static async Task<TestMember> AloneAsync(
        string database,
        MemberSettings settings,
        TimeProvider? clock = null,
        MemberTlsFiles? tls = null
    )
    {
        var shown = tls is null ? null : new MemberTls(tls, TimeProvider.System, NullLogger.Instance).AsActors();
        var app = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        app.Logging.ClearProviders();
        app.Services.AddAkka(
            ClusterHosting.SystemName,
            akka => akka.WithCluster(settings, WireTypes.Of(CommonWire.Types), shown).AddHocon(Hocon, HoconAddMode.Prepend)
        );
        var member = new TestMember(app.Build(), new ClusterMember(settings, database, clock));
        await member._host.StartAsync();
        return member;
    }

    /// <summary>PostgreSQL releases a member's name some time after its connection was closed.</summary>
    public static Task NoneRunsAsync(string database) =>
        Wait.UntilAsync(() => !new PostgresDatabase(database).Use(MemberRows.Read).Exists(row => row.IsRunning));

    public Task JoinAsync() => Member.JoinAsync(System, CancellationToken.None);

    /// <summary>Ends it as a kill does: the others hear nothing but that its port is closed.</summary>
    public async Task KillAsync()
    {
        await Member.DisposeAsync();
        await System.Terminate();
    }

    /// <summary>Waits until it knows so many members, all of which it reaches.</summary>
    public Task SeesAsync(int members) => Wait.UntilAsync(
        () => Cluster.State is var state && state.Members.Count == members && state.Unreachable.Count == 0);

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        await Member.DisposeAsync();
    }

    private const string Hocon = """
        akka {
          stdout-loglevel = OFF
          loggers = []
          coordinated-shutdown.run-by-actor-system-terminate = off
          coordinated-shutdown.run-by-clr-shutdown-hook = off
        }
        """;
}
