using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Swarm;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Network.Remote;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Keeps everything that a lender answers to peers, refusals included.</summary>
internal sealed class CanaryPeers(LendingHouse house) : IPeerCalls
{
    private readonly ConcurrentQueue<string> _answers = [];

    public string Text => string.Join('\n', _answers.Distinct());

    public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
    {
        var answer = await house.Gate.Get<PeerCalls>().AnswerAsync(from, method, json);
        var text = answer is CallAnswer.Value(var value) ? Encoding.UTF8.GetString(value.Span) : $"{answer}";
        _answers.Enqueue(text);
        return answer;
    }

    /// <summary>Calls every method that there is, also those that no visit has needed.</summary>
    public async Task AskAllAsync(GrowrNode caller, RemoteIntentView deal)
    {
        var (stop, lender) = (TestContext.Current.CancellationToken, deal.OrganizationDid);
        var request = Encoding.UTF8.GetBytes($$"""
            {"node": "{{house.Node.Did()}}", "ids": ["{{house.Node.Did()}}"], "organizations": ["{{lender}}"],
             "history": true, "organization": "{{lender}}", "issuer": "{{lender}}", "receipt": "{{deal.Receipts[0]}}"}
            """);
        using var line = await caller.Peers!.DialAsync(house.Node.Endpoint, stop);
        foreach (var type in house.Node.Features.Types.Where(one => one.IsDefined(typeof(ForPeersAttribute), true)))
            await line.CallAsync(UseCaseInfo.Of(type).Name, request, stop);
    }

    /// <summary>All blocks that a copy holds, also those of rows that were replaced.</summary>
    public static string BlocksOf(ICoreReader core) => string.Concat(Enumerable.Range(0, (int)core.Head.LengthBlocks)
        .Select(index => core.TryGetBlock((ulong)index, out var block) ? Encoding.Latin1.GetString(block.Span) : ""));

    /// <summary>A text with everything that is in Base64 in it, such as a receipt in a statement.</summary>
    public static string Decoded(string text) => string.Join('\n', Regex.Matches(text, "[A-Za-z0-9+/_-]{60,}")
        .Select(run => run.Value[..(run.Length / 4 * 4)].Replace('-', '+').Replace('_', '/')).Distinct()
        .Select(run => Decoded(Encoding.Latin1.GetString(Convert.FromBase64String(run)))).Prepend(text));
}
