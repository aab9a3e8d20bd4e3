using System.Net;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Newcomers;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Core.Pictures;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;
using static Growr.Features.Newcomers.LenderPictureKind;

namespace Growr.Host.Tests.Features.Newcomers;

public sealed class LenderPictureTests(PostgresServer server)
{
    private const string Settings = "office/settings/pictures";

    [Fact]
    public async Task A_photo_is_published_without_its_place_until_the_operator_removes_it()
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await Lender.FoundAsync(node.Api.Gate, hasProject: false);
        var scene = await new Scene(new(), node, lender).OpenAsync();
        var guest = new PageClient(node.Pages);
        var page = $"lenders/{lender.Tenant}";
        Assert.Equal(404, (await guest.GetAsync(page)).Status);
        var project = await lender.ProjectAsync("Hens", isPublic: true);
        await node.Node.IdleAsync();

        await UploadAsync(await scene.BrowserAsync(), Photo, Photos.JpegWithPosition);
        await UploadAsync(await scene.BrowserAsync(), Logo, Photos.PngWithPosition);

        var pictures = await lender.AskAsync(new ListLenderPictures([lender.Tenant]), Caller.Public);
        var shown = await guest.GetAsync(page);
        Assert.All(pictures, picture => Assert.Contains($"src=\"{picture.Path}\"", shown.Html));
        Assert.All(["Hens", "Not published.", "No due date has passed yet."], shown.Says);
        Assert.DoesNotMatch(@"\b0 %", shown.Text);
        Assert.Contains(pictures[0].Path, (await guest.GetAsync($"impact/projects/{project}")).Html);
        using var http = new HttpClient { BaseAddress = node.Pages };
        using var served = await http.GetAsync(pictures[1].Path);
        Assert.Equal("image/jpeg", served.Content.Headers.ContentType!.MediaType);
        Assert.Equal(-1, (await served.Content.ReadAsByteArrayAsync()).AsSpan().IndexOf(Photos.Place));

