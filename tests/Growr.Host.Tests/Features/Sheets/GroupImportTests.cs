using System.IO.Compression;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using static Growr.Host.Tests.Web.Portals.ImportedOffice;

namespace Growr.Host.Tests.Features.Sheets;

public sealed class GroupImportTests(LendingHouse house)
{
    [Fact]
    public async Task A_list_makes_its_groups_once_up_to_100_members_and_the_export_has_them()
    {
        var office = await OpenAsync(house, "Grouped");
        var list = string.Join('\n', Enumerable.Range(100, 101).Select(one => $"Member {one},0722556{one},Upendo")
            .Prepend("Name,Phone,Group").Append("Rose Auma,0722557001,Tumaini").Append("Jane Auma,0722557002,-"));
        (await office.TakeAsync(Members, await office.Admin.UploadAsync(Members, "import", list)))
            .Says("103 members of this list are here now.");
        await office.TakeAsync(Members, await office.Admin.UploadAsync(Members, "import",
            "Name,Phone,Kikundi\nMember 100,0722556100,Imani\nEve Moraa,0722557003,TUMAINI"));
        Assert.Equal(["Tumaini|–|2", "Upendo|–|100"], RowsOf(await office.Admin.GetAsync("office/groups"))[1..]);

        using var answer = await office.Api.ExportAsync();
        await using var archive = new ZipArchive(await answer.Content.ReadAsStreamAsync());
        using var lines = new StreamReader(await archive.GetEntry("groups.jsonl")!.OpenAsync());
        Assert.Contains("\"name\":\"Tumaini\"", await lines.ReadToEndAsync());
    }
}
