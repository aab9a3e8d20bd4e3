using System.Net;
using System.Net.Sockets;
using System.Text;
using Growr.Actors.Common;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Http;

/// <summary>Phones that stop in the middle of a scan, beside colleagues on good lines.</summary>
[Slow]
public sealed class SlowLineTests : IAsyncDisposable
{
    private readonly List<TcpClient> _lines = [];
    private readonly string _secret = $"Identity card {Ids.NewRandom()} ";
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private ActorId _member;

    private string Files => $"/files/{_member}?kind=IDENTITY_DOCUMENT";

    private string Page => $"/office/people/{_member}/file?reason=Visit";

    public async ValueTask DisposeAsync()
    {
        _lines.ForEach(line => line.Dispose());
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task Slow_uploads_hold_no_turn_of_their_organization()
    {
        var admin = await StartAsync();
        await _lender.DoAsync(
            new SetOrganizationQuota(_lender.Tenant, new() { ConcurrentRequests = 1 }), _lender.Operator);
        foreach (var path in Enumerable.Repeat(Files, 5).Append(Page).Append(Page))
            await BeginUploadAsync(admin, path);

        using var small = await UploadAsync(admin, Files, FileSteps.Pdf("Payslip"));

        Assert.Equal(HttpStatusCode.OK, small.StatusCode);
        Assert.Equal(200, (await (await PageClient.OfAsync(_node.Api, _lender.Agent.Id)).GetAsync("office")).Status);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_scan_that_is_on_its_way_is_on_the_disk_only_encrypted_and_without_a_name(bool isOfPage)
    {
        var admin = await StartAsync();
        var before = TemporaryFiles().Keys;
        await BeginUploadAsync(admin, isOfPage ? Page : Files);

        var files = await Wait.ForAsync(
            () => Task.FromResult(TemporaryFiles().ExceptBy(before, file => file.Key).ToList()),
            found => found.Exists(file => file.Value.Length > SentBytes / 2));

        Assert.All(files, file => Assert.EndsWith("(deleted)", file.Key, StringComparison.Ordinal));
        Assert.All(files, file => Assert.Equal(-1, file.Value.AsSpan().IndexOf(Encoding.ASCII.GetBytes(_secret))));
    }

    [Fact]
    public async Task A_sender_who_began_fast_and_has_stalled_is_dropped()
    {
        var admin = await StartAsync(HttpSettings.Plain with { StalledAfter = TimeSpan.FromSeconds(1) });

        var line = await BeginUploadAsync(admin, Files);

        Assert.Equal("HTTP/1.1 408 Request Timeout", await NextLineAsync(line));
        Assert.Contains("has stopped arriving", await LineWithAsync(line, "\"retryable\":true"));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_large_PDF_is_refused_after_its_first_bytes(bool isOfPage)
    {
        var admin = await StartAsync();

        var line = await BeginUploadAsync(admin, isOfPage ? Page : Files, announcedBytes: 20_000_000);

        Assert.Contains("and a PDF 5 MB", await LineWithAsync(line, "This file is too large"));
    }

    [Fact]
    public async Task One_who_sends_too_much_at_once_is_refused_at_once_and_alone()
    {
        var admin = await StartAsync();
        for (var statements = 0; statements < 4; statements++)
            await BeginUploadAsync(admin, "/statements", announcedBytes: 200 * 1024 * 1024);

        using var refused = await UploadAsync(admin, Files, FileSteps.Pdf("Payslip"));
        using var taken = await UploadAsync(await SignInAsync(_lender.Agent.Id), Files, FileSteps.Pdf("Payslip"));

        Assert.Contains("You can send 800 MB at once", await refused.Content.ReadAsStringAsync(Stop));
        Assert.Equal(HttpStatusCode.OK, taken.StatusCode);
    }

    [Fact]
    public async Task Downloads_that_nobody_reads_hold_up_no_other()
    {
        var admin = await StartAsync();
        var scan = FileSteps.Pdf(_secret, bytes: 5_000_000);
        var path = $"/files/{_member}/{(await _lender.AttachAsync(_member, scan)).Id}?reason=VISIT";
        for (var phones = 0; phones < 8; phones++)
            Assert.Equal("HTTP/1.1 200 OK", await NextLineAsync(await AskAsync(admin, $"GET {path}")));

        using var served = await admin.SendAsync(null, method: HttpMethod.Get, to: new(admin.Endpoint, path));

        Assert.Equal(scan, await served.Content.ReadAsByteArrayAsync(Stop));
    }

    private async Task<ApiClient> StartAsync(HttpSettings? http = null)
    {
        _node = await PortalNode.StartAsync(usual => usual.With(http ?? HttpSettings.Plain));
        _lender = await RetentionTests.FoundAsync(_node.Api.Gate, years: 0);
        _member = (await _lender.BorrowerAsync()).Id;
        return await SignInAsync((await _lender.AdminAsync(_lender.Admin)).User);
    }

    private async Task<ApiClient> SignInAsync(ActorId person) =>
        new(_node.Api.Endpoint, (await PageClient.OfAsync(_node.Api, person)).Cookies[Cookie]);

    private static Task<HttpResponseMessage> UploadAsync(ApiClient sender, string path, byte[] file) =>
        sender.SendAsync(new ByteArrayContent(file), to: new(sender.Endpoint, path));

    /// <summary>Returns when the node has asked for the body, and its beginning is sent.</summary>
    private async Task<StreamReader> BeginUploadAsync(ApiClient sender, string path, int announcedBytes = 5_000_000)
    {
        var line = await AskAsync(sender, $"POST {path}",
            "Content-Type: multipart/form-data; boundary=end", $"Content-Length: {announcedBytes}",
            "Expect: 100-continue");
        Assert.Equal(("HTTP/1.1 100 Continue", ""), (await NextLineAsync(line), await NextLineAsync(line)));
        var head = "--end\r\nContent-Disposition: form-data; name=\"file\"; filename=\"card.pdf\"\r\n\r\n";
        var scan = string.Concat(Enumerable.Repeat(_secret, SentBytes / _secret.Length));
        await line.BaseStream.WriteAsync(Encoding.ASCII.GetBytes($"{head}%PDF-1.4 {scan}"), Stop);
        return line;
    }

    private async Task<StreamReader> AskAsync(ApiClient sender, string request, params string[] headers)
    {
        var line = new TcpClient { ReceiveBufferSize = 4096 };
        _lines.Add(line);
        await line.ConnectAsync(IPAddress.Loopback, sender.Endpoint.Port, Stop);
        var proof = request.Contains("/office/", StringComparison.Ordinal)
            ? $"Cookie: {Cookie}={sender.Token}"
            : $"Authorization: Bearer {sender.Token}";
        string[] head = [$"{request} HTTP/1.1", $"Host: {sender.Endpoint.Authority}", proof, .. headers, "", ""];
        await line.GetStream().WriteAsync(Encoding.ASCII.GetBytes(string.Join("\r\n", head)), Stop);
        return new StreamReader(line.GetStream());
    }

    private static Task<string?> NextLineAsync(StreamReader line) =>
        line.ReadLineAsync(Stop).AsTask().WaitAsync(Wait.Patience, Stop);

    /// <summary>Null if the answer ends without such a line.</summary>
    private static async Task<string?> LineWithAsync(StreamReader answer, string words)
    {
        while (await NextLineAsync(answer) is { } line)
            if (line.Contains(words, StringComparison.Ordinal))
                return line;
        return null;
    }

    /// <summary>What the framework or the node has buffered in this process, by the name that the system shows.
    /// </summary>
    private static Dictionary<string, byte[]> TemporaryFiles()
    {
        var files = new Dictionary<string, byte[]>();
        foreach (var open in new DirectoryInfo("/proc/self/fd").EnumerateFiles())
            try
            {
                if (open.LinkTarget is { } name && (name.Contains("ASPNETCORE_") || name.Contains("growr-scratch-")))
                    files[name] = File.ReadAllBytes(open.FullName);
            }
            catch (IOException)
            {
                // Another test has closed it meanwhile.
            }
        return files;
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private const string Cookie = "__Host-growr";
    private const int SentBytes = 400_000;
}
