using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Hypercore.Log;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Witnessing;

public sealed class CaughtLenderTests : WitnessedNetwork
{
    // The books differ in the mirror's last loan. After 90 more, the reader's copy lacks the tree there.
    public static TheoryData<int> Loans => [.. Depth.Pick<int[]>([90], [90], [1, 90])];

    [Theory, MemberData(nameof(Loans))]
    public async Task Two_books_shown_to_two_readers_mark_the_lender_on_a_third_node(int loansShownToReader)
    {
        var signed = await MirrorLoansAsync();
        await Third.StartAsync(Lender.Front.Seen);
        Lender.Back.Lend(136);
        Lender.Back.Lend(loansShownToReader, "repaid");
        await Reader.StartAsync(Lender.Back.Seen);
        await ShowsAsync(Third, Lender.Front);
        await ShowsAsync(Reader, Lender.Back);
        using (var copy = await Reader.Node.Copies.OpenAsync(signed.Key))
            Assert.Equal(loansShownToReader == 1 ? false : null, signed.Fits(copy!.Core));

        // The reader does not trust the witness: the lender's own signatures are the proof.
        await Reader.StopAsync();
        await Reader.StartAsync(
            Joining(Lender.Back.Seen, Witness, Third) with { Trusted = [Lender.NodeDid, Third.Did] });
        foreach (var node in (TestNode[])[Reader, Witness, Third]) await Wait.UntilAsync(() => IsMarkedAsync(node));
        Assert.NotNull(Assert.Single((await HeadsAtAsync(Third))!.Conflicts).Evidence);
        Assert.Contains("CONFLICT", Assert.Single(await Third.Public.ListAsync("networkOrganizations", "warnings")));
        Assert.Equal(139UL, await Witness.Public.ProvenAsync(Lender.Front.Loans, "agg/"));
        Assert.Empty(await Reader.Gate.Get<Cosignatures>().TrustedAsync(Lender.Did));
    }

    [Fact]
    public async Task A_book_that_is_cut_back_marks_the_lender_on_a_later_node_and_the_mirror_keeps_the_rows()
    {
        var signed = await MirrorLoansAsync();
        Lender.Front.CutBack();
        await Witness.Gate.VisitAsync(Lender.NodeDid);
        await Wait.UntilAsync(() => Gauge(Witness.Gate, "conflicts.recent") == 1);
        await Witness.StopAsync();
        await Witness.StartAsync();

        Assert.Equal(signed.TreeHash, await ServedAsync(signed.Key));
        Assert.Equal(signed.LengthBlocks, await Witness.Public.ProvenAsync(Lender.Front.Loans, "agg/"));
        Assert.Equal(Codes.Conflict, await RefusalOfAsync(() => Lender.Back.KeepAsync(Witness)));
        // This node sees a book that was never cut, and comes too late for reports.
        await Third.StartAsync(Joining(Lender.Back.Seen, Witness));
        await Wait.UntilAsync(() => IsMarkedAsync(Third));
    }

    [Fact]
    public async Task A_report_is_verified_and_passed_on_once_also_after_a_restart()
    {
        await Third.StartAsync(Lender.Front.Seen);
        await Reader.StartAsync(Joining(Lender.Front.Seen, Third) with { Trusted = [Lender.NodeDid, Third.Did] });
        await ShowsAsync(Third, Lender.Front);
        await ShowsAsync(Reader, Lender.Front);
        await Reader.Gate.VisitAsync(Third.Did);
        await Third.StopAsync();

        var honest = Lender.Front.Loans.Core;
        Assert.Equal(Codes.Validation, await RefusalOfAsync(() => ReportAsync(honest.Head with { Fork = 1 })));
        Lender.Back.Lend(1);
        var cut = Lender.Back.CutBack().CutHead!;
        await ReportAsync(cut, organization: Third.Did);
        Assert.Null(await HeadsAtAsync(Reader));
        Assert.Equal(1, Reader.Gate.Get<NetworkMetrics>().Refusals["conflict"]);

        await Task.WhenAll(ReportAsync(cut), ReportAsync(cut));
        await Reader.StopAsync();
        await Third.StartAsync();
        await Reader.StartAsync();
        await Wait.UntilAsync(async () => await IsMarkedAsync(Third) && !await WaitsAsync());
        await Third.StopAsync();
        await ReportAsync(cut);
        Assert.False(await WaitsAsync());
        Assert.Single((await HeadsAtAsync(Reader))!.Conflicts);

        Task ReportAsync(LogHead head, string? organization = null) => Lender.Back.CallAsync<ReportConflict.Heard>(
            Reader, "reportConflict", new ReportConflict(organization ?? Lender.Did, Conflict.Of(honest.Key, head)));

        Task<bool> WaitsAsync() =>
            Reader.Gate.Get<AccountsStore>().DoAsync(db => db.ConflictReports.AnyAsync(row => row.Node == Third.Did));
    }

