using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Network.Guests;
using Growr.Features.Network.Remote;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>What thirty years between a fund and a lender add up to.</summary>
[Slow]
public sealed class LongInvestmentTests(TwoNodes nodes) : IClassFixture<TwoNodes>
{
    [Fact]
    public async Task A_statement_with_thirty_years_of_weekly_yield_arrives_in_parts()
    {
        var deal = await nodes.UpToAsync(Move.Fund);
        State(deal, said => [said with { Entries = [.. said.Entries, .. Yields(said, 30 * 52 * 2)] }]);
        await deal.UntilAsync(async () => (await LatestAsync(deal)).Entries.Count == 1 + 30 * 52 * 2);
        Assert.DoesNotContain("BAD_ANSWER", deal.Warnings);
        Assert.InRange((await LatestAsync(deal)).Sign(nodes.Signer).Length, StatementParts.CharsMax + 50_000, 8 << 20);
        nodes.Instead = null;
    }

    [Fact]
    public async Task Projects_that_have_ended_make_room_for_new_ones()
    {
        var deal = await nodes.UpToAsync(Move.Request);
        State(deal, said => [said, .. Ended(said, RemoteIntents.ProjectsMax)]);
        await WarnsAsync(deal, "BAD_ANSWER", "MANY_PROJECTS");

        var longAgo = nodes.Clock.GetUtcNow().AddDays(-31);
        await nodes.Fund.Gate.Get<AccountsStore>().ChangeAsync(db => db.RemoteIntents
            .Where(row => row.Project == "Ended")
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.CreatedAt, longAgo)));
        await WarnsAsync(deal);
        Assert.Equal(RemoteIntents.ProjectsMax, await nodes.Fund.Gate.Get<AccountsStore>()
            .DoAsync(db => db.RemoteIntents.CountAsync(row => row.Project == "Ended")));
        nodes.Instead = null;
    }

    [Fact]
    public async Task Many_rounds_warn_the_investor_and_too_many_are_refused()
    {
        var deal = await nodes.UpToAsync(Move.Fund);
        Assert.DoesNotContain("NEAR_LIMIT", deal.Warnings);

        State(deal, said => [WithRounds(said, 1_600)]);
        await deal.UntilAsync(() => deal.Warnings.Contains("NEAR_LIMIT"));
        Assert.DoesNotContain("BAD_ANSWER", deal.Warnings);

        State(deal, said => [WithRounds(said, 2_001)]);
        await deal.UntilAsync(() => deal.Warnings.Contains("BAD_ANSWER"));
        nodes.Instead = null;

        static Statement WithRounds(Statement said, int count) => said with
        {
            Intents = [.. Enumerable.Range(1, count - 1).Select(Withdrawn), said.Intents[0]],
        };

        static StatedIntent Withdrawn(int number) => new(new($"old.{number}"), IntentStatus.Withdrawn);
    }

    [Fact]
    public async Task The_statements_of_all_projects_at_a_lender_count_together()
    {
        var deal = await nodes.UpToAsync(Move.Fund);
        var store = nodes.Fund.Gate.Get<AccountsStore>();
        var id = deal.Id;
        var own = await store.DoAsync(db => db.RemoteIntents.AsNoTracking().SingleAsync(row => row.Id == id));
        Assert.InRange(own.StatementChars, 1_000, 20_000);
        var funded = (await nodes.Fund.Gate.Get<RemoteIntents>().FundedAsync()).Single(one => one.Row.Id == id);
        var facts = await nodes.Fund.Gate.Get<RemoteLines>().FactsAsync(funded);
        Assert.Equal(new Fullness(funded.Row.StatementChars, Statement.CharsMax),
            facts.Limits.Single(limit => limit.Name == LedgerLimits.StatementSize).Fullness);

        // With the length of the first statement, this is 80 % of what a visit can fetch.
        await store.DoAsync(db => Task.FromResult(db.RemoteIntents.Add(new()
        {
            Id = Ids.NewRandom(),
            HolderId = own.HolderId,
            OrganizationDid = own.OrganizationDid,
            ProjectKey = "long",
            Project = "Long",
            Currency = "KES",
            CreatedAt = own.CreatedAt,
            StatementChars = 25_600_000 - 1_000,
        }).Entity));

        var seen = await deal.Investor.AskAsync($"remoteIntent(id: \"{id}\") {{ ledger {{ warnings {{ about }} }} }}");
        var warnings = seen.GetProperty("ledger").GetProperty("warnings").EnumerateArray();
        Assert.Contains("ALL_STATEMENTS", warnings.Select(warning => warning.Text("about")));
    }

    [Fact]
    public async Task A_settled_investment_takes_no_room_for_a_statement_that_only_has_a_new_date()
    {
        var deal = await nodes.UpToAsync(Move.RepayRest);
        await nodes.VisitAsync();
        var count = await CountAsync();

        nodes.Lie(deal, said => said with { Returns = said.Returns! with { On = said.Returns.On.AddDays(1) } });
        await nodes.VisitAsync();
        Assert.Equal(count, await CountAsync());

        nodes.Lie(deal, said => said with { Returns = said.Returns! with { Lost = new(100, said.Currency) } });
        await deal.UntilAsync(async () => await CountAsync() == count + 1);
        nodes.Instead = null;

        async Task<int> CountAsync() =>
            (await deal.Investor.ListAsync($"remoteStatements(id: \"{deal.Id}\")", "heardAt")).Count;
    }

    [Fact]
    public void A_part_goes_only_to_its_investor()
    {
        var answers = new LongAnswers(nodes.Clock);
        var parts = answers.Fit(new("heron"), [new string('a', StatementParts.CharsMax), "b"]).Parts!;
        Assert.Throws<RefusedError>(() => answers.PartOf(new("other"), parts.Id, 0));
        Assert.Throws<RefusedError>(() => answers.PartOf(new("heron"), parts.Id, parts.Count));
        Assert.Equal(" b", answers.PartOf(new("heron"), parts.Id, 1));
    }

    /// <summary>The lender signs other statements. Its own desk hands out their parts.</summary>
    private void State(Investment deal, Func<Statement, IEnumerable<Statement>> instead)
    {
        var did = deal.Seen.Text("investorDid")!;
        var guest = nodes.Lender.Gate.Get<GuestAccounts>().IdOf(new(nodes.Office.Id), did);
        nodes.Instead = async (call, honest) =>
        {
            var answer = await honest();
            if (call.Investor != did || answer is not CallAnswer.Value(var json)
                || JsonNode.Parse(json.Span)!["statements"] is not JsonArray { Count: 1 } texts)
                return answer;
            var signed = instead(Statement.ReadStored($"{texts[0]}")).Select(one => one.Sign(nodes.Signer));
            var sent = nodes.Lender.Gate.Get<LongAnswers>().Fit(guest, [.. signed]);
            return new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(sent, PeerJson.Options));
        };
    }

    // The investment is asked for by its ID, because the list has several pages.
    private Task WarnsAsync(Investment deal, params string[] codes) => Wait.UntilAsync(async () =>
    {
        await nodes.VisitAsync();
        var seen = await deal.Investor.AskAsync($"remoteIntent(id: \"{deal.Id}\") {{ warnings }}");
        return seen.GetProperty("warnings").EnumerateArray().Select(code => $"{code}").SequenceEqual(codes);
    });

    private static async Task<Statement> LatestAsync(Investment deal)
    {
        var seen = await deal.Investor.AskAsync($"remoteIntent(id: \"{deal.Id}\") {{ statement }}");
        return Statement.ReadStored(seen.Text("statement")!);
    }

    private static IEnumerable<StatedEntry> Yields(Statement said, int count) =>
        Enumerable.Range(0, count).Select(number => said.Entries[0] with
        {
            Key = new($"yield-{number:D20}"),
            PaymentType = FundingDirection.Outgoing,
            Kind = FundingKind.Yield,
            Amount = new Money(100, said.Currency),
            Proof = $"FT{number:D20}",
            Receipt = null,
        });

    private static IEnumerable<Statement> Ended(Statement said, int count) =>
        Enumerable.Range(0, count).Select(number => said with
        {
            Project = JsonSerializer.SerializeToElement(new { key = $"p{number}", name = "Ended", currency = "KES" }),
            Intents = [new(said.Intents[0].Id, IntentStatus.Withdrawn)],
        });
}
