namespace Growr.Features.Operating;

/// <summary>
/// Whether the node's clock is over 31 days past the last date that it has accepted. Until `confirmDate`, or until the
/// clock is corrected, no day is closed, and changes are refused with a retryable ILLEGAL_STATE.
/// </summary>
[Named("dateInDoubt"), OwnAccount]
internal sealed record IsDateInDoubt : Query<bool>
{
    protected override Task<bool> RunAsync(Call call) => Task.FromResult(call.Node.Settings.Clock.IsInDoubt);
}
