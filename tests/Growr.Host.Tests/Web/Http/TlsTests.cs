using System.Net;
using System.Net.Http.Json;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Http;

public sealed class TlsTests : IDisposable
{
    private static readonly IPEndPoint At = new(IPAddress.Loopback, 0);

    private readonly TestFolder _folder = new();
    private readonly X509Certificate2 _certificate = NewCertificate();

    [Theory]
    [InlineData("1.1")]
    [InlineData("2.0")]
    public async Task With_a_certificate_the_api_answers_over_tls_alone(string version)
    {
        await using var node = await StartAsync(0);
        await using var api = await ApiServer.StartAsync(node, At);
        Assert.Equal("https", api.Endpoint.Scheme);
        using var client = Client(SslProtocols.None);
        using var request = new HttpRequestMessage(HttpMethod.Post, api.Endpoint) { Content = JsonContent.Create(new { query = "{ __typename }" }), Version = new Version(version), VersionPolicy = HttpVersionPolicy.RequestVersionExact };
        using var answer = await client.SendAsync(request, TestContext.Current.CancellationToken);
        Assert.Equal("""{"data":{"__typename":"Query"}}""", await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        Assert.Equal("max-age=31536000", answer.Headers.GetValues("Strict-Transport-Security").Single());
        using var plain = new HttpClient();
        await Assert.ThrowsAsync<HttpRequestException>(() => plain.GetAsync(new UriBuilder(api.Endpoint) { Scheme = "http" }.Uri, TestContext.Current.CancellationToken));
        using var strict = new HttpClient();
        await Assert.ThrowsAsync<HttpRequestException>(() => strict.GetAsync(api.Endpoint, TestContext.Current.CancellationToken));       // nobody vouches for the certificate
    }

    [Fact]
    public async Task More_requests_from_an_address_than_it_may_send_are_put_off()
    {
        await using var node = await StartAsync(1);
        await using var api = await ApiServer.StartAsync(node, At);
        using var client = Client(SslProtocols.None);
        var answers = await Task.WhenAll(Enumerable.Range(0, 40).Select(_ => client.GetAsync(new Uri(api.Endpoint, "/health"), TestContext.Current.CancellationToken)));
        Assert.InRange(answers.Count(answer => answer.IsSuccessStatusCode), 4, 39);
        var late = answers.First(answer => answer.StatusCode == HttpStatusCode.TooManyRequests);
        Assert.Equal(("application/problem+json", "1"), (late.Content.Headers.ContentType?.MediaType, late.Headers.GetValues("Retry-After").Single()));
        foreach (var answer in answers) answer.Dispose();
    }

    [Fact]
    public void A_renewed_certificate_counts_without_a_restart_once_its_files_fit_together()
    {
        var (clock, log, files) = (new SetClock(), new TestLog(), new TlsFiles(Path.Combine(_folder.Path, "certificate.pem"), Path.Combine(_folder.Path, "key.pem")));
        Assert.Throws<UserError>(() => new RenewedCertificate(files, clock, log));
        Write(_certificate, isWhole: true);
        var certificate = new RenewedCertificate(files, clock, log);
        using var next = NewCertificate();
        Write(next, isWhole: false);
        clock.Now += TimeSpan.FromMinutes(1);
        Assert.Equal(_certificate.Thumbprint, certificate.Current.TargetCertificate.Thumbprint);
        Assert.Contains("The previous certificate stays in use.", log.ToString(), StringComparison.Ordinal);
        Write(next, isWhole: true);
        Assert.Equal(_certificate.Thumbprint, certificate.Current.TargetCertificate.Thumbprint);
        clock.Now += TimeSpan.FromMinutes(1);
        Assert.Equal(next.Thumbprint, certificate.Current.TargetCertificate.Thumbprint);

        void Write(X509Certificate2 one, bool isWhole)
        {
            File.WriteAllText(files.Certificate, one.ExportCertificatePem());
            if (isWhole) File.WriteAllText(files.Key, one.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem());
        }
    }

    [Theory]
    [InlineData("2001:db8:1:2:3::4", "2001:db8:1:2::")]
    [InlineData("::ffff:192.0.2.7", "192.0.2.7")]
    [InlineData("192.0.2.7", "192.0.2.7")]
    public void An_address_counts_as_the_network_of_whoever_has_it(string address, string network) =>
        Assert.Equal(IPAddress.Parse(network), AddressLimit.NetworkOf(IPAddress.Parse(address)));

    [Theory]
    [InlineData("--tls-certificate", "x.pem")]
    [InlineData("--tls-key", "x.pem")]
    [InlineData("--tls-certificate", "x.pem", "--tls-key", "x.pem")]
    public async Task What_is_no_certificate_and_its_key_is_told(params string[] arguments)
    {
        var told = await InProcess.RunAsync(["run", "--data", Path.Combine(_folder.Path, "none"), "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", .. arguments]);
        Assert.Contains(arguments.Length == 2 ? "need each other" : "not a certificate and its private key", told.Error(arguments.Length == 2 ? UserError.Usage : 1), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _certificate.Dispose();
        _folder.Dispose();
    }

    private async Task<GrowrNode> StartAsync(int rate)
    {
        var (certificate, key) = (Path.Combine(_folder.Path, "certificate.pem"), Path.Combine(_folder.Path, "key.pem"));
        await File.WriteAllTextAsync(certificate, _certificate.ExportCertificatePem());
        await File.WriteAllTextAsync(key, _certificate.GetECDsaPrivateKey()!.ExportPkcs8PrivateKeyPem());
        return await OwnNode.StartAsync(new NodeSettings { DataFolder = Path.Combine(_folder.Path, "data"), Http = At }.With(new HttpSettings(new TlsFiles(certificate, key), rate)));
    }

    private HttpClient Client(SslProtocols protocols) => new(new SocketsHttpHandler
    {
        SslOptions = { EnabledSslProtocols = protocols, RemoteCertificateValidationCallback = (_, shown, _, _) => shown?.GetCertHashString() == _certificate.GetCertHashString() },
    });

    private static X509Certificate2 NewCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=node.example", key, HashAlgorithmName.SHA256);
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
    }
}
