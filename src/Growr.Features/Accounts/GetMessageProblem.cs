using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>Why the gateway refuses all text messages. Null once it has taken one again.</summary>
[Named("messageProblem"), Needs(Act.MoveLoans)]
internal sealed record GetMessageProblem : Query<MessageProblem?>
{
    protected override Task<MessageProblem?> RunAsync(Call call) => Task.FromResult(call.Get<Outbox>().Metrics.Refusal);
}
