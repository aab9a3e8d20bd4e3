using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Web.Http.Forwarding;

public sealed class MemberTlsTests : IDisposable
{
    private static readonly IPEndPoint Any = new(IPAddress.Loopback, 0);

    private readonly TestFolder _folder = new();

    [Fact]
    public async Task Members_are_known_by_certificates_of_their_authority_whatever_their_names()
    {
        var (ours, others) = (Authority("ours"), Authority("others"));
        await using var home = await ClusterListener.OpenAsync(
            Any,
            new MemberTls(Member(ours, "home"), TimeProvider.System, NullLogger.Instance),
            app => app.Run(http => http.Response.WriteAsync(http.Request.Protocol))
        );
        Assert.Equal("https", home.Address.Scheme);
        var log = new TestLog();
        await using var node = await OwnNode.StartAsync(
            new NodeSettings { DataFolder = Path.Combine(_folder.Path, "data"), Http = Any, Log = log }
        );
        Assert.Equal("HTTP/2", await AskAsync(node, home.Address, Member(ours, "first")));
        foreach (var tls in (MemberTlsFiles?[])[Member(others, "stranger"), null])
            Assert.Contains("TIMEOUT", await AskAsync(node, home.Address, tls), StringComparison.Ordinal);
        Assert.Contains($"growr: the member at {home.Address} cannot be asked: ", log.ToString(), StringComparison.Ordinal);
        using var client = new HttpClient(
            new SocketsHttpHandler { SslOptions = { RemoteCertificateValidationCallback = (_, _, _, _) => true } }
        );
        using var request = new HttpRequestMessage(HttpMethod.Get, home.Address) { Version = HttpVersion.Version20 };
        await Assert.ThrowsAsync<HttpRequestException>(() => client.SendAsync(request));
    }

    [Fact]
    public async Task Without_certificates_only_members_on_the_same_machine_are_let_in()
    {
        var refused = await Assert.ThrowsAsync<UserError>(() =>
            ClusterListener.OpenAsync(new IPEndPoint(IPAddress.Any, 7443), null, _ => { })
        );
        Assert.Contains("or use 127.0.0.1:7443", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_without_an_authority_is_told()
    {
        var files = Member(Authority("ours"), "one") with { Authority = Path.Combine(_folder.Path, "one.key") };
        var refused = Assert.Throws<UserError>(() => new MemberTls(files, TimeProvider.System, NullLogger.Instance));
        Assert.Contains("members-ca.pem", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<string> AskAsync(GrowrNode node, Uri home, MemberTlsFiles? tls)
    {
        var member = new MemberHttp(new SetHomes { Home = home }, Any) { Tls = tls, Patience = TimeSpan.Zero };
        await using var api = await ApiServer.StartAsync(node, Any, member);
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", RequestTenantTests.Token);
        using var answer = await client.PostAsync(api.Endpoint, new StringContent("{}"));
        return await answer.Content.ReadAsStringAsync();
    }

    private X509Certificate2 Authority(string name)
    {
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TimeProvider.System.GetUtcNow();
        var made = request.CreateSelfSigned(now.AddHours(-1), now.AddDays(1));
        File.WriteAllText(Path.Combine(_folder.Path, $"{name}.pem"), made.ExportCertificatePem());
        return made;
    }

    private MemberTlsFiles Member(X509Certificate2 authority, string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var (from, until) = (authority.NotBefore, authority.NotAfter);
        using var made = request.Create(authority, from, until, RandomNumberGenerator.GetBytes(16));
        var file = Path.Combine(_folder.Path, name);
        File.WriteAllText($"{file}.pem", made.ExportCertificatePem());
        File.WriteAllText($"{file}.key", key.ExportPkcs8PrivateKeyPem());
        var signer = authority.GetNameInfo(X509NameType.SimpleName, false);
        return new(new TlsFiles($"{file}.pem", $"{file}.key"), Path.Combine(_folder.Path, $"{signer}.pem"));
    }
}
