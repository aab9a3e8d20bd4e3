using Growr.Actors.Lending;

namespace Growr.Features.Payments;

/// <summary>Keeps entries by hand from repeating or undoing what a feature knows about the same money.</summary>
internal interface IEntryGuard
{
    /// <summary>True while its feature books money in <see cref="HandEntries.InTurnAsync"/>.</summary>
    bool TakesTurns => false;

    /// <returns>Null if nothing speaks against the entry. A guard need not recognize repeats.</returns>
    Task<RefusedError?> RefusalAsync(Call call, HandEntry entry);

    /// <summary>Whether a repayment that was not refused must wait for approval, as it may count already.</summary>
    Task<bool> DoubtsAsync(Call call, HandEntry.Incoming repayment) => Task.FromResult(false);

    /// <summary>The amount and day that a provider has reported for a transfer; null if none has.</summary>
    Task<(Money Total, DateOnly On)?> ReportedAsync(Call call, string proof, LoanView loan) =>
        Task.FromResult<(Money, DateOnly)?>(null);

    /// <summary>Runs after an entry or its repeat was accepted, before the answer. A crash can skip it.</summary>
    Task EnteredAsync(Call call, HandEntry entry) => Task.CompletedTask;
}
