using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Sheets;

/// <summary>
/// Gives no new code to an agent who is above the limit already. The payment that crosses it counts, and so does every
/// code that was requested before, because that cash has changed hands.
/// </summary>
internal sealed class AgentCashLimit(SheetIndex sheets) : ICashLimit
{
    public async Task RequireRoomAsync(Call call)
    {
        if (call.Caller.Role != Role.OriginatorAgent || call.Organization.AgentCashMax is not { } max)
            return;
        // The office could not receive the agent's cash now, so a refusal would leave no way to record the payment.
        if (call.Node.Settings.Clock.IsInDoubt || await call.Books.StatesAsync() is null)
            return;
        var cash = (await AgentCash.ReadAsync(call, await sheets.UnsettledAsync(call.Tenant), call.User))[0].Total;
        if (cash > max)
            throw new RefusedError(Codes.LimitExceeded, $"You answer for {cash} in cash, and the limit is {max}. "
                + $"Give this money back to the borrower, and hand your cash over to the office.");
    }
}
