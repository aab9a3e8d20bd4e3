using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Network.Hosts;

[Slow]
public sealed class ForgedConflictTests : TwoHosts
{
    private const string Standing = "score warnings", Restarted = "{score:6,warnings:[RESTARTED]}";

    [Theory, InlineData("fork"), InlineData("cut"), InlineData("invent")]
    public async Task A_proof_that_the_former_host_makes_changes_no_score_and_is_not_passed_on(string how)
    {
        var witness = await WitnessAsync();
        Old.Show();
        New.Show(Moved);
        await witness.ShowsAsync(Moved, Standing, Restarted);

        await ReportAsync(witness, Forge(how));
        Assert.Equal(Restarted, await witness.RecordAsync(Lender, Standing));
        await witness.RestartAsync();
        await ReportAsync(witness, Forge(how));

        Assert.Equal(Restarted, await witness.RecordAsync(Lender, Standing));
        Assert.Empty(await ServedAsync(witness));
        Assert.True(Assert.Single(await witness.ProofsAsync("isSetAside")).GetProperty("isSetAside").GetBoolean());
        await ReportAsync(witness, CutBack(Moved));
        Assert.Contains("CONFLICT", await witness.RecordAsync(Lender, Standing));
        Assert.Single(await ServedAsync(witness));
    }

    [Fact]
    public async Task A_node_that_the_former_host_introduces_does_not_win_the_move()
    {
        var (accomplice, reader) = (await HostAsync(), Node());
        Old.Introduced = [accomplice.Did];
        Old.Show(Lender);
        await reader.StartAsync([.. Hosts, accomplice.Address], [Old.Did, New.Did]);
        await reader.ReadsAsync(Lender);
        accomplice.Show(Reporting(Lender.Moved()));
        await reader.SeesListingAsync(accomplice);

        Old.Show();
        await Wait.UntilAsync(async () =>
            (await reader.RecordAsync(Lender, "warnings")).Contains("GONE") || await reader.HostAsync() != Old.Did);
        await reader.RestartAsync();
        Assert.Equal(Old.Did, await reader.HostAsync());

        New.Show(Moved);
        await reader.ReadsAsync(Moved);
    }

    [Fact]
    public async Task Readers_follow_the_witness_although_the_former_host_goes_on_and_shows_a_cut_book()
    {
        var (witness, accomplice, reader, late) = (await WitnessAsync(), await HostAsync(), Node(), Node());
        Old.Introduced = [accomplice.Did];
        Old.Show(Lender);
        await reader.StartAsync([.. Hosts, accomplice.Address, witness.Address], [witness.Did, Old.Did]);
        await reader.ShowsAsync(Lender, "score", "{score:6}");
        accomplice.Show(Reporting(Lender.Moved()));
        New.Show(Moved);
        await reader.SeesListingAsync(accomplice);
        await reader.SeesListingAsync(New);

        await witness.AcceptAsync(Lender, New);
        await witness.ReadsAsync(Moved);
        await reader.ShowsAsync(Moved, Standing, Restarted);
        Assert.Equal(New.Did, await reader.HostAsync());

        // The late reader meets the former host first, because the new one lists nothing for a while.
        New.Show();
        CutBack(Lender);
        Old.Show(Lender);
        await late.StartAsync([.. Hosts, witness.Address], [witness.Did]);
        await Wait.UntilAsync(async () => await late.ProofsAsync("book") is [_]);
        Assert.DoesNotContain("CONFLICT", await late.RecordAsync(Lender, Standing));
        New.Show(Moved);
        await late.ShowsAsync(Moved, Standing, Restarted);
    }

