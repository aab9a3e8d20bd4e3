using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// The cash book, newest value date first. Agents get their own deposits. Admins get those of everybody, and the
/// withdrawals and manual entries of the office.
/// </summary>
/// <param name="Search">Only entries with this whole reference, or whose key begins with these 8 characters.</param>
/// <param name="Waiting">True for only those with a proposal that waits.</param>
/// <param name="AgentId">Only the deposits of this person.</param>
/// <param name="Key">Only the entry with this key.</param>
[Named("cashEntries"), Needs(Act.CollectCash), Costly]
internal sealed record ListCashEntries(
    string? Search = null, bool Waiting = false, ActorId? AgentId = null, string? Key = null)
    : ListQuery<Page<CashEntry>>
{
    protected override async Task<Page<CashEntry>> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var entries = call.May(Act.MoveLoans)
            ? await CashBook.AllAsync(call.Node, call.OwnTenant)
            : [.. await CashBook.OfAsync(call.Node, call.FloatOf(call.User))];
        return this.PageOf(entries.Where(IsWanted).Select(call.Opened), "cash/", entry =>
            $"{int.MaxValue - entry.Facts.On.DayNumber}/{long.MaxValue - entry.At.UtcTicks}/{entry.Key}");
    }

    private bool IsWanted(CashEntry entry) => (!Waiting || entry.Proposal is { DecidedBy: null })
        && (AgentId is null || entry.AgentId == AgentId) && (Key is null || entry.Key == Key)
        && (Search is null || Reference.IsSame(entry.Facts.Reference, Search)
            || Reference.IsSame(ShortNumber.Of(entry.Key), Search));
}
