using Growr.Actors.Common;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Witnessing;

[Slow]
public sealed class MirrorTests(PostgresServer server) : WitnessedNetwork
{
    private TwoFacedLender.Face Front => Lender.Front;

    [Theory, InlineData(false), InlineData(true), Requires(Need.PostgreSql)]
    public async Task What_a_vanished_lender_handed_over_stays_until_its_node_is_blocked(bool isPostgres)
    {
        Database = isPostgres ? await server.NewDatabaseAsync() : null;
        await Witness.StartAsync(Waiting);
        var (signed, loans) = (new List<Cosignature>(), Front.Loans.Core);
        foreach (var days in (int[])[0, 1, 20, 1, 1])
        {
            Clock.Advance(TimeSpan.FromDays(days));
            Front.Lend(3);
            signed.Add(Assert.Single((await Task.WhenAll(KeepAsync(), KeepAsync())).DistinctBy(one => one.Text)));
        }
        Assert.Equal(new(loans.Key, 17, loans.Head.TreeHash.ToHex()), signed[^1].Books[1]);
        await Witness.Gate.VisitAsync(Lender.NodeDid);
        Assert.Equal(17UL, await Witness.Public.ProvenAsync(Front.Loans, "agg/"));

        await Witness.StopAsync();
        Clock.Advance(TimeSpan.FromDays(400));
        await Witness.StartAsync(Waiting with { Trusted = [] });
        Assert.Equal([signed[4].Text], (await HeadsAtAsync(Witness))!.Cosignatures);
        var history = (await HeadsAtAsync(Witness, history: true))!.Cosignatures;
        Assert.Equal([signed[4].Text, signed[2].Text, signed[0].Text], history);
        Assert.Equal(loans.Head.TreeHash.ToHex(), await ServedAsync(loans.Key));
        Assert.Single(await ManifestsAsync("manifests"));
        Assert.Single(await ManifestsAsync("organizations"));

        await (await Witness.OperatorAsync()).DataAsync(
            $$"""mutation { setNodeTrust(commandId: "block", did: "{{Lender.NodeDid}}", trust: BLOCKED) { did } }""");
        await Wait.UntilAsync(() => Gauge(Witness.Gate, "mirror.used") == 0);
        Assert.Null(await ServedAsync(loans.Key));
        Assert.Null(await Witness.Node.Copies.OpenAsync(loans.Key));
        Assert.Null(await HeadsAtAsync(Witness));
        Assert.Empty(await Witness.Gate.Get<Cosignatures>().TrustedAsync(Lender.Did));
        Assert.Empty(await ManifestsAsync("manifests"));
        Assert.Equal(Codes.NotFound, await RefusalOfAsync(() => ManifestsAsync("organizations")));
    }

    [Fact]
    public async Task A_full_mirror_stops_raises_an_alarm_keeps_what_it_has_and_goes_on_with_more_room()
    {
        await Witness.StartAsync(Waiting with { MirrorBytesMax = 10_000 });
        var first = await KeepAsync();
        Front.Lend(10, new string('x', 1_000));
        Assert.Equal(Codes.LimitExceeded, await RefusalOfAsync(KeepAsync));
        await Wait.UntilAsync(() => Gauge(Witness.Gate, "mirror.stopped") == 1);
        Assert.Equal([first.Text], (await HeadsAtAsync(Witness))!.Cosignatures);
        using (var copy = await Witness.Node.Copies.OpenAsync(Front.Loans.Core.Key))
            Assert.Equal(2UL, copy!.Core.ContiguousLengthBlocks);

        await Witness.StopAsync();
        await Witness.StartAsync(Waiting);
        Assert.Equal(12UL, (await KeepAsync()).Books[1].LengthBlocks);
        await Wait.UntilAsync(() => Gauge(Witness.Gate, "mirror.stopped") == 0);
    }

    [Fact]
    public async Task A_call_that_runs_out_of_time_gives_no_cosignature_and_the_next_one_goes_on()
    {
        var mirror = (await Witness.StartAsync(Waiting)).Gate.Get<Mirror>();
        await KeepAsync();
        var (usual, withheld) = (mirror.CallTimeMax, Front.Loans.Core);
        Front.Lend(9);
        Lender.Back.Lend(9);
        withheld.Commit(Feed.PlanClear(withheld, new(5, 6)));
        mirror.CallTimeMax = TimeSpan.FromMilliseconds(300);
        Assert.Equal(new Kept(), await Front.CallAsync<Kept>(Witness, "keep", new Keep(Lender.Did)));
        mirror.CallTimeMax = usual;
        Assert.Equal(11UL, (await Lender.Back.KeepAsync(Witness)).Books[1].LengthBlocks);
    }

