using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Loans;

/// <summary>
/// Notices that a clock which was ahead has been corrected. The business date never goes back, so it is then ahead of
/// the calendar. Only people know which of the two is right, so the job leaves a <see cref="ClockProposal"/>.
/// </summary>
internal sealed class EarlyDaysJob(GrowrNode node, AccountsStore store, AccountKeys keys, DoneCommands commands)
    : Job<TenantId>("early-days")
{
    // A demo closes its days by a clock of its own.
    public override bool IsOn => node.Settings.Clock is CheckedClock;

    public override int KeysAtOnceMax => 1;

    public override Task<IEnumerable<TenantId>> FindAsync() => Found(node.OrganizationsHere
        .Where(organization => !organization.IsSandbox && node.Dates.DaysBehind(organization) < 0)
        .Select(organization => organization.Id));

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        if (await EarlyDaysAsync(key) is not { } days)
            return Next.Done;
        // The business date names the incident, so that a decided proposal is not made again on the next day.
        var subject = $"{days.UntilOn:O}";
        var command = new CommandId($"early-days:{key}:{subject}");
        if (await store.DoAsync(db => commands.HasAsync(db, command)))
            return Next.Done;
        var change = new EarlyDays(days, [.. Charges(await node.ListsAsync(key), key, days, stop)]);
        var kind = ClockProposal.Kind;
        var proposal = new Proposal<EarlyDays>(
            subject, change, ActorId.System, node.Now, Id: $"{kind.Name}-{Ids.NewRandom()}");
        await store.DoAsync(async db => (await commands.TakeAsync(db, command)).OrThrow() || change.Loans.IsEmpty
            ? null
            : await db.PutAsync(keys.Of(key), key, kind.Name, proposal, kind.Lifetime));
        return Next.Done;
    }

    private async Task<DelinquencyPause?> EarlyDaysAsync(TenantId tenant)
    {
        if (node.FindOrganization(tenant) is not { } organization || await node.Dates.OfAsync(tenant) is not { } on)
            return null;
        var dayAt = await node.Dates.DaysOfAsync(organization);
        var today = dayAt(node.Now);
        return dayAt(node.Now + DriftMax) < on && on <= today.AddDays(DaysMax) ? new(today, on) : null;
    }

    private IEnumerable<EarlyCharge> Charges(
        ListReader lists, TenantId tenant, DelinquencyPause days, CancellationToken stop)
    {
        var paidOut = lists.Loans(new LoanFilter()).Where(loan => loan.IsPaidOut)
            .Select(loan => LendingGateway.IdOf(tenant, loan.Key)).ToList();
        return
            from some in paidOut.Chunk(LoansPerRead)
            from loan in Read(some)
            let charged = PausedDays.ChargedOn(loan, days)
            where charged is not null
            orderby charged.Value.MinorUnits descending
            select new EarlyCharge(loan.Key, charged.Value);

        IEnumerable<Loan> Read(EntityId[] loans)
        {
            stop.ThrowIfCancellationRequested();
            return node.Journal.ReadOf(loans, upTo: long.MaxValue)
                .AggregateBy(row => row.Entity, Loan.Empty, (loan, row) => loan.Apply((ILoanEvent)row.Event))
                .Select(read => read.Value);
        }
    }

    // A clock that steps back over midnight by less than this has not closed a day that matters.
    private static readonly TimeSpan DriftMax = TimeSpan.FromHours(1);

    // A greater distance means that the clock has lost its time, as one without a battery does.
    private const int DaysMax = 366;
    private const int LoansPerRead = 200;
}
