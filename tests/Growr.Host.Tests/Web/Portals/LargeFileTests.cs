using System.Net.Sockets;
using System.Text;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>A file past its limit is refused before it is sent, with its real limit, and on its own page.</summary>
[Slow]
public sealed class LargeFileTests : IAsyncLifetime
{
    private const string Wallet = "my/record/wallet";

    private PortalNode _node = null!;
    private Scene _scene = null!;
    private Member _member = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _scene = await new Scene(new(), _node, await RetentionTests.FoundAsync(_node.Api.Gate, years: 7)).OpenAsync();
        _member = await _scene.Lender.BorrowerAsync();
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Each_page_of_the_office_names_its_limit_beside_its_form()
    {
        (string Page, string Limit)[] uploads =
        [
            ("office/settings/pictures", "A file can have 30 MB."),
            ("office/people/import", "A file can have 20 MB."),
            ("office/money/statement", "A file can have 20 MB."),
            ("office/credentials/community-membership", "A file can have 20 MB."),
            ($"office/people/{_member.Id}/file?reason=Visit", "A picture can have 30 MB, and a PDF 5 MB."),
        ];
        var admin = await _scene.BrowserAsync();
        foreach (var (page, limit) in uploads)
        {
            var shown = await AnnounceAsync(admin, page);
            shown.Says(limit);
            Assert.Contains("type=\"file\"", shown.Html);
        }
    }

    [Fact]
    public async Task A_borrower_can_send_a_record_of_the_largest_size_and_is_told_that_size()
    {
        var borrower = await _scene.BrowserAsync(_member.Caller);
        const string Limit = "A file can have 512 kB.";

        (await AnnounceAsync(borrower, Wallet)).Says(Limit);
        (await SendAsync((512 * 1024) + 1)).Says(Limit);
        Assert.DoesNotContain("too large", (await SendAsync(512 * 1024)).Text);

        Task<PageClient.Shown> SendAsync(int bytes) =>
            borrower.UploadAsync(Wallet, "import", new string('a', bytes), "passphrase=four random words here");
    }

    [Fact]
    public void Every_page_with_a_file_has_a_limit_and_a_signed_payout_that_of_its_command()
    {
        var pages = Directory.GetFiles($"{Sources.Root}/src/Growr.Web", "*.razor", SearchOption.AllDirectories)
            .Select(File.ReadAllText).Where(page => page.Contains("Type=\"file\"", StringComparison.Ordinal));
        Assert.All(pages, page => Assert.Contains("[TakesFile", page));
        var payout = PortalRoute.In(_node.Node.Features).First(route => route.Page.Name == "WalletPayoutPage").Page;
        var limit = (TakesFileAttribute)Attribute.GetCustomAttribute(payout, typeof(TakesFileAttribute))!;
        Assert.Equal(SubmitSigned.CharactersMax, Convert.ToBase64String(new byte[limit.BytesMax]).Length);
    }

    /// <summary>Announces 40 MB, and sends none of it.</summary>
    private async Task<PageClient.Shown> AnnounceAsync(PageClient browser, string page)
    {
        using var line = new TcpClient(_node.Pages.Host, _node.Pages.Port);
        var cookies = string.Join("; ", browser.Cookies.Select(one => $"{one.Key}={one.Value}"));
        await line.GetStream().WriteAsync(Encoding.ASCII.GetBytes(
            $"POST /{page} HTTP/1.0\r\nHost: {_node.Pages.Authority}\r\nCookie: {cookies}\r\n"
            + $"Content-Type: multipart/form-data; boundary=b\r\nContent-Length: {40 << 20}\r\n\r\n"));
        using var answer = new StreamReader(line.GetStream());
        var text = await answer.ReadToEndAsync().WaitAsync(Wait.Patience);
        return new(int.Parse(text.Split(' ')[1], null), null, text);
    }
}
