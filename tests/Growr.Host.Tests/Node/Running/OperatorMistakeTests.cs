using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Node.Running;

/// <summary>Each gets one line that says what to do.</summary>
public sealed class OperatorMistakeTests(PostgresServer shared) : IDisposable
{
    private readonly TestFolder _place = new();

    private string Data => Path.Combine(_place.Path, "data");

    public void Dispose() => _place.Dispose();

    [Fact, Requires(Need.PostgreSql)]
    public async Task What_a_real_PostgreSQL_refuses_is_said_in_words()
    {
        await using var server = new PostgresServer();
        var database = await server.NewDatabaseAsync();
        Refused("SSL Mode=VerifyFull", "does not speak TLS");
        var (certificate, key) = Certificate(TimeProvider.System.GetUtcNow().AddDays(1));
        await using (var admin = new NpgsqlConnection($"{database};Pooling=False"))
        {
            await admin.OpenAsync();
            admin.Run("CREATE ROLE guest LOGIN PASSWORD 'right'");
            admin.Run("ALTER SYSTEM SET ssl = on");
        }
        await server.StopAsync();
        await Bash.RunAsync($"""
            sed -i '1i host all guest 127.0.0.1/32 scram-sha-256' pg_hba.conf
            install -m 600 -o "$(stat -c %U .)" {key} server.key
            install -m 644 {certificate} server.crt
            """, Path.Combine(server.SocketFolder, "data"));
        await server.ContinueAsync();

        Refused("Username=guest;Password=secret", "the password is wrong");
        Refused("Username=guest", "wants a password");
        Refused("Username=nobody", "does not let this user in");
        Refused("Database=other", "no database of this name");
        Refused("Username=guest;Password=right", "may not create or use its tables");
        Refused("Options=-c default_transaction_read_only=on", "as a standby does");
        Refused("SSL Mode=VerifyFull", "certificate is not trusted");
        Refused($"SSL Mode=VerifyCA;Root Certificate={certificate}.missing", "file cannot be read");
        var hosts = $"Host=127.0.0.1:{FreePort.Find()},127.0.0.1:{new NpgsqlConnectionStringBuilder(database).Port}";
        Refused($"{hosts};Database=other", "no database of this name");
        Take(hosts).Dispose();

        DatabaseClaim Take(string more) =>
            DatabaseClaim.Take(DatabaseOption.Checked($"{database};{more}", mayHoldPassword: true), "key");

        void Refused(string more, string words)
        {
            var said = Assert.Throws<UserError>(() => Take(more)).Message;
            Assert.True(said.Contains(words) && !said.Contains("secret"), $"{more}: {said}");
        }
    }

    [Theory]
    [InlineData("Host=127.0.0.1:5432,[::1]:5433", "primary", GssEncryptionMode.Disable)]
    [InlineData("Host=localhost:5432, ::1;Target Session Attributes=any", "any", GssEncryptionMode.Disable)]
    [InlineData("Host=localhost;GssEncryptionMode=Prefer", null, GssEncryptionMode.Prefer)]
    public void The_primary_is_sought_and_Kerberos_is_not_unless_told(string text, string? role, GssEncryptionMode gss)
    {
        var read = new NpgsqlConnectionStringBuilder(DatabaseOption.Checked($"{text};Database=growr", false));
        Assert.Equal((role, gss), (read.TargetSessionAttributes, read.GssEncryptionMode));
    }

    [Theory]
    [InlineData("Host=127.0.0.1;Target Session Attributes=primary", "needs two hosts")]
    [InlineData("Host=127.0.0.1:5432,db.example.org:5432", "SSL Mode=VerifyFull")]
    [InlineData("Host=/run/postgresql,db.example.org", "SSL Mode=VerifyFull")]
    public void Each_host_counts(string text, string words) => Assert.Contains(
        words, Assert.Throws<UserError>(() => DatabaseOption.Checked($"{text};Database=growr", false)).Message);

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_cluster_port_that_is_taken_is_named_and_so_is_an_expired_certificate()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        KeyStore.Open(_place.Path, mayCreate: true).Dispose();
        string[] run =
        [
            "run", "--data", Data, "--http", "127.0.0.1:0", "--database", await shared.NewDatabaseAsync(), "--member",
            "one", "--cluster", $"{other.LocalEndpoint}", "--key-file", Path.Combine(_place.Path, KeyStore.FileName),
        ];
        (await InProcess.RunAsync(run)).Fails($"Cannot listen on {other.LocalEndpoint}");

        var (certificate, key) = Certificate(new DateTimeOffset(2025, 3, 4, 12, 0, 0, TimeSpan.Zero));
        Assert.Contains("expired on 2025-03-04",
            (await InProcess.RunAsync([.. run, "--tls-certificate", certificate, "--tls-key", key])).Errors[0]);
    }

    [Theory, Slow]
    [InlineData("accounts.db")]
    [InlineData("cores/CURRENT")]
    public async Task A_file_of_another_user_is_named(string name)
    {
        new NodeFolder(Data).Dispose();
        // Root, too, then reads only what the modes allow.
        var user = Environment.IsPrivilegedProcess ? "--bounding-set=-dac_override,-dac_read_search" : "--no-new-privs";
        var said = await Bash.RunAsync($"""
            touch {Data}/{name} && chmod 0 {Data}/{name}
            ! setpriv {user} timeout 60 ./growr run --data {Data} --listen 127.0.0.1:0 --http 127.0.0.1:0 2>&1
            """, AppContext.BaseDirectory);
        Assert.Matches($"^growr: .*{name}.*chown -R .*$", said.Trim());
    }

    private (string Certificate, string Key) Certificate(DateTimeOffset end)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var made = new CertificateRequest("CN=node.example", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(end.AddDays(-9), end);
        return (_place.Write("tls.crt", made.ExportCertificatePem()),
            _place.Write("tls.key", key.ExportPkcs8PrivateKeyPem()));
    }
}
