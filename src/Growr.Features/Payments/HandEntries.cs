using Growr.Actors.Lending;
using Growr.Actors.Rails;

namespace Growr.Features.Payments;

/// <summary>Takes every entry by hand past all guards, so that no use case has to choose among them.</summary>
internal sealed class HandEntries(IEnumerable<IEntryGuard> guards)
{
    // By loan, or by project for capital, so that money is not both entered here and posted by a rail.
    private readonly KeyedLock _turns = new();

    /// <summary>Sends an entry unless a guard refuses it. A repeat always passes.</summary>
    /// <remarks>
    /// The sending is a callback inside the locks, so no command can skip a guard, and a divided transfer keeps its
    /// note when nobody knows whether the entry was stored.
    /// </remarks>
    /// <exception cref="RefusedError">The first refusal of a guard, or what <paramref name="send"/> throws.</exception>
    public async Task<T> EnterAsync<T>(Call call, HandEntry entry, Func<Task<T>> send)
    {
        var purpose = entry is HandEntry.Incoming money
            && (money.Rail == PaymentRail.MobileMoney || guards.Any(guard => guard.TakesTurns)) ? money.For : null;
        T answer;
        using (await _turns.AcquireAsync(KeysOf(purpose)))
        {
            await GuardAsync(call, entry);
            answer = await (entry.Transfer is { } transfer
                ? call.Get<UndividedTransfers>().ChangeAsync(transfer, () => SendAsync(call, entry, send))
                : SendAsync(call, entry, send));
        }
        await EnteredAsync(call, entry);
        return answer;
    }

    /// <summary>The same for further parts of one transfer, which are sent together and so share commits.</summary>
    /// <exception cref="RefusedError">The first refusal of a guard, or what <paramref name="send"/> throws.</exception>
    public async Task<T> EnterPartsAsync<T>(Call call, HandEntry.Incoming[] parts, Func<Task<T>> send)
    {
        var (transfers, proof) = (call.Get<UndividedTransfers>(), parts[0].Transfer!.Value);
        T answer;
        using (await _turns.AcquireAsync(parts.SelectMany(part => KeysOf(part.For))))
        {
            await Task.WhenAll(parts.Select(part => GuardAsync(call, part)));
            answer = await transfers.ChangeAsync(proof, async () =>
            {
                var (typed, none) = (parts[0].Part!.Value.Transfer, Money.Zero(parts[0].Amount.Currency));
                var amounts = await Task.WhenAll(
                    parts.Select(async part => await part.IsRepeatAsync(call) ? none : part.Amount));
                await transfers.RequireRestAsync(proof, typed, amounts.Aggregate((sum, amount) => sum + amount));
                return await send();
            });
        }
        foreach (var part in parts)
            await EnteredAsync(call, part);
        return answer;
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
    public Task<T> InTurnAsync<T>(PlacePurpose? purpose, Func<Task<T>> work) => _turns.RunAsync(KeysOf(purpose), work);

    /// <summary>Why a guard would refuse the entry now; null if none would.</summary>
    public async Task<Refusal?> ObstacleAsync(Call call, HandEntry entry)
    {
        foreach (var guard in guards)
            if (await guard.RefusalAsync(call, entry) is { } refused)
                return refused.Refusal;
        return null;
    }

    private async Task GuardAsync(Call call, HandEntry entry)
    {
        foreach (var guard in guards)
            if (await guard.RefusalAsync(call, entry) is { } refusal && !await entry.IsRepeatAsync(call))
                throw refusal;
    }

    private async Task EnteredAsync(Call call, HandEntry entry)
    {
        foreach (var guard in guards)
            await guard.EnteredAsync(call, entry);
    }

    private static string[] KeysOf(PlacePurpose? purpose) =>
        purpose is null ? [] : [purpose.LoanKey?.Value ?? purpose.ProjectKey.Value];

    private static async Task<T> SendAsync<T>(Call call, HandEntry entry, Func<Task<T>> send)
    {
        if (entry is { Part: null, Reuse: null } || await entry.IsRepeatAsync(call))
            return await send();
        if (entry is { Part: var (typed, amount), Transfer: { } proof })
            await call.Get<UndividedTransfers>().RequireRestAsync(proof, typed, amount);
        return await (entry.Reuse is { } reuse ? call.Get<ReusedReferences>().EnterAsync(call, reuse, send) : send());
    }
}