    [Fact]
    public async Task A_lender_that_shows_two_histories_and_moves_at_once_is_caught_by_the_reader_alone()
    {
        var (witness, reader) = (await WitnessAsync(), Node());
        New.Show(Moved);
        await witness.AcceptAsync(Lender, New);
        var other = Reporting(Lender.Forked(), loans: 99);
        Old.Show(other);
        New.Show();
        await reader.StartAsync([Old.Address], [Old.Did, New.Did, witness.Did]);
        await reader.ReadsAsync(other);
        New.Show(Moved);
        await reader.StartAsync(Hosts, [Old.Did, New.Did, witness.Did]);
        await reader.AcceptAsync(Lender, New);

        // The witness's newest signature is now later than the reader's change of host.
        await NextSecondAsync();
        New.Show(Reporting(Moved, loans: 11));
        await witness.ReadsAsync(Moved);
        await reader.StartAsync([.. Hosts, witness.Address], [Old.Did, New.Did, witness.Did]);

        await Wait.ForAsync(() => reader.RecordAsync(Lender, Standing), record => record.Contains("[CONFLICT"));
        await Wait.UntilAsync(async () => await witness.ProofsAsync("book") is [_]);
        Assert.DoesNotContain("CONFLICT", await witness.RecordAsync(Lender, Standing));
    }

    [Fact]
    public async Task A_fork_that_only_a_slower_witness_gets_from_the_former_host_does_not_count()
    {
        var (witness, reader, forked) = (await WitnessAsync(), Node(), Reporting(Lender.Forked()));
        await witness.StopAsync();
        Old.Show(Reporting(Lender, loans: 11));
        await reader.StartAsync(Hosts, [Old.Did, New.Did, witness.Did]);
        await reader.ReadsAsync(Lender);
        New.Show(Moved);
        await reader.AcceptAsync(Lender, New);
        await NextSecondAsync();

        Old.Show(Reporting(forked, loans: 99));
        await witness.RestartAsync();
        await witness.ReadsAsync(forked);
        await reader.StartAsync([.. Hosts, witness.Address], [Old.Did, New.Did, witness.Did]);
        await Wait.ForAsync(() => reader.RecordAsync(Lender, "cosignatures"), record => record.Contains("ey"));
        await ReportAsync(witness, CutBack(forked));
        Assert.Single(await ServedAsync(witness));
        await reader.RestartAsync();

        await Wait.UntilAsync(async () => await reader.ProofsAsync("book") is [_]);
        Assert.DoesNotContain("CONFLICT", await reader.RecordAsync(Lender, Standing));
    }

    [Fact]
    public async Task A_conflict_from_before_the_move_stays_and_reaches_a_late_reader_until_the_operator_decides()
    {
        var (witness, late) = (await WitnessAsync(), Node());
        await ReportAsync(witness, Forge("fork"));
        Old.Show();
        New.Show(Moved);
        await Wait.UntilAsync(async () => await witness.HostAsync() == New.Did);
        await late.StartAsync([New.Address, witness.Address], [witness.Did]);

        foreach (var node in (Follower[])[witness, late])
            await node.ShowsAsync(Lender, Standing, "{score:0,warnings:[CONFLICT,RESTARTED]}");
        await NextSecondAsync();
        var keeping = $"organizationDid: \"{Lender.Did}\", reason: \"It was its host.\", keepsMonths: true";
        await late.DoAsync("acceptNewBooks", keeping);
        await late.ShowsAsync(Lender, Standing, "{score:6,warnings:[RESTARTED,FORMER_CONFLICT]}");

        // A book that was written at the present host is the lender's own fault, also once it is closed.
        await ReportAsync(late, CutBack(Moved));
        await late.ShowsAsync(Lender, "score", "{score:0}");
        New.Show(Reporting(Moved.Moved()));
        await Wait.ForAsync(() => late.Public.ListAsync("networkOrganizations", "books { closedAt }"),
            books => books[0].Split("closedAt").Length == 5);
        var refused = Account.Mutation("acceptNewBooks", keeping, "{ __typename }");
        Assert.Equal("ILLEGAL_STATE", await (await late.OperatorAsync()).CodeAsync(refused));
    }

