using System.Text.Json.Nodes;
using Growr.Actors.Marketplace;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Watching;

/// <summary>A real node watches lenders that write what they like.</summary>
[Slow]
public sealed class WatchingTests(WatchingTests.Pair pair) : IClassFixture<WatchingTests.Pair>
{
    private static readonly DateOnly November = new(2025, 11, 1), December = new(2025, 12, 1);

    private readonly ScriptedLender _lender = new ScriptedLender("Hill").Offers("p", "Hens").Reports("p", November, 10);

    private ApiClient Anybody => pair.Reader.Public;

    [Theory]
    [InlineData("not JSON")]
    [InlineData("too large")]
    [InlineData("markup")]
    [InlineData("overflow")]
    public async Task Malformed_rows_hide_only_their_organization_until_they_are_fixed(string fault)
    {
        var other = new ScriptedLender("Lake").Offers("p", "Nets").Reports("p", November, 5);
        await ShowAsync(_lender, other);
        Assert.Equal(["Hens", "Nets"], await ProjectsAsync());
        var refused = Refused();
        if (fault == "not JSON") _lender.Projects.Put(("p/p", "{"));
        if (fault == "too large") _lender.Offers("p", "Hens", row => row["more"] = new string('x', 65_536));
        if (fault == "markup") _lender.Offers("p", "<script>");
        if (fault == "overflow") _lender.Reports("p", December, 9, row => row["repaid"] = "92233720368547758.07");
        await ShowAsync(_lender, other);
        await ShowAsync(_lender, other);
        Assert.Equal(["Nets"], await ProjectsAsync());
        Assert.DoesNotContain(_lender.Did, await Anybody.ListAsync("networkOrganizations(first: 100)", "did"));
        Assert.Empty(await FiguresAsync());
        Assert.Equal(refused + 1, Refused());

        await ShowAsync(_lender.Offers("p", "Ducks").Reports("p", December, 12), other);
        Assert.Equal(["Ducks", "Nets"], await ProjectsAsync());
        Assert.Equal("{warnings:[]}", await Anybody.RecordAsync(_lender, "warnings"));

        long Refused() => pair.Reader.Gate.Get<NetworkMetrics>().Refusals.GetValueOrDefault("row");
    }

    [Fact]
    public async Task A_lender_that_has_used_up_its_space_by_rewriting_rows_is_hidden_and_not_copied_further()
    {
        var (other, gate) = (new ScriptedLender("Lake").Offers("p", "Nets"), pair.Reader.Gate);
        await ShowAsync(_lender, other.Reports("p", November, 5));
        var known = (await gate.Get<KnownOrganizations>().FindAsync(_lender.Did))!;
        await gate.Get<CopySpace>().CountAsync(known.Manifest, CopySpace.OrganizationBytesMax - 50_000);
        await ShowAsync(_lender.Offers("p", "Ducks", row => row["more"] = new string('x', 60_000)), other);
        Assert.Equal(["Ducks", "Nets"], await ProjectsAsync());

        await ShowAsync(_lender.Offers("p", "Geese"), other.Offers("p", "Boats"));

        Assert.Equal(["Boats"], await ProjectsAsync());
        using var copy = await pair.Reader.Node.Copies.OpenAsync(_lender.Projects.Core.Key);
        Assert.False(copy!.Core.HasBlock(_lender.Projects.Core.Head.LengthBlocks - 1));
    }

    [Fact]
    public async Task A_less_than_sign_in_a_name_is_not_markup()
    {
        await ShowAsync(_lender.Offers("p", "Loans <KES 5000"));
        Assert.Equal(["Loans <KES 5000"], await ProjectsAsync());
    }

    [Fact]
    public async Task A_core_that_is_not_a_book_and_a_deeply_nested_row_break_no_list()
    {
        var (junk, deep) = (new ScriptedLender("Junk").Offers("p", "Junk"), new string('[', 75) + new string(']', 75));
        junk.Loans.Append([new byte[] { 255, 255, 255 }]);
        _lender.Offers("p", "Hens", row => row["more"] = JsonNode.Parse(deep, null, new() { MaxDepth = 80 }));
        await ShowAsync(_lender, junk);
        Assert.Contains("Hens", Assert.Single(await Anybody.ListAsync("networkProjects", "row")));
    }

    [Fact]
    public async Task Only_projects_and_figures_are_copied_and_proven()
    {
        for (var loan = 0; loan < 300; loan++) _lender.Loans.Put(($"l/p/{loan:000}", "{}"));
        await ShowAsync(_lender);
        using var copy = await pair.Reader.Node.Copies.OpenAsync(_lender.Loans.Core.Key);
        Assert.InRange(Enumerable.Range(0, 303).Count(block => copy!.Core.HasBlock((ulong)block)), 2, 30);
        Assert.Equal(303UL, await Anybody.ProvenAsync(_lender.Loans, "agg/"));
        Assert.Equal(303UL, await Anybody.ProvenAsync(_lender.Loans, "agg/p/"));
        Assert.Null(await Anybody.ProvenAsync(_lender.Loans, "l/"));
    }

