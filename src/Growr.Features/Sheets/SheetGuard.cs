using Growr.Actors.Payments;
using Growr.Features.Payments;

namespace Growr.Features.Sheets;

/// <summary>Keeps a sheet and its payments alike: only a correction of the sheet takes one of them back.</summary>
internal sealed class SheetGuard : IEntryGuard
{
    public Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) => Task.FromResult(
        entry is HandEntry.PaymentReversal { Payment.Method: ConfirmationMethod.Sheet }
            ? new RefusedError(Codes.IllegalState, "This payment is a line of a collection sheet. Correct the sheet "
                + "instead.")
            : null);
}
