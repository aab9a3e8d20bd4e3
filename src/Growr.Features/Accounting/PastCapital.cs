using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>An organization's entries of capital, as they stood at each closing. For one thread.</summary>
internal sealed class PastCapital(BookingCalendar calendar, OtherPostings others)
{
    private readonly Dictionary<ProjectKey, FundingView> _invested = [];
    private readonly Dictionary<ulong, HashSet<FundingKey>> _counting = [];
    private readonly HashSet<string> _own = [];

    public static async Task<PastCapital> OpenAsync(GrowrNode node, PastLoans loans, OtherPostings others)
    {
        var capital = new PastCapital(loans.Calendar, others);
        foreach (var (project, entry) in capital.EntriesAt(others.FundingBlocks))
            if (CapitalPostings.IsOwn(entry.Row))
                capital._own.Add(entry.Row.Key.Value);
            else if (!capital._invested.ContainsKey(project))
                capital._invested[project] = (await node.Funding.Find(loans.Tenant, project))!;
        return capital;
    }

    public bool IsOwn(Posting posting) => _own.Contains(posting.Document);

    public CapitalAccruals Accruals() => new(calendar, _invested, CountingOn) { WithLostCashOn = WithLostCashOn };

    private FundingView WithLostCashOn(FundingView account, DateOnly day)
    {
        var project = account.ProjectKey;
        var lost = MissingCash.None(account.Currency).Plus(Amounts(BookKeys.LostCashOf(project)))
            .PlusUses(Amounts(BookKeys.UsedCashOf(project)));
        return account with
        {
            Missing = lost with { OwedFrom = Rows(BookKeys.CashOwedFrom(project)).LastOrDefault()?.Day("on") },
            CostWriteOffs = [.. Amounts(BookKeys.CostWriteOffsOf(project))],
        };

        IEnumerable<JsonObject> Rows(string prefix) =>
            others.Funding.Changes(prefix, 0, BlocksOn(day)).Select(row => row.Value!);

        IEnumerable<DatedAmount> Amounts(string prefix) =>
            Rows(prefix).Select(row => new DatedAmount(row.Day("on"), row.Amount("amount", account.Currency)));
    }

    private ulong BlocksOn(DateOnly day) => (ulong?)calendar.ClosingOf(day)?.FundingBlocks ?? others.FundingBlocks;

    private HashSet<FundingKey> CountingOn(DateOnly day)
    {
        var blocks = BlocksOn(day);
        return _counting.GetValueOrDefault(blocks) ?? (_counting[blocks] =
        [
            .. from one in EntriesAt(blocks)
               where one.Entry.Status == FundingRowStatus.Confirmed
               select one.Entry.Row.Key,
        ]);
    }

    private List<(ProjectKey Project, FundingRowView Entry)> EntriesAt(ulong blocks) =>
    [
        .. from row in blocks == others.FundingBlocks
               ? others.Capital
               : others.Funding.Changes(BookKeys.AllFunding, 0, blocks).Select(one => one.Value!)
           select (new ProjectKey(row.Text("projectKey")), LedgerRows.CapitalOf(row)),
    ];
}
