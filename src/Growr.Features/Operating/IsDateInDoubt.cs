namespace Growr.Features.Operating;

/// <summary>
/// Whether the node's clock has jumped ahead by over a day, or by over four days while it was off.
/// Until `confirmDate`, or until the clock is corrected, no day is closed,
/// and changes are refused with a retryable ILLEGAL_STATE.
/// </summary>
[Named("dateInDoubt"), OwnAccount]
internal sealed record IsDateInDoubt : Query<bool>
{
    protected override Task<bool> RunAsync(Call call) => Task.FromResult(call.Node.Settings.Clock.IsInDoubt);
}
