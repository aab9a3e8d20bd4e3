using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Prompts that a provider calls paid, although it has reported no payment for them. Enter these from its statement,
/// then take them off the list with `dismissPrompt`.
/// </summary>
[Named("promptsWithoutReceipt"), Needs(Act.MoveLoans)]
internal sealed record ListPromptsWithoutReceipt : ListQuery<CountedPage<AnnouncedPayment>>
{
    protected override Task<CountedPage<AnnouncedPayment>> RunAsync(Call call) =>
        call.ListedAsync(this, EntityKinds.Expected, async id =>
            await call.Node.Entities.Query<ExpectedView>(new GetExpected(id))
                is { Prompt: PromptStatus.PaidWithoutReceipt } view
                ? AnnouncedPayment.Of(view, paybill: null)
                : null);
}
