using System.CommandLine;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Whom members let in, and what they take from one another.</summary>
public sealed class MemberTrustTests(PostgresServer server) : IDisposable
{
    private readonly TestFolder _folder = new();

    [Fact, Requires(Need.PostgreSql)]
    public async Task Only_whoever_shows_a_certificate_of_the_authority_gets_anywhere()
    {
        var database = await server.NewDatabaseAsync();
        var (ours, theirs) = (await MakeAsync("ours", "kisumu", "busia"), await MakeAsync("theirs", "kisumu"));
        await using var kisumu = await StartAsync(database, "kisumu", ours);
        await kisumu.JoinAsync();
        await using var busia = await StartAsync(database, "busia", ours);
        await busia.JoinAsync();
        await Task.WhenAll(kisumu.SeesAsync(2), busia.SeesAsync(2));
        using var log = Errors(kisumu);

        await using var foreign = await StartAsync(database, "kisumu", theirs with { Authority = ours.Authority });
        await Assert.ThrowsAsync<ActorNotFoundException>(() =>
            foreign.System.ActorSelection($"{kisumu.Cluster.SelfAddress}/user/{MemberWatch.Name}").ResolveOne(Patience)
        );
        Says(log, "its certificate is not of the members' authority");

        using var client = new TcpClient();
        await client.ConnectAsync("127.0.0.1", kisumu.Cluster.SelfAddress.Port!.Value);
        await using var stream = new SslStream(client.GetStream(), false, (_, _, _, _) => true);
        // How a client hears of it depends on the version of TLS.
        await Assert.ThrowsAnyAsync<Exception>(async () =>
        {
            await stream.AuthenticateAsClientAsync("kisumu");
            await stream.ReadExactlyAsync(new byte[1]);
        });
        Says(log, "TLS handshake failed");
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_member_goes_on_when_another_one_dies_in_the_middle_of_a_handshake()
    {
        var (database, tls) = (await server.NewDatabaseAsync(), await MakeAsync("ours", "kisumu"));
        await using var kisumu = await StartAsync(database, "kisumu", tls);
        await kisumu.JoinAsync();
        using var log = Errors(kisumu);
        using var dying = new TcpListener(IPAddress.Loopback, 0);
        dying.Start();
        var address = kisumu.Cluster.SelfAddress.WithPort(((IPEndPoint)dying.LocalEndpoint).Port);
        kisumu.System.ActorSelection($"{address}/user/{MemberWatch.Name}").Tell(new Identify(null));
        using (var connection = await dying.AcceptSocketAsync())
            await connection.ReceiveAsync(new byte[1]);
        Says(log, "TLS handshake failed");

        await using var busia = await StartAsync(database, "busia", tls);
        Assert.Null(CoordinatedShutdown.Get(kisumu.System).ShutdownReason);
        await busia.JoinAsync();
        await kisumu.SeesAsync(2);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Nobody_can_name_a_type_or_start_an_actor_in_another_member()
    {
        var database = await server.NewDatabaseAsync();
        await using var kisumu = await TestMember.StartAsync(database, "kisumu");
        using var log = Errors(kisumu);
        using var stranger = ActorSystem.Create(
            ClusterHosting.SystemName,
            """
            akka { actor.provider = remote, loglevel = OFF, stdout-loglevel = OFF
            remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }
            """
        );
        var address = kisumu.Cluster.SelfAddress;
        stranger.ActorSelection($"{address}/user/{MemberWatch.Name}").Tell(new Forged("x"));
        Says(log, "JSON by type name is off");
        var there = Akka.Actor.Deploy.None.WithScope(new RemoteScope(address));
        stranger.ActorOf(Props.Create<Planted>().WithDeploy(there), "planted");
        Says(log, "Actors cannot be started by another process");
        Assert.False(Planted.HasStarted);
    }

    [Theory]
    [InlineData("127.0.0.1", "", "")]
    [InlineData("10.0.0.11", "", "Members on several machines speak over TLS only. Name the files of kisumu")]
    [InlineData("127.0.0.1", "--cluster-key k.pem", "TLS between members needs three files")]
    public void Without_certificates_members_are_on_one_machine(string host, string typed, string refusal)
    {
        var (options, command) = (new MemberTlsOptions(), new RootCommand());
        options.AddTo(command);
        var member = TestMember.Settings("kisumu") with { Address = new DnsEndPoint(host, 4053) };
        var error = Record.Exception(() => options.Read(command.Parse(typed), member));
        Assert.StartsWith(refusal, error is null ? "" : Assert.IsType<UserError>(error).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Certificates_are_added_under_the_same_authority_and_only_their_owner_reads_the_keys()
    {
        var first = await MakeAsync("certificates", "kisumu");
        var authority = await File.ReadAllTextAsync(first.Authority);
        await MakeAsync("certificates", "busia");
        Assert.Equal(authority, await File.ReadAllTextAsync(first.Authority));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(
                UnixFileMode.UserRead | UnixFileMode.UserWrite,
                File.GetUnixFileMode(first.Own.Key) | File.GetUnixFileMode(Path.ChangeExtension(first.Authority, ".key"))
            );
        var wrong = await InProcess.RunAsync("cluster", "certificates", "--out", _folder.Path, "../busia");
        Assert.Equal(UserError.Usage, wrong.ExitCode);
        Assert.StartsWith("growr: \"../busia\" cannot be the name of a member.", wrong.Errors[0], StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<MemberTlsFiles> MakeAsync(string folder, params string[] names)
    {
        var to = Path.Combine(_folder.Path, folder);
        Assert.Equal(0, (await InProcess.RunAsync(["cluster", "certificates", "--out", to, .. names])).ExitCode);
        return new MemberTlsFiles(
            new TlsFiles(Path.Combine(to, $"{names[0]}.pem"), Path.Combine(to, $"{names[0]}.key")),
            Path.Combine(to, "members-ca.pem")
        );
    }

    private static Task<TestMember> StartAsync(string database, string name, MemberTlsFiles tls) =>
        TestMember.AloneAsync(database, TestMember.Settings(name), tls: tls);

    private static Inbox Errors(TestMember member)
    {
        var log = Inbox.Create(member.System);
        member.System.EventStream.Subscribe<Error>(log.Receiver);
        return log;
    }

    private static void Says(Inbox log, string text) =>
        TestContext.Current.TestOutputHelper!.WriteLine("the member says: " + ((Error)log.ReceiveWhere(
            said => $"{said}".Contains(text, StringComparison.Ordinal), Wait.Patience)).Message);

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private sealed record Forged(string Text);

    private sealed class Planted : ReceiveActor
    {
        public static bool HasStarted { get; private set; }

        protected override void PreStart() => HasStarted = true;
    }
}
