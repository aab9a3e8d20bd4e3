using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;

namespace Growr.Host.Tests.Backup;

public sealed class RetiredKeyTests
{
    [Fact, Slow]
    public async Task Without_its_old_key_an_organization_loses_only_personal_data_and_its_neighbour_nothing()
    {
        using var folder = new TestFolder();
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate);
        var neighbour = await Lender.FoundAsync(portal.Api.Gate, number: 1);
        var admin = (await new Scene(new(), portal, lender).OpenAsync()).Admin;
        var borrower = await lender.BorrowerAsync();
        var other = await neighbour.BorrowerAsync("Neema");
        var loan = await lender.LendAsync(borrower);
        var old = TestBackup.Of(portal.Node.Settings.DataFolder);
        await lender.DoAsync(new RotateDataKey());

        var said = (old with { Keys = TestBackup.Of(portal.Node.Settings.DataFolder).Keys }).Restore(folder.Path);

        Assert.StartsWith($"The data key of {portal.Node.FindOrganization(lender.Tenant)!.Name} ", Assert.Single(said));
        await using var restored = await PortalNode.StartAsync(
            usual => usual with { DataFolder = folder.Path }, clock: new TestClock(portal.Node.Now));
        await restored.Node.IdleAsync();
        var again = new Lender(restored.Api.Gate, lender.Tenant);
        Assert.Equal("Neema", (await again.AskAsync(new GetUser(other.Id), neighbour.Admin))!.Name);
        Assert.True(await again.AskAsync(new GetUser(borrower.Id)) is { Name: "?", Phone: null });
        Assert.Equal(Lender.Kes("6000"), (await again.LoanAsync(loan)).ContractAmount);
        await new ApiClient(restored.Api.Endpoint).SignedInAsync(
            "loginByEmail", $"email: \"person1@ahero.example\", password: \"{ApiClient.Password}\"");
        var browser = await new Scene(new(), restored, again).BrowserAsync(admin);
        foreach (var page in (string[])["office", $"office/loans/{loan}", $"office/people/{borrower.Id}"])
            Assert.True((await browser.GetAsync(page)).Status == 200, $"{page}: {restored.Log.Faults}");
        Assert.Empty(TestBackup.Of(folder.Path).Note.Damage);
    }

    // A further kind of row would be dropped with its key. Check that it has no money, and name it in the warning.
    [Fact]
    public void The_restore_knows_every_kind_of_row_that_a_data_key_encrypts() => Assert.Equal(
        ["CopyRow", "JoinRow", "NoteRow", "PresentUser", "SealedName", "UserRow"],
        Composition.Features.Types.Where(typeof(ISealedRow).IsAssignableFrom).Select(type => type.Name).Order());
}
