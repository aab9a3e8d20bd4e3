using Growr.Actors.Lending;
using Growr.Actors.Rails;

namespace Growr.Features.Payments;

/// <summary>Takes every entry by hand past all guards, so that no use case has to choose among them.</summary>
internal sealed class HandEntries(IEnumerable<IEntryGuard> guards)
{
    private readonly KeyedLock _turns = new();

    /// <summary>Sends an entry unless a guard refuses it. A repeat always passes.</summary>
    /// <exception cref="RefusedError">The first refusal of a guard, or what <paramref name="send"/> throws.</exception>
    public async Task<T> EnterAsync<T>(Call call, HandEntry entry, Func<Task<T>> send)
    {
        var purpose = entry is HandEntry.Incoming money
            && (money.Rail == PaymentRail.MobileMoney || guards.Any(guard => guard.TakesTurns)) ? money.For : null;
        var answer = await InTurnAsync(purpose, async () =>
        {
            foreach (var guard in guards)
                if (await guard.RefusalAsync(call, entry) is { } refusal && !await entry.IsRepeatAsync(call))
                    throw refusal;
            return await (entry.Transfer is { } transfer
                ? call.Get<UndividedTransfers>().ChangeAsync(transfer, SendAsync)
                : SendAsync());
        });
        foreach (var guard in guards)
            await guard.EnteredAsync(call, entry);
        return answer;

        async Task<T> SendAsync()
        {
            if (entry is { Part: null, Reuse: null } || await entry.IsRepeatAsync(call))
                return await send();
            if (entry is { Part: var (typed, amount), Transfer: { } proof })
                await call.Get<UndividedTransfers>().RequireRestAsync(proof, typed, amount);
            return entry.Reuse is { } reuse
                ? await call.Get<ReusedReferences>().EnterAsync(call, reuse, send)
                : await send();
        }
    }

    /// <inheritdoc cref="IEntryGuard.ReportedAsync"/>
    public async Task<(Money Total, DateOnly On)?> ReportedAsync(Call call, string proof, LoanView loan)
    {
        foreach (var guard in guards)
            if (await guard.ReportedAsync(call, proof, loan) is { } reported)
                return reported;
        return null;
    }

    /// <inheritdoc cref="IEntryGuard.DoubtsAsync"/>
    public async Task<bool> IsDoubtedAsync(Call call, HandEntry.Incoming repayment)
    {
        foreach (var guard in guards)
            if (await guard.DoubtsAsync(call, repayment))
                return true;
        return false;
    }

    /// <summary>Checks and books in one turn for each loan, and for the capital of each project.</summary>
    public Task<T> InTurnAsync<T>(PlacePurpose? purpose, Func<Task<T>> work) => purpose is null
        ? work()
        : _turns.RunAsync([purpose.LoanKey?.Value ?? purpose.ProjectKey.Value], work);
}
