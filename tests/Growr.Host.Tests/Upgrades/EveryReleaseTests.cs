using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Upgrades;
using Growr.Host.Run;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The office of each release opens whole, from files and from PostgreSQL.</summary>
public sealed class EveryReleaseTests(PostgresServer server)
{
    private const int FirstWithClosedMonths = 3;

    public static MatrixTheoryData<int, bool> Recordings => new(RecordedData.Formats, [false, true]);

    /// <summary>The upgrade is killed right after the stamp, and as each step begins.</summary>
    public static MatrixTheoryData<int, bool, string> Kills => new(
        Depth.Pick<int[]>([6], [6], RecordedData.Formats), [false, true],
        Composition.Features.All<UpgradeStep>().Select(step => step.Name).Prepend("From now on the data needs"));

    [Theory, Requires(Need.PostgreSql), MemberData(nameof(Recordings))]
    public async Task Its_books_and_closed_months_are_equal_and_it_goes_on_lending(int format, bool isInDatabase)
    {
        using var data =
            isInDatabase ? await RecordedData.InDatabaseAsync(format, server) : RecordedData.InFiles(format);
        await OpensWholeAsync(data, format);
    }

    [Theory, Requires(Need.PostgreSql), MemberData(nameof(Kills))]
    public async Task An_upgrade_that_is_killed_resumes(int format, bool isInDatabase, string lastLine)
    {
        using var data =
            isInDatabase ? await RecordedData.InDatabaseAsync(format, server) : RecordedData.InFiles(format);
        await using (var killed = data.StartProcess())
            await killed.SaysAsync(lastLine);

        await OpensWholeAsync(data, format);
    }

    [Theory, Slow]
    [InlineData("format-2", "office.backup")]
    [InlineData("format-3", "office.backup")]
    [InlineData("format-4", "../by-hand/format-4.backup")]
    [InlineData("format-5", "../by-hand/format-5.backup")]
    [InlineData("format-6", "../by-hand/format-6.backup")]
    public async Task Its_unencrypted_backup_by_hand_is_restored_and_goes_on_lending(string format, string file)
    {
        var office = new RecordedOffice(format);
        using TestFolder folder = new(), keys = new();
        var restored = await InProcess.RunAsync("restore", office.PathOf(file), "--data", folder.Path,
            "--passphrase-file", keys.Write("passphrase", RecordedOffice.Passphrase));
        Assert.True(restored.ExitCode == 0, string.Join('\n', restored.Errors));
        var settings = office.SettingsIn(folder) with { PublicUrl = office.Fact("url"), AsksLoopback = false };
        await using var node = await ReplayNode.StartAsync(office, settings);

        HasSignedBooks(node);
        await GoesOnLendingAsync(node);
    }

    private static async Task OpensWholeAsync(RecordedData data, int format)
    {
        await using (var node = await ReplayNode.StartAsync(data.Office, data.Settings))
        {
            HasSignedBooks(node);
            if (format >= FirstWithClosedMonths)
                await HasRecordedExportsAsync(node);
            await GoesOnLendingAsync(node);
        }

        // A backup checks that the events give the signed books, which a cluster has only copied from its database.
        Assert.Empty(TestBackup.Write(NodePlace.Of(data.Settings), full: null)!.Note.Damage);
    }

    // Only a cluster's recording contains its books. The node has written the others again from the journal.
    internal static void HasSignedBooks(ReplayNode node)
    {
        var signed =
            from book in node.Office.Books
            select $"{book.GetProperty("keyHex")} {book.GetProperty("length")} {book.GetProperty("treeHash")}";
        var opened =
            from book in node.Node.Books.Values.Single().Handles
            select $"{book.Key.ToHex()} {book.Core.Head.LengthBlocks} {book.Core.Head.TreeHash.ToHex()}";
        Assert.Equal(signed.Order(), opened.Order());
    }

    private static async Task HasRecordedExportsAsync(ReplayNode node)
    {
        var exports = node.Office.Calls.Where(call => call.TryGetProperty("path", out _)).ToList();
        Assert.Equal(4, exports.Count);
        foreach (var export in exports)
            Assert.All(await node.DifferencesAsync(export), difference => Assert.Fail(difference));
    }

    internal static async Task GoesOnLendingAsync(ReplayNode node)
    {
        var lender = new Lender(node.Node.Get<Gate>(), new(node.Office.Fact("organization")));
        var amina = await SignInAsync("amina");
        var baraka = await SignInAsync("baraka");

        var loans = await lender.AskAsync(new ListLoans(Search: "Member 2"));
        var oldLoan = Assert.Single(loans.Edges).Node;
        await lender.DoAsync(new AddRepayment(oldLoan.Key, Lender.Kes("500"), PaymentRail.Bank, "LATER1"), amina);
        Assert.Equal(Lender.Kes("500"), (await lender.LoanAsync(oldLoan.Key)).RepaidAmount);

        var lent = await lender.BalanceAsync(LedgerAccount.Loans);
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Otieno", UserType.OriginatorAgent));
        var member = await lender.BorrowerAsync();
        var newLoan = (await lender.ApplyAsync(member, oldLoan.ProjectKey, "6000")).Key;
        await lender.DoAsync(new ApproveLoan(newLoan), amina);
        var agreement = await lender.AskAsync(new GetLoanAgreement(newLoan), member.Caller);
        await lender.DoAsync(new SignLoan(newLoan, agreement!.Hash, Lender.Pin), member.Caller);
        var payout = await lender.DoAsync(new AddDisbursement(newLoan), amina);
        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "LATER2"), baraka);

        var figures = Assert.Single(await lender.AskAsync(new GetLendingFigures()));
        Assert.Equal(lent + Lender.Kes("6000"), figures.OutstandingPrincipal);
        Assert.Equal(lent + Lender.Kes("6000"), await lender.BalanceAsync(LedgerAccount.Loans));

        async Task<Caller> SignInAsync(string name)
        {
            var session = await node.SessionAsync(name);
            var account = (await session.DataAsync("{ me { id } }")).GetProperty("me");
            return lender.Admin with { User = new($"{account.GetProperty("id")}") };
        }
    }
}
