using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Imports;
using Growr.Features.MemberFiles;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Custody;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.MemberFiles.FileSteps;

namespace Growr.Host.Tests.Features.MemberFiles;

public sealed class MemberFileTests(ApiNode api)
{
    [Fact]
    public async Task A_file_is_filled_corrected_found_and_read_with_a_logged_reason()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(node.Api.Gate, hasProject: false);
        var member = await lender.BorrowerAsync();
        Assert.Equal(Codes.IllegalState, await RefusalAsync(() => lender.DoAsync(Update(member, Details, 0))));
        await lender.KeepFilesAsync();
        await lender.DoAsync(Update(member, Details with { IdNumber = "28417753" }, 0), lender.Agent.Caller);
        await lender.DoAsync(Update(member, Details with { NextOfKinPhone = "0733 908172" }, 1));
        Assert.Equal(Codes.Conflict, await RefusalAsync(() => lender.DoAsync(Update(member, new(), 1))));
        var card = await lender.AttachAsync(member.Id, Photos.PngWithPosition, by: lender.Agent.Caller);
        Assert.Equal(card.Id, (await lender.AttachAsync(member.Id, Photos.PngWithPosition)).Id);

        Assert.Equal(Details, (await lender.FileAsync(member.Id, lender.Auditor)).Details);
        Assert.Equal([card.Id], (await lender.AskAsync(new GetMyFile(), member.Caller)).Attachments.Select(a => a.Id));
        Assert.Equal([member.Id], await lender.SearchAsync("28 417 735"));
        Assert.Empty(await lender.SearchAsync("28417753"));
        var read = (await lender.AskAsync(new ReadAuditLog(Action: "showMemberFile"))).Edges.First().Node;
        Assert.Equal(("auditor", member.Id.Value, "VISIT"), (read.Actor, read.Target, read.Reason));

