using Growr.Actors.Rails;
using Growr.Actors.Statements;
using Growr.Features.Accounts.Approving;
using Growr.Features.Rails.Providers;
using Growr.Features.Statements;

namespace Growr.Features.Rails;

/// <summary>A provider through which no money leaves until its statement was compared with the books.</summary>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Title">What people call it.</param>
/// <param name="Since">The first day of which the books may lack payouts.</param>
internal sealed record RestoreHold(string Provider, string Title, DateOnly Since)
{
    public static async Task<RestoreHold?> FindAsync(Call call, ProviderKind kind) =>
        await call.Get<RestoreHolds>().SinceAsync(call.OwnTenant, kind.Name) is { } since
            ? new(kind.Name, kind.Title, (await call.Node.Dates.DaysOfAsync(call.Organization))(since - Margin))
            : null;

    /// <summary>Lets money leave again if the books have all that the statement shows as paid.</summary>
    /// <param name="call">Of an admin.</param>
    /// <param name="provider">Whose statement it is.</param>
    /// <param name="read">Reads the statement.</param>
    /// <param name="wishes">What the caller says of it.</param>
    /// <param name="notForLoans">Lines that do not belong in the books, as the refusal names them.</param>
    /// <param name="isComplete">See <see cref="ResumePayouts.IsComplete"/>.</param>
    /// <returns>False while this waits for a second admin.</returns>
    /// <exception cref="RefusedError">VALIDATION, or ILLEGAL_STATE with the lines that the books lack.</exception>
    public static async Task<bool> EndAsync(
        Call call, string provider, Func<StatementHints, Task<Statement>> read, StatementWishes wishes,
        IReadOnlyCollection<string> notForLoans, bool isComplete)
    {
        if (await FindAsync(call, RailAccess.KindOf(provider)) is not { Since: var since } hold)
            return true;
        if (await call.Get<RestoreHolds>().OfFormerHostAsync(call.OwnTenant) is { } refusal)
            throw new RefusedError(refusal);
        var today = (await call.Node.Dates.DaysOfAsync(call.Organization))(call.Now);
        var hasBalances = false;
        List<string> notFinal = [];
        var found = await new StatementDesk(call.Node)
            .ReconcileAsync(call.Caller, async hints => Checked(await read(hints)), wishes);
        if (found.UnknownPayouts(since, notForLoans) is [_, ..] lines)
            throw new RefusedError(Codes.IllegalState, $"The statement shows money going out that the books do not "
                + $"have: {string.Join(", ", lines.Take(NamedMax))}. Confirm each payout of a loan with its reference, "
                + "and name the others as not for loans.");
        if (!isComplete && !hasBalances)
            throw RefusedError.Invalid("isComplete", "This statement has no balances, so missing rows would not show. "
                + "Send one with balances, or confirm that it is complete.");
        if (!isComplete && !await IsOfAccountAsync(call, provider, found))
            throw RefusedError.Invalid("isComplete", "This statement lacks payouts that the books have, so it may be "
                + "of another account. Send one that begins before the last known payout, or confirm that it is "
                + "complete.");
        var currency = call.Organization.Currency;
        var total = found.UnknownDebits(since).Select(entry => entry.Amount)
            .Where(amount => amount.Currency == currency).Aggregate(Money.Zero(currency), (sum, one) => sum + one);
        var resumption = new Resumption(hold, [.. found.UnknownPayouts(since, except: []).Union(notFinal)], total);
        return await call.Get<Proposals>().SubmitAsync(call, ResumptionProposal.Kind, provider, resumption)
            == ProposalOutcome.Done;

        Statement Checked(Statement statement)
        {
            if (!statement.Periods.IsEmpty && statement.Periods.All(period => period.Until < since))
                throw RefusedError.Invalid(
                    "statement", $"This statement ends before the backup. Send the one from {since:O} until today.");
            if (!isComplete && statement.Balances.Any(one => one.HasGap))
                throw RefusedError.Invalid("isComplete", "The entries of this statement do not add up to its balances, "
                    + "so rows may be missing. Download it again without a filter, or confirm that it is complete.");
            hasBalances = !statement.Balances.IsEmpty;
            if (!isComplete && statement.FirstUncoveredIn(new(since, today)) is { } day)
                throw RefusedError.Invalid("isComplete", $"This statement does not show that it covers {day:O}. Send "
                    + $"the one from {since:O} until today, or confirm that it is complete.");
            notFinal = [.. statement.PendingLines().Select(line => $"#{line}")];
            var pending = notFinal
                .ExceptBy(notForLoans.Select(Reference.Canonical), Reference.Canonical).Take(NamedMax).ToList();
            return pending is [] ? statement : throw new RefusedError(Codes.IllegalState,
                $"The payments in these lines are not final yet: {string.Join(", ", pending)}. Send a later statement, "
                + $"or name them as not for loans.");
        }
    }

    /// <summary>It shows a known payout, and lacks none that the node has sent through this provider.</summary>
    private static async Task<bool> IsOfAccountAsync(Call call, string provider, Reconciliation found)
    {
        var matched = found.Entries.Where(one => one.Outcome == ReconciledAs.Matched).Select(one => one.Booked!);
        return await ProvidersAsync(matched).AnyAsync(name => name is null || name == provider)
            && !await ProvidersAsync(found.Missing).ContainsAsync(provider);

        // A payout that was entered by hand has none.
        async IAsyncEnumerable<string?> ProvidersAsync(IEnumerable<BookedMovement> movements)
        {
            foreach (var one in movements)
                if (one is { Kind: MovementKind.Payment, IsIncoming: false, Account: PaymentRail.MobileMoney })
                    yield return (await call.Node.Entities.Query<PayoutView>(
                        new GetPayout(Payout.IdOf(call.Tenant, new(one.Key)))))?.Order.Provider;
        }
    }

    private const int NamedMax = 50;

    // The tables of a backup may be a moment newer than its events.
    private static readonly TimeSpan Margin = TimeSpan.FromHours(1);
}