        await (await scene.BrowserAsync(await scene.OperatorAsync()))
            .DoAsync($"node/organizations/{lender.Tenant}/pictures", "remove:Photo");
        Assert.DoesNotContain(pictures[1].Path, (await guest.GetAsync(page)).Html);
        Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync(pictures[1].Path)).StatusCode);
        await lender.DoAsync(new SuspendOrganization(lender.Tenant, "Unpaid"), lender.Operator);
        Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync(pictures[0].Path)).StatusCode);
        Assert.Equal(404, (await guest.GetAsync(page)).Status);
    }

    [Theory, Slow]
    [InlineData(nameof(Logo), 100_000)]
    [InlineData(nameof(Photo), 1_000_000)]
    public async Task A_phones_photo_is_scaled_down_for_slow_networks(string kind, int bytesMax)
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await Lender.FoundAsync(node.Api.Gate, hasProject: false);
        var scene = await new Scene(new(), node, lender).OpenAsync();

        await UploadAsync(await scene.BrowserAsync(), Enum.Parse<LenderPictureKind>(kind), Camera.MotionPhoto());

        var picture = Assert.Single(await lender.AskAsync(new ListLenderPictures([lender.Tenant])));
        using var http = new HttpClient { BaseAddress = node.Pages };
        Assert.InRange((await http.GetByteArrayAsync(picture.Path)).Length, bytesMax / 10, bytesMax);
    }

    [Fact]
    public async Task Only_its_own_admins_change_a_picture_and_only_to_a_whole_one()
    {
        await using var host = new TestHost();
        var gate = await host.StartAsync();
        var lender = await Lender.FoundAsync(gate, hasProject: false);
        var other = await Lender.FoundAsync(gate, number: 1, hasProject: false);
        var first = await SetAsync(lender, Logo, Photos.PlainPng);

        Assert.Contains("not a whole JPEG", await RefusalAsync(SetAsync(lender, Logo, [.. "<svg/>"u8])));
        Assert.Contains("damaged", await RefusalAsync(SetAsync(lender, Logo, Photos.PlainPng[..^30])));
        await RefusalAsync(SetAsync(lender, Logo, Photos.PlainJpeg, lender.Agent.Caller));
        await RefusalAsync(lender.DoAsync(new RemoveLenderPicture(lender.Tenant, Logo), lender.Agent.Caller));
        await RefusalAsync(other.DoAsync(new RemoveLenderPicture(lender.Tenant, Logo)));
        Assert.Equal([first], await lender.AskAsync(new ListLenderPictures([lender.Tenant, other.Tenant])));

        var second = await SetAsync(lender, Logo, Photos.PlainJpeg);
        Assert.Equal([second], await lender.AskAsync(new ListLenderPictures([lender.Tenant])));
        Assert.NotEqual(first, second);
    }

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_lender_is_shown_with_its_own_pictures_and_contact(bool isServer)
    {
        await using var host = new TestHost(isServer ? await server.NewDatabaseAsync() : null);
        var gate = await host.StartAsync();
        var lender = await Lender.FoundAsync(gate);
        var other = await Lender.FoundAsync(gate, number: 1);
        var photo = await SetAsync(lender, Photo, Photos.PlainJpeg);
        var logo = await SetAsync(lender, Logo, Photos.PlainPng);
        await lender.DoAsync(new SetPublicContact("invest@hill.example"));

        Assert.Equal([logo, photo], await other.AskAsync(new ListLenderPictures([other.Tenant, lender.Tenant])));
        Assert.Empty(await other.AskAsync(new ListLenderPictures([other.Tenant])));
        Assert.Empty(await other.AskAsync(new ListLenderPictures([])));
        Assert.Equal("invest@hill.example", await lender.AskAsync(new GetPublicContact(lender.Project)));
        Assert.Null(await other.AskAsync(new GetPublicContact(other.Project)));
    }

    [Fact]
    public async Task A_picture_is_removed_and_published_again()
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await Lender.FoundAsync(node.Api.Gate, hasProject: false);
        await SetAsync(lender, Logo, Photos.PlainPng);
        Assert.True(await lender.DoAsync(new RemoveLenderPicture(lender.Tenant, Logo)));
        Assert.False(await lender.DoAsync(new RemoveLenderPicture(lender.Tenant, Logo)));
        await SetAsync(lender, Logo, Photos.PlainJpeg);
    }

    [Fact]
    public async Task A_picture_changes_no_book_and_is_in_backups_and_moves_with_its_lender()
    {
        await using var host = new TestHost();
        await using var next = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync());
        await host.Node.IdleAsync();
        var books = host.PublicHashes(lender.Tenant);
        var photo = await SetAsync(lender, Photo, Photos.PlainJpeg);
        // Release 1.5.0 stored a photo with the encoding of its camera.
        await lender.Gate.Get<AccountsStore>().DoAsync(db => db.Set<LenderPictureRow>()
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Content, Photos.PlainJpeg)));
        await host.Node.IdleAsync();
        Assert.Equal(books, host.PublicHashes(lender.Tenant));
        Assert.Single(DifferentialTests.RestoredRows(TestBackup.Write(host.Place, null)!),
            row => row.StartsWith(LenderPictureRow.Table, StringComparison.Ordinal));

        TestMove.Copy(host.Place, lender.Tenant, host.Clock).ArriveAt(next.Place);
        var pictures = (await next.StartAsync()).Get<LenderPictures>();

        Assert.Equal(Photos.PlainJpeg, (await pictures.ReadAsync(lender.Tenant, photo.Path.Split('/')[^1]))!.Bytes);
    }

    /// <summary>Leads to each form of pictures.</summary>
    internal static async Task PlayAsync(Scene scene)
    {
        await scene.SeeAsync(Settings);
        await UploadAsync(await scene.BrowserAsync(), Logo, Photos.PlainPng);
        await scene.SendAsync(scene.Admin, Settings, "remove");
    }

    private static async Task UploadAsync(PageClient admin, LenderPictureKind kind, byte[] file)
    {
        var parts = new MultipartFormDataContent { { new ByteArrayContent(file), "file", "file" } };
        foreach (var (field, value) in await admin.FillAsync(Settings, $"publish:{kind}"))
            parts.Add(new StringContent(value), field);
        var sent = await admin.SendAsync(Settings, parts);
        Assert.True(sent.Status == 303, sent.Text);
    }

    private static Task<LenderPicture> SetAsync(
        Lender lender, LenderPictureKind kind, byte[] file, Caller? by = null) => lender.Gate.HandleFileAsync(
        by ?? lender.Admin, LenderPictures.Setting,
        call => call.Get<LenderPictures>().SetAsync(call, kind, Camera.Sent(file)));

    private static async Task<string> RefusalAsync(Task step) =>
        (await Assert.ThrowsAsync<RefusedError>(() => step)).Message;
}