    [Fact]
    public async Task A_restored_mirror_that_has_forgotten_the_move_counts_no_proof_until_its_operator_has_chosen()
    {
        var (witness, mirror) = (await WitnessAsync(), Node());
        await mirror.StartAsync([.. Hosts, witness.Address], [Old.Did, New.Did, witness.Did], isMirror: true);
        await mirror.ShowsAsync(Lender, "score", "{score:6}");
        await mirror.OperatorAsync();
        await mirror.BackUpAsync();
        New.Show(Moved);
        foreach (var node in (Follower[])[witness, mirror]) await node.AcceptAsync(Lender, New);
        await witness.ReadsAsync(Moved);

        await mirror.RestoreAsync();
        await ReportAsync(mirror, Forge("fork"));

        await mirror.ShowsAsync(Lender, Standing, "{score:6,warnings:[OTHER_HOST]}");
        Assert.Empty(await ServedAsync(mirror));
        // Whoever stays with the old host holds it to both of its histories.
        await PageClient.Of(await mirror.OperatorAsync()).DoAsync("node/network", $"keep:{Lender.Did}");
        await mirror.ShowsAsync(Lender, Standing, "{score:0,warnings:[CONFLICT]}");
    }

    [Fact]
    public async Task A_witness_that_is_restored_leads_no_reader_back_but_one_that_undoes_its_choice_does()
    {
        var (witness, reader) = (await WitnessAsync(), Node());
        await reader.StartAsync([.. Hosts, witness.Address], [witness.Did]);
        await reader.ShowsAsync(Lender, "score", "{score:6}");
        await witness.OperatorAsync();
        await witness.BackUpAsync();
        New.Show(Moved);
        await witness.AcceptAsync(Lender, New);
        await reader.ReadsAsync(Moved);
        await witness.AcceptAsync(Lender, Old);
        await reader.ReadsAsync(Lender);
        await witness.AcceptAsync(Lender, New);
        await reader.ReadsAsync(Moved);

        await witness.RestoreAsync();
        await NextSecondAsync();
        var marker = Reporting(new ScriptedLender("Marker").Offers("p", "Hens"));
        Old.Show(Reporting(Lender, loans: 11), marker);
        await witness.ShowsAsync(marker, "witnessedMonths", "{witnessedMonths:1}");
        await reader.RestartAsync();
        await reader.ShowsAsync(marker, "witnessedMonths", "{witnessedMonths:1}");

        Assert.Contains(New.Did, await reader.Public.ListAsync("networkOrganizations", "nodeDid"));
    }

    [Fact, Requires(Need.Build)]
    public async Task Data_of_1_5_0_keeps_scores_and_conflicts_and_protects_an_earlier_move_also_at_a_reader_of_1_5_0()
    {
        var program = await ReleasedProgram.FindAsync(ReleasedProgram.LastOfVersion1);
        var (witness, reader) = (await WitnessAsync(program), Node(program));
        var cheat = Reporting(new ScriptedLender("Cheat").Offers("p", "Hens"));
        New.Show(Moved, cheat);
        await witness.AcceptAsync(Lender, New);
        await witness.ShowsAsync(Moved, Standing, Restarted);
        await witness.ReadsAsync(cheat);
        CutBack(cheat);
        New.Show(Moved, cheat);
        await witness.ShowsAsync(cheat, Standing, "{score:0,warnings:[CONFLICT]}");

        await witness.UpgradeAsync();
        await ReportAsync(witness, Forge("fork"));
        // A reader of 1.5.0 stays with whichever host it meets first.
        Old.Show();
        await reader.StartAsync([New.Address, witness.Address], [witness.Did]);

        foreach (var node in (Follower[])[witness, reader])
        {
            await node.ShowsAsync(cheat, Standing, "{score:0,warnings:[CONFLICT]}");
            await node.ShowsAsync(Lender, Standing, Restarted);
        }

        // Whoever tells 1.5.0 directly still ruins the score there.
        await ReportAsync(reader, Forge("fork"));
        Assert.Contains("CONFLICT", await reader.RecordAsync(Lender, Standing));
    }
}
