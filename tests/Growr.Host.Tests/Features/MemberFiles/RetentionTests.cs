using System.Text;
using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.Registers;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Custody;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.MemberFiles.FileSteps;

namespace Growr.Host.Tests.Features.MemberFiles;

public sealed class RetentionTests
{
    [Fact]
    public Task Only_what_is_retained_outlives_an_erasure_and_it_goes_on_its_day() => EraseAndWaitAsync(null);

    [Fact]
    public async Task An_auditor_finds_what_is_retained_and_nobody_else_does()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await FoundAsync(node.Api.Gate, years: 7);
        var (member, card, _) = await lender.FiledAsync();
        var loan = await lender.RepaidLoanAsync(member);
        var paper = (await lender.AskAsync(new GetLoanAgreement(loan)))!;
        Assert.Contains("have passed since your last loan or guarantee ended: 7.",
            DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content))));
        await lender.EraseAsync(member.Id);

        foreach (var number in (string[])["28417735", ShortNumber.Of(loan.Value), loan.Value])
            Assert.Equal("Halima Njeri",
                (await lender.DoAsync(new ShowRetainedFile(ProfileReason.Legal, Number: number), lender.Auditor)).Name);

        var reads = (await lender.AskAsync(new ReadAuditLog(Action: "showRetainedFile"))).Edges
            .Select(edge => edge.Node).Where(read => read.Outcome == "DONE");
        Assert.Equal([(member.Id.Value, "LEGAL")], reads.Select(read => (read.Target!, read.Reason!)).Distinct());
        var neighbour = await Lender.FoundAsync(node.Api.Gate, number: 1, hasProject: false);
        foreach (var other in (Caller[])[lender.Agent.Caller, member.Caller, lender.Operator, neighbour.Admin])
        {
            await RefusalAsync(() => lender.RetainedAsync(member.Id, other));
            await RefusalAsync(() => lender.ContentAsync(member.Id, card, other));
            await RefusalAsync(() => lender.DoAsync(new ShowRetainedFile(default, Number: "28417735"), other));
        }
        await RefusalAsync(() => lender.DoAsync(new RemoveAttachment(member.Id, card.Id)));
        var exported = node.Api.Gate.Get<IEnumerable<IExportedFile>>().OfType<ExportedMemberFiles>().Single();
        Assert.Empty(await exported.LinesAsync(lender.Tenant, (_, _, _) => []).ToListAsync());
        Assert.Empty(await exported.AttachedAsync(lender.Tenant).ToListAsync());
    }

    [Fact]
    public async Task The_newest_signed_agreement_decides_and_erasing_the_record_first_does_not_escape_it()
    {
        await using var host = new TestHost();
        var lender = await FoundAsync(await host.StartAsync(), years: 0);
        var (earlier, _, _) = await lender.FiledAsync("1001");
        var (twice, card, _) = await lender.FiledAsync("1002");
        var (released, _, _) = await lender.FiledAsync("1003");
        await lender.RepaidLoanAsync(earlier);
        var first = await lender.RepaidLoanAsync(twice);
        await lender.KeepFilesAsync(years: 5);
        await host.Node.AdvanceAsync(TimeSpan.FromMinutes(1));
        var second = await lender.LendAsync(twice);
        await lender.RepaidLoanAsync(released);
        var (withoutLoan, _, _) = await lender.FiledAsync("1004");
        await lender.KeepFilesAsync(years: 0);
        await host.Node.AdvanceAsync(TimeSpan.FromDays(3));
        await new EndOfDay(host.Node, lender.Tenant).CloseAsync(host.Clock.Today.AddDays(-1));
        await lender.RepayAllAsync(second, twice);
        await lender.RepaidLoanAsync(released);
        await lender.KeepFilesAsync(years: 10);

        foreach (var member in (Member[])[earlier, released, withoutLoan])
        {
            Assert.Null((await lender.EraseAsync(member.Id)).RetainedUntil);
            Assert.Equal(Codes.NotFound, await RefusalAsync(() => lender.RetainedAsync(member.Id)));
        }
        await lender.DoAsync(new EraseRecord(), twice.Caller);
        await lender.DoAsync(new CreateWallet(), twice.Caller);
        // An erasure that is cut short and repeated finds the member's own file gone.
        await host.Node.Get<RetainedFiles>().EraseAsync(await lender.AskAsync(new GetMe(), twice.Caller));
        Assert.Equal(new DateOnly(2031, 1, 15), (await lender.EraseAsync(twice.Id)).RetainedUntil);
        var retained = await lender.RetainedAsync(twice.Id);
        Assert.Equal(("1002", card.Id), (retained.IdNumber, Assert.Single(retained.Attachments).Id));
        Assert.Equivalent((LoanKey[])[first, second], retained.Loans.Select(loan => loan.Key), strict: true);
    }

    [Fact]
    public async Task A_differential_backup_omits_unchanged_scans_and_restores_what_a_full_one_does()
    {
        await using var host = new TestHost();
        var lender = await FoundAsync(await host.StartAsync(), years: 1);
        var (staying, _, payslip) = await lender.FiledAsync("1001");
        var (leaving, _, _) = await lender.FiledAsync("1002");
        await lender.RepaidLoanAsync(leaving);
        var full = await BackUpAsync(host);
        await lender.DoAsync(new RemoveAttachment(staying.Id, payslip.Id));
        var added = await lender.AttachAsync(staying.Id, Pdf("New", Upload.BytesMax - 100));
        await lender.EraseAsync(leaving.Id);

        var difference = await BackUpAsync(host, full);

        Assert.Equal([added.Id], AttachmentsIn(difference));
        var whole = await BackUpAsync(host);
        Assert.Equal(3, AttachmentsIn(whole).Count);
        Assert.Equal(DifferentialTests.RestoredRows(whole), DifferentialTests.RestoredRows(difference));
    }

    [Fact]
    public async Task Stolen_keys_do_not_open_a_file_that_was_changed_after_a_new_data_key()
    {
        await using var host = new TestHost();
        var lender = await FoundAsync(await host.StartAsync(), years: 0);
        var (member, _, _) = await lender.FiledAsync();
        var stolen = await BackUpAsync(host);
        await lender.DoAsync(new Growr.Features.Backups.RotateDataKey());

        await lender.AttachAsync(member.Id, Pdf("New"));

        var later = await BackUpAsync(host);
        Assert.Empty(Readable(stolen.Keys, later));
        Assert.Equal([2, 3], Readable(later.Keys, stolen, later).Select(file => file.Attachments.Length));
        await lender.EraseAsync(member.Id);
        Assert.Empty(Readable((await BackUpAsync(host)).Keys, stolen, later));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_backup_from_before_an_erasure_does_not_bring_the_file_back(bool hasOwnKeys)
    {
        await using var host = new TestHost();
        var lender = await FoundAsync(await host.StartAsync(), years: 1);
        var (member, card, payslip) = await lender.FiledAsync();
        await lender.RepaidLoanAsync(member);
        var old = await BackUpAsync(host);
        var until = (await lender.EraseAsync(member.Id)).RetainedUntil;
        var newer = (await BackUpAsync(host)).Keys;
        await using var restored = new TestHost();

        (old with { Keys = hasOwnKeys ? old.Keys.UpdatedBy(newer) : newer }).Restore(restored.Place.Folder);
        await restored.StartAsync();

        lender = restored.Find(lender);
        Assert.Equal(new(false, hasOwnKeys ? until : null), await lender.AskAsync(new GetFileStatus(member.Id)));
        await RefusalAsync(() => lender.ContentAsync(member.Id, payslip));
        Assert.Equal(hasOwnKeys ? [card.Id] : [], AttachmentsIn(await BackUpAsync(restored)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Files_move_with_their_organization_also_from_the_nodes_keys_and_to_new_ones(bool isOlder)
    {
        await using var host = new TestHost
        {
            Changed = usual => isOlder ? usual.With(new OlderOrganizations()) : usual,
        };
        await using var next = new TestHost();
        await MoveAsync(host, next, renewsKeys: !isOlder);
    }

    internal static async Task MoveAsync(TestHost host, TestHost next, bool renewsKeys)
    {
        var lender = await FoundAsync(await host.StartAsync(), years: 1);
        var (member, erased) = await StayingAndErasedAsync(lender);
        await host.Node.IdleAsync();
        var copy = TestMove.Copy(host.Place, lender.Tenant, host.Clock);

        (renewsKeys ? copy.WithKeys(CopyKeys.Renew) : copy).ArriveAt(next.Place);
        await next.StartAsync();

        await AreWholeAsync(next.Find(lender), member, erased);
    }

    internal static async Task<(ActorId Member, ActorId Erased)> StayingAndErasedAsync(Lender lender)
    {
        var (member, _, _) = await lender.FiledAsync();
        var (erased, _, _) = await lender.FiledAsync("1002");
        await lender.RepaidLoanAsync(erased);
        await lender.EraseAsync(erased.Id);
        return (member.Id, erased.Id);
    }

    internal static async Task AreWholeAsync(Lender lender, ActorId member, ActorId erased)
    {
        var file = await lender.FileAsync(member);
        Assert.Equal(Details, file.Details);
        Assert.Equal([member], await lender.SearchAsync(Details.IdNumber!));
        Assert.Equal(Pdf("Payslip of Halima"), await lender.ContentAsync(member, file.Attachments[1]));
        Assert.NotEmpty(await lender.ContentAsync(erased, (await lender.RetainedAsync(erased)).Attachments.Single()));
    }

    internal static async Task EraseAndWaitAsync(string? database)
    {
        await using var host = new TestHost(database);
        var lender = await FoundAsync(await host.StartAsync(), years: 1);
        var (member, card, payslip) = await lender.FiledAsync();
        var loan = await lender.RepaidLoanAsync(member);
        var before = await BackUpAsync(host);
        Assert.Equal([Details], Readable(before.Keys, before).Select(file => file.Details));

        var receipt = await lender.EraseAsync(member.Id);

        Assert.Equal(new DateOnly(2027, 1, 12), receipt.RetainedUntil);
        Assert.Contains("destroyed on 2027-01-12", receipt.Kept[0].What);
        await RefusalAsync(() => lender.FileAsync(member.Id));
        await RefusalAsync(() => lender.ContentAsync(member.Id, payslip));
        Assert.Empty(await lender.SearchAsync(Details.IdNumber!));
        var after = await BackUpAsync(host);
        var kept = Assert.Single(Readable(after.Keys, before, after));
        Assert.Equal(new() { IdNumber = Details.IdNumber, Address = Details.Address }, kept.Details);
        Assert.Equal(("Halima Njeri", loan), (kept.Name, Assert.Single(kept.Loans).Key));
        Assert.Equal([card.Id], kept.Attachments.Select(one => one.Shown.Id));
        Assert.Equal([card.Id], AttachmentsIn(after));
        await host.StopAsync();
        NothingIsPlain(host, before, after);

        // It is one minute before midnight in Nairobi.
        host.Clock.Advance(new DateTimeOffset(2027, 1, 11, 20, 59, 0, TimeSpan.Zero) - host.Clock.GetUtcNow());
        await host.StartAsync();
        lender = host.Find(lender);
        Assert.NotEmpty(await lender.ContentAsync(member.Id, card));
        await host.Node.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(Codes.NotFound, await RefusalAsync(() => lender.RetainedAsync(member.Id)));
        var last = await BackUpAsync(host);
        Assert.Empty(Readable(last.Keys, before, after, last));
        Assert.DoesNotContain(last.Batches(), batch => batch.Table is FileRow.Table or AttachmentRow.Table);
    }

    internal static async Task<Lender> FoundAsync(Gate gate, int years)
    {
        var lender = await (await Lender.FoundAsync(gate, hasProject: false)).WithPlainProjectAsync();
        await lender.KeepFilesAsync(years);
        return lender;
    }

    private static async Task<TestBackup> BackUpAsync(TestHost host, TestBackup? full = null)
    {
        await host.Node.IdleAsync();
        var backup = TestBackup.Write(host.Place, full)!;
        Assert.False(backup.Note.IsDamaged, backup.Note.DamageText);
        return backup;
    }

    /// <summary>All files in some archives that somebody with these keys can open, whatever the node would show.
    /// </summary>
    private static List<FileContent> Readable(NodeKeys keys, params TestBackup[] archives)
    {
        using var secret = keys.OpenSecret();
        var custody = new PersonKeyFiles(secret, keys);
        return
        [
            .. (from batch in archives.SelectMany(archive => archive.Batches())
                where batch.Table == FileRow.Table
                from row in batch.Rows
                select new FileRow
                {
                    Id = $"{batch[row, "Id"]}",
                    TenantId = batch.Owner,
                    UserId = "",
                    Box = $"{batch[row, "Box"]}",
                }.Open(custody)).OfType<FileContent>(),
        ];
    }

    private static List<string> AttachmentsIn(TestBackup backup) =>
    [
        .. backup.Batches().Where(batch => batch.Table == AttachmentRow.Table)
            .SelectMany(batch => batch.Rows.Select(row => $"{batch[row, "Id"]}")),
    ];

    private static void NothingIsPlain(TestHost host, params TestBackup[] archives)
    {
        var stored = Directory.GetFiles(host.Place.Folder, "*", SearchOption.AllDirectories).Select(File.ReadAllBytes)
            .Concat(archives.SelectMany(archive => BackupBytes.Entries(archive.Bytes)).Select(entry => entry.Content))
            .Concat(archives.SelectMany(archive => archive.Batches()).SelectMany(batch => batch.Rows)
                .SelectMany(row => row.OfType<byte[]>()));
        string[] secrets = ["28417735", "1984-07-19", "Kanyagwal", "Wafula", "733908172", "Payslip of", "JFIF\0"];
        Assert.Empty(from bytes in stored
                     from secret in secrets
                     where bytes.AsSpan().IndexOf(Encoding.ASCII.GetBytes(secret)) >= 0
                     select secret);
    }
}
