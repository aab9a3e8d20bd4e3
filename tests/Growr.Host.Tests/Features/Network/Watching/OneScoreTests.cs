using System.Text.Json.Nodes;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Network.Watching;

[Slow]
public sealed class OneScoreTests
{
    private const string Fields = "score quality witnessedMonths book length";

    [Fact]
    public async Task Two_nodes_and_the_command_give_one_score_also_when_the_lender_hides_a_month_and_vanishes()
    {
        var clock = new DemoClock(new(2025, 1, 12, 9, 0, 0, TimeSpan.Zero));
        await using var peer = await ScriptedNode.StartAsync(clock);
        await using TestNode mirror = new(clock), early = new(clock), late = new(clock);
        var lender = new ScriptedLender("Hill").Offers("p", "Hens");
        var shorter = new ScriptedLender("Hill") { Loans = new(lender.Loans.Keys) };
        peer.Witnesses = [mirror.Did];
        peer.Show(lender);
        var direct = TestNetwork.Usual with { Join = [peer.Address], Trusted = [peer.Did] };
        await mirror.StartAsync(direct with { IsMirror = true });
        await mirror.Gate.VisitAsync(peer.Did);
        for (var month = 1; month <= 3; month++)
        {
            clock.GoTo(new(2025, month + 1, 2));
            if (month < 3) shorter.Reports("p", new(2025, month, 1), 10);
            lender.Reports("p", new(2025, month, 1), 10, month < 3 ? null : row => row["onTimePercent"] = 45);
            peer.Show(lender);
            await mirror.Gate.VisitAsync(peer.Did);
        }

        lender.Loans = shorter.Loans;
        peer.Show(lender);
        var reader = direct with { Join = [peer.Address, mirror.Address], Trusted = [peer.Did, mirror.Did] };
        var expected = $"{{score:17,quality:70,witnessedMonths:4,book:{lender.Loans.Core.Key.ToId()},length:5}}";
        await AgreesAsync(await early.StartAsync(reader));
        peer.Vanish();
        // A visit that is still under way would be signed with the later day.
        await mirror.Gate.VisitAsync(peer.Did);
        clock.Advance(TimeSpan.FromDays(5));
        await AgreesAsync(await late.StartAsync(reader));
        await AgreesAsync(mirror);
        Assert.StartsWith("2025-04-02", Assert.Single(await late.Public.ListAsync("networkProjects", "seenAt")));

        string[] command = ["network", "reputation", "--peer", $"127.0.0.1:{mirror.Address.Port}", "--trust"];
        var printed = JsonObject.Create(
            (await InProcess.RunAsync([.. command, mirror.Did, lender.Did, "--json"])).Json)!;
        Assert.Equal(expected, $"{{{string.Join(',', Fields.Split(' ').Select(name => $"{name}:{printed[name]}"))}}}");
        var doubting = await InProcess.RunAsync([.. command, early.Did, lender.Did]);
        Assert.Contains("Score: 0 of 100", doubting.Output);
        Assert.Contains(doubting.Output, line => line.EndsWith("not that the loans exist.", StringComparison.Ordinal));
        (await InProcess.RunAsync([.. command, mirror.Did, shorter.Did])).Fails("does not know this organization");

        peer.Cosignatures = [.. printed["cosignatures"]!.AsArray().Select(text => $"{text}")];
        peer.Show(lender);
        (await InProcess.RunAsync(
                [.. command[..3], $"127.0.0.1:{peer.Address.Port}", "--trust", mirror.Did, lender.Did]))
            .Fails("does not have the book that a witness has signed");
        peer.Show(lender.Reports("p", new(2025, 3, 1), 10));
        await mirror.Gate.VisitAsync(peer.Did);
        // A book of the same length is compared once a day, and a regular visit may have done that today.
        clock.Advance(TimeSpan.FromDays(1));
        await mirror.Gate.VisitAsync(peer.Did);
        Assert.Contains("Warnings: CONFLICT", (await InProcess.RunAsync([.. command, mirror.Did, lender.Did])).Output);
        await mirror.StopAsync();
        (await InProcess.RunAsync([.. command, mirror.Did, lender.Did])).Fails("cannot be read");

        Task AgreesAsync(TestNode node) =>
            Wait.UntilAsync(async () => await node.Public.RecordAsync(lender, Fields) == expected);
    }
}
