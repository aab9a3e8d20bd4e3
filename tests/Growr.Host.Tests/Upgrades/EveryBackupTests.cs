using Growr.Features.Core;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>Each kind of backup that a release could make becomes a running node.</summary>
[Requires(Need.PostgreSql)]
public sealed class EveryBackupTests(PostgresServer server)
{
    public static TheoryData<string, string, string> Backups => [.. RecordedBackup.All];

    [Theory, MemberData(nameof(Backups))]
    public async Task It_is_restored_with_its_books_and_its_last_repayment(string release, string store, string kind)
    {
        var backup = new RecordedBackup(release, store, kind);
        using var folder = new TestFolder();
        await using var node = await ReplayNode.StartAsync(backup.Office, await backup.RestoreAsync(folder, server));

        // A copy's books are written again under other keys.
        if (!backup.IsCopy)
            EveryReleaseTests.HasSignedBooks(node);
        var lender = new Lender(node.Node.Get<Gate>(), new(backup.Office.Fact("organization")));
        var repaid = await lender.LoanAsync(new($"{backup.Office.Facts.GetProperty("loans")[0]}"));
        Assert.Equal(Lender.Kes("2500"), repaid.RepaidAmount);
        // Only these backups bring their own tables. The others are loaded into those of this release.
        var hasOldTables = release is "1.1.0" or "1.2.0" && store != "files";
        if (Depth.Pick(hasOldTables, hasOldTables, true))
            await EveryReleaseTests.GoesOnLendingAsync(node);
    }
}
