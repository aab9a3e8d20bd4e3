using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Growr.Features.Accounts.Delivery;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Tests.Features.Accounts.Delivery;

public sealed class RevocationTests
{
    /// <summary>Whether a mail server's certificate counts, while its issuer's list of revoked ones is there or not.</summary>
    [Theory]
    [InlineData("when-reachable", false, false, true)]
    [InlineData("when-reachable", true, false, true)]
    [InlineData("when-reachable", true, true, false)]
    [InlineData("required", false, false, false)]
    [InlineData("required", true, false, true)]
    [InlineData("required", true, true, false)]
    [InlineData("off", false, false, true)]
    public async Task A_certificate_is_refused_that_was_revoked_and_others_as_the_operator_wants(
        string told,
        bool isListThere,
        bool isRevoked,
        bool expected
    )
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        var root = new CertificateRequest("CN=Root of a test", key, HashAlgorithmName.SHA256);
        root.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        root.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, true)
        );
        root.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(root.PublicKey, false));
        using var issuer = root.CreateSelfSigned(now.AddDays(-1), now.AddDays(10));
        byte[] serial = [1, .. RandomNumberGenerator.GetBytes(8)],
            list = [];
        await using var place = await ListsAsync(http => isListThere ? list : null);
        using var server = Server(issuer, serial, $"{place.Urls.First()}/{Convert.ToHexString(serial)}.crl", now);
        var revoked = new CertificateRevocationListBuilder();
        if (isRevoked)
            revoked.AddEntry(server, now.AddHours(-1));
        list = revoked.Build(issuer, 1, now.AddDays(5), HashAlgorithmName.SHA256, null, now.AddHours(-1));

        using var chain = new X509Chain { ChainPolicy = CheckedSmtpClient.PolicyOf(DeliveryOptions.Revocation(told)) };
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(issuer);
        try
        {
            Assert.Equal(expected, chain.Build(server));
        }
        finally
        {
            Forget(list);
        }
    }

    [Fact]
    public async Task A_check_that_is_not_known_is_refused_with_those_that_are()
    {
        using var folder = new TestFolder();
        var refused = await InProcess.RunAsync(
            "run",
            "--data",
            Path.Combine(folder.Path, "data"),
            "--http",
            "127.0.0.1:0",
            "--smtp",
            "smtp://127.0.0.1:2525",
            "--smtp-from",
            "node@growr.example",
            "--smtp-revocation",
            "never"
        );
        Assert.Contains("when-reachable, required or off", refused.Error(UserError.Usage), StringComparison.Ordinal);
    }

    /// <summary>.NET keeps lists that it has read in the home folder.</summary>
    private static void Forget(byte[] list)
    {
        var kept = new DirectoryInfo(
            Path.Combine(
                Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
                ".dotnet",
                "corefx",
                "cryptography",
                "crls"
            )
        );
        foreach (var copy in kept.Exists ? kept.GetFiles("*.crl") : [])
            if (
                File.ReadAllText(copy.FullName)
                    .ReplaceLineEndings("")
                    .Contains(Convert.ToBase64String(list), StringComparison.Ordinal)
            )
                copy.Delete();
    }

    private static X509Certificate2 Server(X509Certificate2 issuer, byte[] serial, string list, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=mail.growr.example", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(CertificateRevocationListBuilder.BuildCrlDistributionPointExtension([list]));
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(issuer, true, false)
        );
        return request.Create(issuer, now.AddHours(-2), now.AddDays(5), serial);
    }

    private static async Task<WebApplication> ListsAsync(Func<HttpContext, byte[]?> list)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var place = builder.Build();
        place.Urls.Add($"http://{IPAddress.Loopback}:0");
        place.Run(async http =>
        {
            if (list(http) is { } found)
                await http.Response.Body.WriteAsync(found);
            else
                http.Response.StatusCode = StatusCodes.Status404NotFound;
        });
        await place.StartAsync();
        return place;
    }
}
