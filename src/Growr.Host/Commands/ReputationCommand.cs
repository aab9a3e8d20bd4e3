using System.CommandLine;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary><c>growr network reputation</c>. It needs no node, and checks every signature itself.</summary>
internal static class ReputationCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var did = new Argument<string>("DID") { Description = "The DID of the organization." };
        var peer = new Option<string>("--peer")
        {
            Description = "A mirror that keeps its books.",
            HelpName = "HOST:PORT",
            Required = true,
        };
        var trust = new Option<string[]>("--trust")
        {
            Description = "A witness whose signatures count. Can be repeated.",
            HelpName = "DID",
        };
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs." };
        var command = new Command("reputation", "Compute a lender's score from a mirror.") { did, peer, trust, json };
        command.SetAction(async (arguments, stop) =>
        {
            var address = Arguments.Peer(arguments.GetValue(peer)!);
            var trusted = arguments.GetValue(trust)!.Select(NetworkOptions.Did).ToHashSet();
            await using var reader = await LonePeer.StartAsync();
            try
            {
                using var line = await reader.Peers.DialAsync(address, stop);
                Print(
                    new Output(output, errors, arguments.GetValue(json)),
                    await ComputeAsync(line, arguments.GetValue(did)!, trusted, stop));
            }
            catch (Exception fault) when (fault is PeerLostException or RefusedError)
            {
                throw new UserError($"The peer at {address} cannot be read. {Printable.Text(fault.Message)}");
            }
        });
        return command;
    }

    private static async Task<Reputation> ComputeAsync(
        IPeerLine line, string did, HashSet<string> trusted, CancellationToken stop)
    {
        var answer = await line.CallAsync<HeadList>("heads", new GetHeads([did], History: true), metrics: null, stop);
        if (answer.Organizations is not [{ Manifest: { } text } heads]
            || !OrganizationManifest.TryRead(text, out var manifest) || manifest.Did != did)
            throw new UserError("The peer does not know this organization. Check the DID, or ask another mirror.");
        var now = TimeProvider.System.GetUtcNow();
        var signed = heads.Cosignatures.Select(one => Cosignature.TryRead(one, now, out var read) ? read : null)
            .OfType<Cosignature>().Where(one => trusted.Contains(one.Witness)).ToList();
        var lender = new LenderFacts(manifest, PublicRecord.Empty)
        {
            IsListed = heads.Listed != false,
            IsInConflict = heads.Conflicts.Any(one => one.ProvenAgainst(manifest) is not null),
        };
        try
        {
            if (!lender.IsInConflict) lender = await ReadAsync(line, lender, signed, now, stop);
        }
        catch (BookConflictException)
        {
            lender = lender with { IsInConflict = true };
        }
        return Reputation.Of(lender, signed, now);
    }

    private static async Task<LenderFacts> ReadAsync(
        IPeerLine line, LenderFacts lender, List<Cosignature> signed, DateTimeOffset now, CancellationToken stop)
    {
        var read = await Reading.OfAsync(lender.Manifest, CopyAsync, now)
            ?? throw new UserError("The books of this organization are malformed or too large, so it has no score.");
        return lender with { Record = read.Record, Book = read.Loans.Book, LengthBlocks = read.Loans.LengthBlocks };

        // Otherwise a peer could put the witnessed months beside an earlier or an invented book.
        async Task<BookExcerpt?> CopyAsync(ListedBook book, string prefix)
        {
            using var copy = await line.OpenAsync(book.Key, stop);
            foreach (var head in signed.SelectMany(one => one.Books).Where(head => head.Key == book.Key).Distinct())
            {
                if (head.LengthBlocks <= copy?.Core.Head.LengthBlocks)
                    await copy.CopyTreeAsync(head.LengthBlocks, stop);
                if (copy is null || head.Fits(copy.Core) != true)
                    throw new UserError("The peer does not have the book that a witness has signed. Ask that witness.");
            }
            return await BookExcerpt.CopyAsync(copy, prefix, ulong.MaxValue, stop);
        }
    }

    private static void Print(Output print, Reputation record)
    {
        if (print.IsJson) print.Json(System.Text.Json.JsonSerializer.SerializeToNode(record, PeerJson.Options));
        print.Say(record.Score is null ? "Score: none yet" : $"Score: {record.Score} of 100");
        if (record.Quality is not null) print.Say($"Quality of repayment: {record.Quality} %");
        print.Say($"Witnessed months: {record.WitnessedMonths}");
        var warnings = record.Warnings.Select(one => $"{one}".ToUpperInvariant()).DefaultIfEmpty("none");
        print.Say($"Warnings: {string.Join(", ", warnings)}");
        if (record.OutdatedSince is { } month) print.Say($"The score uses figures of {month:yyyy-MM}.");
        if (record.HighestLate is (var from, > 0 and var to))
            print.Say($"Portfolio at risk (PAR 30) in one project: {(from == to ? "" : $"{from} to ")}{to} %");
        if (record.HighestAtRisk is (var least, > 0 and var most))
            print.Say($"Principal at risk in one project: {(least == most ? "" : $"{least} to ")}{most} %");
        if (record.Book is not null) print.Say($"Book of loans: {record.Book}, {record.Length} blocks");
        print.Say("These are the lender's own figures. Witnesses show that they were not changed afterwards, "
            + "not that the loans exist.");
    }
}
