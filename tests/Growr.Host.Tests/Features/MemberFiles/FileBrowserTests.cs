using Growr.Host.Tests.Features.Core.Pictures;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Features.MemberFiles;

[Collection(typeof(InBrowser))]
public sealed class FileBrowserTests(Chromium chromium)
{
    [Fact]
    public async Task A_phone_without_scripts_fills_a_file_in_Swahili_and_shows_the_cleaned_photo_upright()
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await RetentionTests.FoundAsync(node.Api.Gate, years: 7);
        var member = await lender.BorrowerAsync();
        var inspector = new Inspector("Halima Njeri Juma Omondi Demo Cooperative Ahero JPEG PNG PDF");
        await using var agent = await SignInAsync(node, inspector: null, lender.Agent.Phone);
        await agent.GoAsync($"office/people/{member.Id}");
        await agent.FollowAsync("Member's file");
        await agent.LeaveByAsync(agent.Page.Locator("main button.main"), "opened");
        await agent.SendAsync("details", "idNumber=28417735", "birthDate=1984-07-19", "address=Kanyagwal");
        await agent.Page.SetInputFilesAsync("[name=file]",
            new FilePayload { Name = "IMG_1.jpg", MimeType = "image/jpeg", Buffer = Photos.JpegWithPosition });
        await agent.SendAsync("attach");
        await agent.SeesAsync("It is in the file.");

        await using var borrower = await SignInAsync(node, inspector, member.Phone);
        await borrower.GoAsync("my/record");
        await borrower.FollowAsync("Your file");
        var download = await borrower.Page.RunAndWaitForDownloadAsync(
            () => borrower.Page.ClickAsync("a[href*=attachment]"));
        var photo = await File.ReadAllBytesAsync(await download.PathAsync());
        Assert.Equal(-1, photo.AsSpan().IndexOf(Photos.Place));
        await using var viewer = await chromium.Browser.NewContextAsync();
        var shown = await viewer.NewPageAsync();
        await shown.SetContentAsync($"<img src='data:image/jpeg;base64,{Convert.ToBase64String(photo)}'>");
        Assert.Equal("16x32", await shown.Locator("img").EvaluateAsync<string>("one => one.width + 'x' + one.height"));

        var scene = await new Scene(new(), node, lender).OpenAsync();
        await using var admin = await Visitor.AsAsync(chromium, await scene.BrowserAsync(), inspector);
        await admin.GoAsync("office/settings/data");
        await admin.GoAsync($"office/people/{member.Id}/file?reason=Visit");
        await lender.RepaidLoanAsync(member);
        await lender.EraseAsync(member.Id);
        await admin.GoAsync("office/retained");
        await admin.SendAsync("find", "number=28417735");
        await admin.SeesAsync("Kanyagwal");
        inspector.Report("members' files");
    }

    [Fact]
    public async Task A_motion_photo_is_taken_and_a_far_larger_file_is_refused_in_words()
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await RetentionTests.FoundAsync(node.Api.Gate, years: 7);
        var member = await lender.BorrowerAsync();
        await using var agent = await SignInAsync(node, inspector: null, lender.Agent.Phone);
        await agent.GoAsync($"office/people/{member.Id}/file?reason=Visit");
        using var folder = new TestFolder();
        var photo = Path.Combine(folder.Path, "IMG_1.jpg");
        await File.WriteAllBytesAsync(photo, Camera.MotionPhoto());

        await agent.Page.SetInputFilesAsync("[name=file]", photo);
        await agent.SendAsync("attach");
        await agent.SeesAsync("It is in the file.");

        await using (var film = File.OpenWrite(photo))
            film.SetLength(200_000_000);
        await agent.Page.SetInputFilesAsync("[name=file]", photo);
        await agent.SendAsync("attach");
        await agent.SeesAsync("PDF haiwezi kuzidi MB 5.");
    }

    [Fact]
    public async Task A_phone_shrinks_a_large_photo_before_it_sends_it()
    {
        await using var node = await PortalNode.StartAsync();
        var lender = await RetentionTests.FoundAsync(node.Api.Gate, years: 7);
        var member = await lender.BorrowerAsync();
        var inspector = new Inspector("Halima Njeri Juma Omondi Demo Cooperative Ahero JPEG PNG PDF");
        await using var agent = await SignInAsync(node, inspector, lender.Agent.Phone);
        await agent.GoAsync($"office/people/{member.Id}/file?reason=Visit");
        using var folder = new TestFolder();
        var photo = Path.Combine(folder.Path, "IMG_1.jpg");
        await File.WriteAllBytesAsync(photo, Camera.MotionPhoto());

        await agent.Page.SetInputFilesAsync("[name=file]", photo);
        await Wait.UntilAsync(async () =>
            await agent.Page.Locator("[name=file]").EvaluateAsync<int>("input => input.files[0].size") < 5_000_000);
        await agent.SendAsync("attach");

        var stored = await lender.ContentAsync(member.Id, (await lender.FileAsync(member.Id)).Attachments.Single());
        Assert.Equal(new(3072, 2304), SkiaSharp.SKBitmap.DecodeBounds(stored).Size);
    }

    // The inspector needs scripts.
    private async Task<Visitor> SignInAsync(PortalNode node, Inspector? inspector, string phone)
    {
        var visitor = await Visitor.ComeAsync(chromium, node, "sw", inspector, hasScripts: inspector is not null);
        await visitor.SendAsync("phone", $"phone={phone}", $"pin={Lender.Pin}");
        return visitor;
    }
}
