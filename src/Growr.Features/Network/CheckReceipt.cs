using Growr.Features.Funding;

namespace Growr.Features.Network;

/// <summary><see cref="VerifyReceipt"/> for other nodes.</summary>
[Named("verifyReceipt")]
internal sealed record CheckReceipt(string Receipt) : PeerCall<ReceiptCheck>
{
    protected override Task<ReceiptCheck> RunAsync(Call call) =>
        call.Gate.AskAsync(call.Caller, new VerifyReceipt(Receipt), call.Stop);
}
