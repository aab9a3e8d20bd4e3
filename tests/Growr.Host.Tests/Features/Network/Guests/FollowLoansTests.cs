using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Swarm;
using Growr.Features.Investing;
using Growr.Features.Network;
using Growr.Features.Network.Guests;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Guests;

[Slow]
public sealed class FollowLoansTests(OpenHouse open) : IClassFixture<OpenHouse>
{
    private LendingHouse House => open.House;

    [Fact]
    public async Task Only_the_connection_of_a_funded_intent_opens_the_book_and_a_second_project_is_refused()
    {
        var (guest, second) = (await open.GuestAsync(), await House.ProjectAsync("Second"));
        await guest.FundedAsync(House.Project);
        await guest.InvitedAsync(second);
        var other = await open.GuestAsync();
        await other.FundedAsync(second);
        var (book, secondBook) = (await guest.FollowAsync(House.Project), await other.FollowAsync(second));

        using var own = await guest.Line.OpenAsync(book, Stop);
        Assert.NotNull(own);
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => guest.FollowAsync(second)));
        Assert.Null(await guest.Line.OpenAsync(secondBook, Stop));
        Assert.Null(await other.Line.OpenAsync(book, Stop));
        var listed = (await House.Gate.Get<OwnOrganizations>().FindAsync(guest.Organization))!.Manifest.Books;
        Assert.Equal((4, 8), (listed.Count, House.Node.BooksOf(new(House.Organization)).Handles.Count));
    }

    [Fact]
    public async Task An_open_connection_gets_each_repayment_and_loses_the_book_with_the_intent()
    {
        var (guest, project) = (await open.GuestAsync(), await House.ProjectAsync("Live"));
        var (intent, loan) = (await guest.FundedAsync(project), await RunningLoan.InAsync(House, project));
        var local = await House.ContractedAsync(House.Investor, project);
        await House.PayInAsync(project, local);
        var book = await guest.FollowAsync(project);
        using var copy = (await guest.Line.OpenAsync(book, Stop))!;
        await loan.RepayAsync("3500");
        await ShowsAsync(copy, loan, "3500.00");
        var here = $$"""{ fundedLoans(projectKey: "{{project}}") { edges { node { loanRef } } } }""";
        Assert.Contains(loan.LoanRef, $"{await House.Investor.DataAsync(here)}", StringComparison.Ordinal);

        foreach (var ended in (string[])[intent, local]) await SettleAsync(House, project, ended);
        await Assert.ThrowsAsync<PeerLostException>(() =>
            copy.GrownAsync(1_000, Stop).WaitAsync(TimeSpan.FromSeconds(30), Stop));
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => guest.FollowAsync(project)));
        Assert.DoesNotContain(loan.LoanRef, $"{await House.Investor.DataAsync(here)}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restored_lender_begins_a_new_book_which_a_restart_and_a_rebuild_leave_as_it_is()
    {
        var (guest, project) = (await open.GuestAsync(), await House.ProjectAsync("Restored"));
        await guest.FundedAsync(project);
        var (lost, loan) = (await guest.FollowAsync(project), await RunningLoan.InAsync(House, project));
        await loan.RepayAsync("700");
        using var place = new TestFolder();
        await using var restored = new TestNode(House.Clock);
        var (backup, secret) = (Path.Combine(place.Path, "backup"), place.Write("secret", "four random words here"));
        await RunAsync("backup", "--data", House.DataFolder, "--to", backup, "--passphrase-file", secret);
        await RunAsync("restore", backup, "--data", restored.DataFolder, "--passphrase-file", secret);

        var first = await StartAndReadAsync();
        Assert.NotEqual(lost.ToId(), first.Key);
        Assert.Equal(first, await StartAndReadAsync());
        await RunAsync("book", "rebuild", first.Key, "--data", restored.DataFolder);
        Assert.Equal(first, await StartAndReadAsync());

        async Task<(string Key, string Hash)> StartAndReadAsync()
        {
            await using var reader = await LonePeer.StartAsync();
            var again = await OfAsync(House, reader.Peers, (await restored.StartAsync()).Node) with { Key = guest.Key };
            using var copy = (await again.Line.OpenAsync(await again.FollowAsync(project), Stop))!;
            await ShowsAsync(copy, loan, "700.00");
            await restored.StopAsync();
            return (copy.Core.Key.ToId(), copy.Core.Head.TreeHash.ToHex());
        }
    }

    [Fact]
    public async Task Each_edition_has_its_own_book_and_all_go_with_their_organization()
    {
        var lender = House.Node.FindOrganization(new((await House.OrganizationAsync("Gone")).Id))!;
        var (books, guests) = (House.Gate.Get<InvestorsBooks>(), House.Gate.Get<GuestAccounts>());
        var guest = await guests.KeepAsync(lender.Id, new Guest("did:key:z6Mk"));
        var first = await books.WriteAsync(lender, new("goats"));
        var second = await books.WriteAsync(lender with { BookEditions = ["later"] }, new("goats"));
        Assert.Equal(2, House.Node.Folder.Cores.Keys.Intersect([first.Key, second.Key]).Count());

        await House.Operator.DataAsync(Mutation("suspendOrganization", $"id: \"{lender.Id}\", reason: \"Ends\""));
        await House.Operator.DataAsync(Mutation("deleteOrganization", $"id: \"{lender.Id}\", name: \"Gone\""));
        await Wait.UntilAsync(() => House.Node.Tenancy.Deletions.IsPurgedHere(lender.Id));
        Assert.Empty(House.Node.Folder.Cores.Keys.Intersect([first.Key, second.Key]));
        Assert.Null(await guests.FindAsync(guest));
    }

    /// <summary>Pays an intent's capital back while loans run, which takes both admins.</summary>
    internal static async Task SettleAsync(LendingHouse house, string project, string intent)
    {
        var proposed = await house.Admin.DataAsync(Mutation("proposeRefund", $$"""
            projectKey: "{{project}}", reason: "Leaves early", funding: { sourceId: "own", intentId: "{{intent}}",
            kind: PRINCIPAL, amount: { amount: "5000", currency: "KES" }, valueDate: "2026-01-12" }
            """, "row { key }"));
        var key = LendingHouse.TextOf(proposed, "proposeRefund", "row", "key");
        await house.SecondAdmin.DataAsync(
            Mutation("confirmRefund", $"projectKey: \"{project}\", fundingKey: \"{key}\""));
    }

    internal static Task ShowsAsync(IVisitedBook copy, RunningLoan loan, string repaid) =>
        Wait.UntilAsync(async () =>
        {
            var length = copy.Core.Head.LengthBlocks;
            await copy.CopyAllAsync(length, Stop);
            return new BookReader(copy.Core).Changes($"l/{loan.LoanRef}", 0, length)
                .Any(row => (string?)row.Value!["repaid"] == repaid);
        });

    private static async Task RunAsync(params string[] arguments)
    {
        var result = await InProcess.RunAsync(arguments);
        Assert.True(result.ExitCode == 0, string.Join('\n', result.Errors));
    }
}