        Assert.True(await lender.DoAsync(new RemoveAttachment(member.Id, card.Id)));
        Assert.Equal(Codes.NotFound, await RefusalAsync(() => lender.ContentAsync(member.Id, card)));
        Assert.Equal(0, Count(lender, AttachmentRow.Table));
        await lender.DoAsync(new SetFileRules(new(AreKept: false, RetentionYears: 0)));
        Assert.Equal(Details, (await lender.FileAsync(member.Id)).Details);
    }

    [Fact]
    public async Task A_file_is_closed_to_other_members_agents_and_offices_and_only_admins_remove_a_scan()
    {
        var lender = await FoundAsync();
        var (member, card, _) = await lender.FiledAsync();
        var other = await lender.BorrowerAsync("Neema");
        var agent = await lender.RegisterAsync(await lender.InviteAsync("Baraka", UserType.OriginatorAgent));
        foreach (var stranger in (Caller[])[other.Caller, agent.Caller, (await FoundAsync()).Admin, lender.Operator])
        {
            string[] refusals =
            [
                await RefusalAsync(() => lender.FileAsync(member.Id, stranger)),
                await RefusalAsync(() => lender.ContentAsync(member.Id, card, stranger)),
                await RefusalAsync(() => lender.AskAsync(new GetFileStatus(member.Id), stranger)),
                await RefusalAsync(() => lender.AttachAsync(member.Id, Pdf(""), by: stranger)),
                await RefusalAsync(() => lender.DoAsync(Update(member, new(), 1), stranger)),
            ];
            Assert.Empty(refusals.Except([Codes.NotFound, Codes.Forbidden]));
        }
        Assert.Empty(await lender.SearchAsync(Details.IdNumber!, agent.Caller));
        Assert.Equal(Codes.NotFound, await RefusalAsync(() => lender.ContentAsync(other.Id, card, other.Caller)));
        foreach (var reader in (Caller[])[member.Caller, lender.Auditor, lender.Agent.Caller])
        {
            Assert.NotEmpty(await lender.ContentAsync(member.Id, card, reader));
            Assert.Equal(Codes.Forbidden,
                await RefusalAsync(() => lender.DoAsync(new RemoveAttachment(member.Id, card.Id), reader)));
        }
        Assert.Equal(Codes.Forbidden,
            await RefusalAsync(() => lender.AttachAsync(member.Id, Pdf(""), by: lender.Auditor)));
        Assert.Equal(Codes.Duplicate,
            await RefusalAsync(() => lender.DoAsync(Update(other, new() { IdNumber = "0 2841-7735" }, 0))));
    }

    [Fact]
    public async Task Nothing_is_kept_of_a_refused_upload_and_uploads_at_once_share_the_quota()
    {
        var lender = await FoundAsync();
        var member = (await lender.BorrowerAsync()).Id;
        var quotas = api.Node.Tenancy.Quotas;
        var quota = new Quota { StoredBytes = await quotas.StoredBytesAsync(lender.Tenant) + 1_000_000 };
        await lender.DoAsync(new SetOrganizationQuota(lender.Tenant, quota), lender.Operator);
        var keys = KeyNames(lender);
        Assert.Equal(Codes.Validation, await RefusalAsync(() => lender.AttachAsync(member, "<svg/>"u8.ToArray())));
        Assert.Equal(Codes.Validation, await RefusalAsync(() => lender.AttachAsync(member, Pdf("", 6_000_000))));
        Assert.Equal(Codes.LimitExceeded, await RefusalAsync(() => lender.AttachAsync(member, Pdf("", 1_000_000))));
        Assert.Equal((0, 0), (Count(lender, FileRow.Table), Count(lender, AttachmentRow.Table)));
        Assert.Equal(keys, KeyNames(lender));

        var faults = await Task.WhenAll(Enumerable.Range(0, 3).Select(async number =>
            await Record.ExceptionAsync(() => lender.AttachAsync(member, Pdf($"{number}", 600_000)))));
        Assert.Single(faults, fault => fault is null);
        await Task.WhenAll(Enumerable.Range(1, Attachments.CountMax - 1)
            .Select(number => lender.AttachAsync(member, Pdf($"{number}"))));
        Assert.Equal(Codes.LimitExceeded, await RefusalAsync(() => lender.AttachAsync(member, Pdf("one more"))));
        Assert.Equal(Attachments.CountMax, Count(lender, AttachmentRow.Table));
    }

    [Fact]
    public async Task A_photo_with_a_position_is_served_without_it_and_exported_so()
    {
        var lender = await FoundAsync();
        var admin = await SignInAsync(await lender.AdminAsync(lender.Admin));
        var member = await lender.BorrowerAsync();
        await admin.DataAsync($$"""
            mutation { updateMemberFile(commandId: "file", userId: "{{member.Id}}", expectedVersion: 0,
              details: { idNumber: "28417735", birthDate: "1984-07-19" }) }
            """);
        var place = $"/files/{member.Id}";
        var form = new MultipartFormDataContent { { new ByteArrayContent(Photos.JpegWithPosition), "file", "a.html" } };
        using var sent = await SendAsync(admin, $"{place}?kind=IDENTITY_DOCUMENT", form);
        var id = JsonElement.Parse(await sent.Content.ReadAsStringAsync()).GetProperty("id").GetString();

        using var served = await SendAsync(admin, $"{place}/{id}?reason=LOAN_APPLICATION");

        var photo = await served.Content.ReadAsByteArrayAsync();
        Assert.True(Photos.JpegWithPosition.AsSpan().IndexOf(Photos.Place) > 0);
        Assert.Equal(-1, photo.AsSpan().IndexOf(Photos.Place));
        Assert.Equal(new(16, 32), SkiaSharp.SKBitmap.DecodeBounds(photo).Size);
        Assert.All(
            [$"attachment; filename=\"{id}.jpeg\"", "image/jpeg", "nosniff", "no-store", "Policy: sandbox;"],
            (string header) => Assert.Contains(header, $"{served.Headers}{served.Content.Headers}"));
        var read = Assert.Single((await lender.AskAsync(new ReadAuditLog(Action: "readAttachment"))).Edges).Node;
        Assert.Equal((member.Id.Value, "LOAN_APPLICATION"), (read.Target, read.Reason));
        await RefusesAsync(HttpStatusCode.Unauthorized, "Sign in", SendAsync(api.Public, $"{place}/{id}?reason=LEGAL"));
        await RefusesAsync(HttpStatusCode.BadRequest, "Say why", SendAsync(admin, $"{place}/{id}"));
        await RefusesAsync(HttpStatusCode.BadRequest, "PORTRAIT", SendAsync(admin, place, new StringContent("")));
        await RefusesAsync(HttpStatusCode.BadRequest, "larger than 5 MB",
            SendAsync(admin, $"{place}?kind=PORTRAIT", new ByteArrayContent(Pdf("", Upload.BytesMax))));

        using var export = await SendAsync(admin, "/export/organization.zip");
        await using var zip = new ZipArchive(await export.Content.ReadAsStreamAsync());
        Assert.Equal(photo.Length, zip.GetEntry($"attachments/{id}.jpeg")!.Length);
        using var lines = new StreamReader(await zip.GetEntry("files.jsonl")!.OpenAsync());
        Assert.Contains("\"birthDate\":\"1984-07-19\"", await lines.ReadToEndAsync());
    }

    [Fact]
    public async Task A_file_outlives_a_new_data_key_and_an_erased_record_but_not_a_withdrawn_invitation()
    {
        var lender = await FoundAsync();
        var (member, _, payslip) = await lender.FiledAsync();
        await lender.DoAsync(new EraseRecord(), member.Caller);
        await lender.DoAsync(new Growr.Features.Backups.RotateDataKey());
        Assert.Equal(Pdf("Payslip of Halima"), await lender.ContentAsync(member.Id, payslip));

        var keys = KeyNames(lender);
        var invited = (await lender.InviteAsync("Neema")).Member.Id;
        await lender.AttachAsync(invited, Pdf("Card of Neema"));
        await lender.DoAsync(new RemoveMember(invited));
        Assert.Equal((1, 2), (Count(lender, FileRow.Table), Count(lender, AttachmentRow.Table)));
        Assert.Equal(keys, KeyNames(lender));
    }

    [Fact]
    public async Task A_list_of_members_fills_the_gaps_in_their_files_once_the_office_keeps_any()
    {
        var lender = await Lender.FoundAsync(api.Gate, number: Lender.NextNumber(), hasProject: false);
        const string Head = "Name,Phone,Spouse ID No,ID No,Date of birth,Address,Next of kin,Next of kin phone\n";
        const string Amina = "Amina Otieno,0799400101,11112222,28417735,19/07/1954,\"Plot 9, Ahero\",Juma,0733908172\n";
        var first = Assert.Single(await ImportAsync(lender, Head + Amina, keepsIds: false)).UserId!.Value;
        Assert.Equal(0, Count(lender, FileRow.Table));
        await lender.KeepFilesAsync();
        await lender.DoAsync(new UpdateMemberFile(first, new() { Address = "Kanyagwal" }, 0));
        var list = Head + Amina + "Beth Akinyi,0799400102,,28417735,,,,\nChao Mwangi,0799400103,,3.1E+07,,,,\n"
            + "Dalia Njeri,0799400104,,A1234567,,,,\n";

        foreach (var isDryRun in (bool[])[true, false])
        {
            Assert.Empty(await lender.SearchAsync("28417735"));
            Assert.Equal(
                [MemberOutcome.Completed, MemberOutcome.Refused, MemberOutcome.Refused, MemberOutcome.New],
                (await ImportAsync(lender, list, isDryRun)).Select(row => row.Outcome));
        }

        Assert.Equal(
            Details with { BirthDate = new(1954, 7, 19), Address = "Kanyagwal", NextOfKin = "Juma" },
            (await lender.FileAsync(first)).Details);
        Assert.Single(await lender.SearchAsync("a1234567"));
        var again = await ImportAsync(lender, Head + Amina + "Eva Wanjiru,0799400105,,A 1234567,,,,\n");
        Assert.Equal([MemberOutcome.Known, MemberOutcome.Refused], again.Select(row => row.Outcome));
        Assert.Empty(await lender.SearchAsync("Eva"));
    }

    [Theory]
    [InlineData("1954-07-19")]
    [InlineData("7/19/54")]
    [InlineData("19 juillet 1954")]
    [InlineData("19924")]
    public async Task A_list_can_write_a_date_of_birth_in_the_last_century_as_it_writes_any_date(string written)
    {
        var lender = await FoundAsync();
        var row = Assert.Single(await ImportAsync(lender, $"Name,Phone,DOB\nAmina Otieno,0799400201,{written}\n"));
        Assert.Equal(new DateOnly(1954, 7, 19), (await lender.FileAsync(row.UserId!.Value)).Details.BirthDate);
    }

    [Fact]
    public async Task A_dry_run_shows_what_each_row_adds_to_a_file_and_which_notes_it_leaves_out()
    {
        const string Head = "Name,Phone,ID No,DOB,Address\n";
        var lender = await FoundAsync();
        var amina = (await ImportAsync(lender, Head + "Amina Otieno,0799400301,,,Kanyagwal"))[0].UserId!.Value;
        var rows = await ImportAsync(lender, isDryRun: true, list:
            Head + "Amina Otieno,0799400301,A1234567,25/12/1975,Ahero\nBeth Akinyi,0799400302,to follow,,Awasi");
        var told = JsonSerializer.Serialize(rows, WireTypes.JsonOptions());
        Assert.All(["A1234567", "1975-12-25", "Awasi", "is not an ID number"], text => Assert.Contains(text, told));
        Assert.DoesNotContain("Kanyagwal", told);
        Assert.Null(rows[0].Details!.Address);
        Assert.EndsWith("not taken: Address \"Ahero\".", rows[0].Warning);
        var typed = await Assert.ThrowsAsync<RefusedError>(
            () => lender.DoAsync(new UpdateMemberFile(amina, new() { IdNumber = "pending" }, 1)));
        Assert.Equal(Codes.Validation, typed.Refusal.Code);
    }

    private static UpdateMemberFile Update(Member member, FileDetails details, int version) =>
        new(member.Id, details, version);

    private async Task<Lender> FoundAsync()
    {
        var lender = await Lender.FoundAsync(api.Gate, number: Lender.NextNumber(), hasProject: false);
        await lender.KeepFilesAsync();
        return lender;
    }

    private async Task<ApiClient> SignInAsync(Caller person) => api.Public.With(
        (await api.Gate.Get<Logins>().BeginAsync(person.User, Proof.Registration, Attempt.New())).Shown().AccessToken);

    private static Task<HttpResponseMessage> SendAsync(ApiClient client, string path, HttpContent? body = null) =>
        client.SendAsync(body, method: body is null ? HttpMethod.Get : null, to: new(client.Endpoint, path));

    private static async Task RefusesAsync(HttpStatusCode status, string words, Task<HttpResponseMessage> request)
    {
        using var answer = await request;
        Assert.Contains(words, await answer.Content.ReadAsStringAsync());
        Assert.Equal(status, answer.StatusCode);
    }

    private static async Task<List<MemberImportRow>> ImportAsync(
        Lender lender, string list, bool isDryRun = false, bool keepsIds = true)
    {
        var form = ImportForm.Of(field => field switch
        {
            "dryRun" => isDryRun ? "true" : "false",
            "columns" when !keepsIds => """{"Spouse ID No": "", "ID No": ""}""",
            "columns" when list.Contains("Spouse", StringComparison.Ordinal) => """{"Spouse ID No": ""}""",
            _ => null,
        });
        var answer = await lender.Gate.Get<FileTurns>().WorkAsync(
            lender.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)),
            file => lender.Gate.Get<MemberImport>().RunAsync(lender.Admin, Scope.UsersOfOwnOrganization, file, form),
            CancellationToken.None);
        return [.. answer.Rows.Cast<MemberImportRow>()];
    }

    private static int Count(Lender lender, string table) => lender.Gate.Node.Tenancy.Tables.Accounts.Use(tables =>
        tables.Rows($"""SELECT 1 FROM {table} WHERE "TenantId" = @p1""", _ => 1, lender.Tenant.Value).Count);

    private static List<string> KeyNames(Lender lender) =>
        [.. lender.Gate.Node.PersonKeys.Custody.Change(keys => keys.NamesIn(PersonKeyFiles.FolderOf(lender.Tenant)))
            .Order()];
}