    [Fact]
    public async Task Only_trusted_witnesses_count_with_their_history_and_a_lying_one_marks_nobody()
    {
        await Witness.StartAsync(Waiting);
        var january = await Lender.Front.KeepAsync(Witness);
        Clock.Advance(TimeSpan.FromDays(21));
        var february = await Lender.Front.KeepAsync(Witness);
        var invented = new Ed25519Signer(ScriptedBook.NewKey());
        Lender.Cosignatures = ["junk", Cosignature.Sign(invented, Lender.Did, january.Books, january.IssuedAt).Text];
        await Reader.StartAsync(Joining(Lender.Front.Seen, Witness) with { Trusted = [Lender.NodeDid, Witness.Did] });
        await ShowsAsync(Reader, Lender.Front);
        await Wait.UntilAsync(async () => (await CountedAsync()).SequenceEqual([january.Text, february.Text]));
        await Wait.UntilAsync(() => Reader.Gate.Get<NetworkMetrics>().Refusals.ContainsKey("cosignature"));
        await Reader.Gate.VisitAsync(Lender.NodeDid);
        Assert.Equal([january.Text, february.Text], await CountedAsync());

        var wrong = january.Books[1] with { TreeHash = new string('0', 64) };
        var lie = Cosignature.Sign(Witness.Gate.Get<OwnNetwork>().Signer, Lender.Did, [wrong], february.IssuedAt);
        await Reader.Gate.Get<HeadChecks>().CheckAsync(lie, TestContext.Current.CancellationToken);
        Assert.False(await IsMarkedAsync(Reader));

        async Task<IEnumerable<string>> CountedAsync() =>
            (await Reader.Gate.Get<Cosignatures>().TrustedAsync(Lender.Did)).Select(one => one.Text);
    }

    [Fact]
    public async Task A_witness_of_the_lender_is_asked_again_on_the_next_day()
    {
        await MirrorLoansAsync();
        await Reader.StartAsync(Lender.Back.Seen);
        await ShowsAsync(Reader, Lender.Back);
        await Reader.StopAsync();
        await Reader.StartAsync(Joining(Lender.Back.Seen, Witness));
        Lender.Front.Lend(1);
        await NextDayAsync();
        Lender.Front.Lend(1);
        await NextDayAsync();

        // The lender's other face never grows, so only the witness can have shown the longer head.
        async Task NextDayAsync()
        {
            var signed = (await Lender.Front.KeepAsync(Witness)).Books[1];
            Clock.Advance(TimeSpan.FromDays(1));
            using var copy = await Reader.Node.Copies.OpenAsync(signed.Key);
            await Wait.UntilAsync(() => signed.Fits(copy!.Core) == true);
        }
    }

    /// <summary>The mirror visits the front, copies its loans and signs, without being asked.</summary>
    private async Task<CosignedHead> MirrorLoansAsync()
    {
        Lender.Front.Lend(136);
        Lender.Front.Lend(1, "late");
        await Witness.StartAsync(Lender.Front.Seen with { IsMirror = true });
        await ShowsAsync(Witness, Lender.Front);
        await Wait.UntilAsync(async () => await Witness.Gate.Get<Cosigning>().LastAsync(Lender.Did) is not null);
        return (await Witness.Gate.Get<Cosigning>().LastAsync(Lender.Did))!.Books[1];
    }

    private static NetworkSettings Joining(NetworkSettings settings, params TestNode[] nodes) =>
        settings with { Join = [.. settings.Join, .. nodes.Select(node => node.Address)] };
}
