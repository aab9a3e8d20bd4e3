using System.Collections.Concurrent;
using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>An admin posts one shilling after another to the newest loan.</summary>
internal sealed class SmallRepayments(Office office, Recorder recorder)
{
    private readonly string _loan = office.NewestLoans[^1].Key;
    private readonly ConcurrentQueue<long> _answers = [];

    public int Acknowledged => _answers.Count;

    /// <inheritdoc cref="Pulse.AnswersSince"/>
    public TimeSpan[] AnswersSince(long moment) =>
        [.. _answers.Where(at => at > moment).Select(at => Stopwatch.GetElapsedTime(moment, at))];

    public async Task PostAsync()
    {
        await office.StepAsync(office.Admin, "addRepayment", $"""
            loanKey: "{_loan}", amount: {Office.Kes(1)}, rail: BANK, proof: "FT{recorder.Next():00000000}",
            isUnusual: true
            """, amount: 1);
        _answers.Enqueue(Stopwatch.GetTimestamp());
    }

    public async Task<decimal> RepaidAsync() =>
        (await office.Admin.AskAsync($$"""{ loan(key: "{{_loan}}") { repaidAmount { amount } } }"""))
        .Number("repaidAmount.amount");
}
