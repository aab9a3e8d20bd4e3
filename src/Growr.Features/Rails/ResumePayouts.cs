using System.Collections.Immutable;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Statements;

namespace Growr.Features.Rails;

/// <summary>
/// Lets money leave through a provider again after a restore. ILLEGAL_STATE names the payments that have left since the
/// backup and are not in the books: enter each with `addDisbursement` or `addReturn`, and confirm it with its
/// reference. False while it waits for a second admin, who sends the same or uses `confirmProposal`.
/// </summary>
/// <param name="Provider">Name of the provider, as `restoreHolds` lists it.</param>
/// <param name="Statement">Statement of the account that pays out, from `since` in `restoreHolds` until today; at most
/// 200000 characters. The office takes larger files and workbooks.</param>
/// <param name="NotForLoans">Those of the named payments that do not belong in the books, such as rent.</param>
/// <param name="DateOrder">Order of day and month in dates such as 03/04/2026, if nothing in the file shows it.</param>
/// <param name="DecimalSeparator">Decimal separator of amounts such as 10.000, if nothing in the file shows it.</param>
/// <param name="IsComplete">True confirms that no payout is missing from a statement that does not show it by its days,
/// its balances and a known payout. Otherwise such a statement is refused, under every policy.</param>
/// <param name="Columns">What columns of this table contain, as for `reconcile`.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ResumePayouts(
    string Provider, string Statement, ImmutableArray<string>? NotForLoans = null, DateOrder? DateOrder = null,
    DecimalSeparator? DecimalSeparator = null, bool? IsComplete = null, IReadOnlyList<LayoutColumn>? Columns = null)
    : ApprovingCommand<bool>
{
    protected override Task<bool> RunAsync(Call call) => Statement.Length > CharactersMax
        ? throw RefusedError.Invalid("statement", $"At most {CharactersMax} characters are read from this argument. "
            + $"Send the file under Mobile money in the office.")
        : RestoreHold.EndAsync(call, Provider, hints => Task.FromResult(StatementFile.Read(Statement, hints)),
            Wishes, NotForLoans ?? [], IsComplete == true);

    private StatementWishes Wishes => new()
    {
        DateOrder = DateOrder,
        DecimalSeparator = DecimalSeparator,
        Renamed = StatementWishes.RenamedBy(Columns),
    };

    private const int CharactersMax = 200_000;
}