    [Fact]
    public async Task Projects_are_filtered_and_paged_although_they_have_one_key()
    {
        await ShowAsync(_lender, new ScriptedLender("Lake", "UG").Offers("p", "Nets", row => row["funding"] = null)
            .Offers("q", "Boats", row => row["status"] = "CLOSED"));
        foreach (var (filter, found) in ((string, string)[])
        [
            ("country: \"UG\"", "Nets"), ("text: \"hEN\"", "Hens"), ("openForFunding: false", "Nets"),
            ("tranche: SENIOR", "Hens"), ("currency: \"USD\"", ""), ("sdg: 3", ""), ("maxRate: \"19\"", ""),
            ("sector: \"farming\"", "Hens Nets"),
        ])
            Assert.Equal(found, string.Join(' ', await Anybody.ListAsync($"networkProjects({filter})", "name")));
        var page = await Anybody.FieldAsync("networkProjects(first: 1) { pageInfo { endCursor } }");
        var cursor = page.GetProperty("pageInfo").GetProperty("endCursor");
        Assert.Single(await Anybody.ListAsync($"networkProjects(after: \"{cursor}\")", "name"));
    }

    [Fact]
    public async Task What_a_lender_changes_withdraws_or_takes_away_is_remembered()
    {
        await ShowAsync(_lender);
        await ShowAsync(_lender.Reports("p", November, 11));
        _lender.Projects.Put(("p/p", """{"key":"p","status":"WITHDRAWN","v":1}"""));
        await ShowAsync(_lender.Offers("q", "Ducks"));
        Assert.Equal(["Ducks"], await ProjectsAsync());
        await ShowAsync();
        Assert.Empty(await ProjectsAsync());
        Assert.Equal(["""[{"loans":11}]"""], await FiguresAsync());
        Assert.Equal("{warnings:[RESTATED,WITHDREW,GONE]}", await Anybody.RecordAsync(_lender, "warnings"));
    }

    [Fact]
    public async Task A_new_book_replaces_the_rows_of_the_old_one()
    {
        await ShowAsync(_lender);
        _lender.Loans = new();
        await ShowAsync(_lender.Reports("p", December, 7));
        Assert.Equal(["""[{"loans":7}]"""], await FiguresAsync());
        Assert.Equal("{warnings:[RESTARTED,RESTATED]}", await Anybody.RecordAsync(_lender, "warnings"));
    }

    [Fact]
    public async Task A_second_history_takes_a_lender_out_of_the_sums_and_the_first_stays_provable()
    {
        await ShowAsync(_lender);
        _lender.Loans = new(_lender.Loans.Keys);
        await ShowAsync(_lender.Reports("p", November, 99).Reports("p", December, 99));
        Assert.Equal("{score:0,warnings:[CONFLICT]}", await Anybody.RecordAsync(_lender, "score warnings"));
        Assert.Empty(await FiguresAsync());
        Assert.Empty(await Anybody.ListAsync("networkProjects(openForFunding: true)", "name"));
        Assert.Equal(3UL, await Anybody.ProvenAsync(_lender.Loans, "agg/"));
    }

    [Fact]
    public async Task A_blocked_node_vanishes_from_lists_and_from_the_disk()
    {
        await ShowAsync(_lender);
        await TrustAsync("BLOCKED");
        Assert.Empty(await ProjectsAsync());
        Assert.Empty(await FiguresAsync());
        Assert.Empty(await Anybody.ListAsync("networkOrganizations", "did"));
        Assert.Null(await Anybody.ProvenAsync(_lender.Loans, "agg/"));
        await pair.Reader.Gate.Get<BlockedRows>().RunNowAsync(default);
        Assert.Null(await pair.Reader.Node.Copies.OpenAsync(_lender.Loans.Core.Key));

        await TrustAsync("UNKNOWN");
        await ShowAsync(_lender);
        Assert.Equal(["Hens"], await ProjectsAsync());

        async Task TrustAsync(string trust) => await (await pair.Reader.OperatorAsync()).DataAsync($$"""
            mutation { setNodeTrust(commandId: "{{trust}}", did: "{{pair.Peer.Did}}", trust: {{trust}}) { did } }
            """);
    }

    [Fact]
    public async Task The_organizations_of_a_node_that_is_not_trusted_share_its_room()
    {
        await ShowAsync(_lender);
        var (rows, next) = (pair.Reader.Gate.Get<WatchedRows>(), new ScriptedLender("Next"));
        Assert.False(await HasRoomAsync(pair.Peer.Did));
        Assert.True(await HasRoomAsync("another"));

        Task<bool> HasRoomAsync(string node) =>
            rows.HasRoomAsync(OrganizationManifest.ReadStored(next.ManifestAt(node)), WatchedRows.NodeBytesMax);
    }

    private async Task ShowAsync(params ScriptedLender[] lenders)
    {
        pair.Peer.Show(lenders);
        await pair.Reader.Gate.VisitAsync(pair.Peer.Did);
        Assert.DoesNotContain("failed", pair.Reader.Log.ToString());
    }

    private Task<List<string>> ProjectsAsync() => Anybody.ListAsync("networkProjects", "name");

    private Task<List<string>> FiguresAsync() =>
        Anybody.ListAsync($"publicFigures(network: true, organizationDid: \"{_lender.Did}\")", "months { loans }");

    public sealed class Pair : IAsyncLifetime
    {
        internal ScriptedNode Peer { get; private set; } = null!;

        internal TestNode Reader { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            var clock = new DemoClock(new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
            Peer = await ScriptedNode.StartAsync(clock);
            Peer.Show();
            Reader = await new TestNode(clock)
                .StartAsync(Watcher.Of(Peer) with { Trusted = [], Watch = WatchedNodes.All });
        }

        public async ValueTask DisposeAsync()
        {
            await Reader.DisposeAsync();
            await Peer.DisposeAsync();
        }
    }
}