    [Fact]
    public async Task Only_a_watched_node_has_its_own_organization_kept_and_no_plain_book_beside_it()
    {
        await using TwoFacedLender other = await TwoFacedLender.StartAsync(Clock),
            stranger = await TwoFacedLender.StartAsync(Clock);
        await Witness.StartAsync(Waiting with { Trusted = [Lender.NodeDid, other.NodeDid] });
        await other.Front.KeepAsync(Witness);
        await KeepAsync();
        Assert.Equal(Codes.Forbidden, await RefusalOfAsync(() => stranger.Front.KeepAsync(Witness)));
        Assert.Equal(Codes.Forbidden, await AskAsync("keep", new Keep(Lender.Did), greets: false));
        Assert.Equal(Codes.NotFound, await AskAsync("keep", new Keep(other.Did)));
        Assert.Equal(Codes.Validation, await AskAsync("heads", new GetHeads([.. Enumerable.Repeat("a", 101)])));

        var ofInvestors = new ScriptedBook().Core;
        Front.Peer.Share(ofInvestors);
        Assert.Equal(Codes.Validation, await RefusalOfAsync(() => Front.KeepAsync(Witness, ofInvestors.Key)));
        Assert.Null(await ServedAsync(ofInvestors.Key));

        Task<string> AskAsync(string method, object request, bool greets = true) =>
            RefusalOfAsync(() => Front.CallAsync<Kept>(Witness, method, request, greets));
    }

    [Fact]
    public async Task A_mirror_signs_no_other_history_after_it_lost_its_copy_or_a_race()
    {
        await Witness.StartAsync(Waiting);
        await KeepAsync();
        await using var loser = Witness.Gate.Get<AccountsStore>().Db();
        var stop = TestContext.Current.CancellationToken;
        (await loser.MirroredBooks.FindAsync([Lender.Did, Front.Loans.Core.Key.ToId()], stop))!.SignedHash = "other";
        Front.Lend(3, "late");
        var signed = await KeepAsync();
        await Assert.ThrowsAsync<DbUpdateConcurrencyException>(() => loser.SaveChangesAsync(stop));

        await Witness.Node.Copies.DeleteAsync(Front.Loans.Core.Key);
        Lender.Back.Lend(5, "repaid");
        Assert.Equal(Codes.Conflict, await RefusalOfAsync(() => Lender.Back.KeepAsync(Witness)));
        Assert.Equal([signed.Text], (await HeadsAtAsync(Witness))!.Cosignatures);
    }

    [Fact]
    public async Task A_history_that_is_too_long_for_one_answer_is_read_in_several()
    {
        await using TwoFacedLender second = await TwoFacedLender.StartAsync(Clock),
            third = await TwoFacedLender.StartAsync(Clock);
        TwoFacedLender[] all = [Lender, second, third];
        await Witness.StartAsync(Waiting with { Trusted = [.. all.Select(one => one.NodeDid)] });
        foreach (var lender in all) await FillAsync(await lender.Front.KeepAsync(Witness));
        await Reader.StartAsync(TestNetwork.Trusting(Witness.Node));
        await Reader.Gate.VisitAsync(Witness.Did);

        var told = await Reader.Gate.Get<Visits>().RunAsync(
            Witness.Did,
            visit => Reader.Gate.Get<Heads>().ReadAsync(visit, all.Select(one => one.Did), hasHistory: true),
            TestContext.Current.CancellationToken);
        Assert.Equal(3, told.Count);

        Task FillAsync(Cosignature last) => Witness.Gate.Get<AccountsStore>().DoAsync(async db =>
        {
            var (signer, books) = (Witness.Gate.Get<OwnNetwork>().Signer, Enumerable.Repeat(last.Books[0], 64));
            foreach (var at in Enumerable.Range(1, 100).Select(months => last.IssuedAt.AddMonths(-months)))
                await Cosignatures.KeepAsync(db, Cosignature.Sign(signer, last.Organization, [.. books], at));
            return true;
        });
    }

    private Task<Cosignature> KeepAsync() => Front.KeepAsync(Witness);

    private async Task<IReadOnlyList<string>> ManifestsAsync(string method) => (await Front.CallAsync<ManifestTexts>(
        Witness, method, new { ids = new[] { Lender.NodeDid }, node = Lender.NodeDid }, greets: false)).Manifests;
}
