using Akka.Actor;
using Growr.Actors.Accounting;
using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Features.Accounting;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Stores the <see cref="MissingCashShares"/> in the funding accounts, when a manual entry is confirmed, and before a
/// month is closed or own money is taken out. Each new day makes up for network fees, payments, and a crash between
/// two accounts.
/// </summary>
internal sealed class CashSharing(GrowrNode node, Months months, FundedLoans loans, IEnumerable<ILedgerSource> sources)
    : Job<TenantId>("missing-cash"), ICashSharing
{
    // An organization's shares are calculated and stored by one caller at a time.
    private readonly KeyedLock _turns = new();

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Days];

    public override int KeysAtOnceMax => 1;

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        try
        {
            await ShareAsync(key);
            return Next.Done;
        }
        // Days or books are still catching up, which their own jobs report.
        catch (AskTimeoutException)
        {
            return Next.After(AfterFault);
        }
    }

    public Task ShareAsync(TenantId tenant) => _turns.RunAsync([tenant.Value], async () =>
    {
        var postings = (await CashBook.AllAsync(node, tenant)).SelectMany(OfficePostings.Of).ToList();
        foreach (var source in sources)
            postings.AddRange(await source.CostsAsync(tenant));
        var hasCosts = postings.Exists(posting => posting.Lines.Any(CashShortfall.IsResult));
        if (hasCosts)
            await ShareAsync(tenant, postings);
        return hasCosts;
    });

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];

    private async Task ShareAsync(TenantId tenant, List<Posting> postings)
    {
        var lists = await node.ListsAsync(tenant);
        var firstOpenOn = (await months.AllAsync(tenant)).LastOrDefault()?.Month.AddMonths(1) ?? DateOnly.MinValue;
        var accounts = await Task.WhenAll(node.BooksOf(tenant).Read("projects").Rows(BookKeys.AllProjects)
            .Select(row => node.Funding.Find(tenant, new(row.Key[BookKeys.AllProjects.Length..]))));
        // The oldest project takes a cent that rounding leaves between equal shares.
        foreach (var alike in accounts.OfType<FundingView>()
            .OrderBy(account => account.Rows.FirstOrDefault()?.RecordedAt).GroupBy(account => account.Currency))
        {
            var shortfall = CashShortfall.ChangesOf(postings, alike.Key).ToList();
            var projects = new List<MissingCashShares.Project>();
            foreach (var account in alike)
                projects.Add(new(account, PaymentsOf(account, lists).Concat(ChargesOf(account, lists)))
                {
                    Stakes = shortfall is [] && account.Missing is null ? null : await StakesAsync(tenant, account),
                });
            var shares = MissingCashShares.WithCosts(projects, MissingCashShares.Of(projects, shortfall, firstOpenOn),
                CashShortfall.ChangesOf(postings.Where(IsCashDifference), alike.Key));
            foreach (var (account, missing) in alike.Zip(shares))
                if (missing.Since(account.MissingOrNone()) is not null)
                    await NoteAsync(FundingGateway.IdOf(tenant, account.ProjectKey), missing);
        }
    }

    private static bool IsCashDifference(Posting posting) =>
        posting.Lines.Any(line => line.Account == LedgerAccount.CashDifferences);

    private async Task<InvestorStakes?> StakesAsync(TenantId tenant, FundingView account) =>
        InvestorStakes.AreIn(account) ? InvestorStakes.Of(account, await loans.SumsAsync(tenant, account)) : null;

    private async Task NoteAsync(EntityId funds, MissingCash missing)
    {
        var note = new MissingCashCommands.NoteMissingCash(funds, new(Ids.NewRandom()), ActorId.System, missing);
        if ((await node.Funding.Send(note)).OrThrow() is Replies.Done done)
            await node.BooksOf(funds.Tenant).ShowAsync(funds, done.Version);
    }

    private static IEnumerable<DatedAmount> PaymentsOf(FundingView account, ListReader lists) =>
        from sum in lists.Sums(Tables.Payments, new(SumKind.ByDay, Part: account.ProjectKey.Value) { IsBySlot = true })
        let payments = new PaymentSum(sum)
        where payments.Status == PaymentStatus.Confirmed
        select new DatedAmount(DateOnly.FromDayNumber(sum.Key.Slot), payments.Direction.Signed(payments.Amount));

    private static IEnumerable<DatedAmount> ChargesOf(FundingView account, ListReader lists) =>
        from sum in lists.Sums(Tables.Loans, new(SumKind.Deducted, Part: account.ProjectKey.Value) { IsBySlot = true })
        select new DatedAmount(DateOnly.FromDayNumber(sum.Key.Slot), -sum[0]);
}
