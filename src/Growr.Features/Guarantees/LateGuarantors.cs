using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Guarantees;

/// <summary>
/// After each day's end, tells loans which of their guarantors are over 30 days late with a loan or a demand. It also
/// replaces the history of a guarantor who has not paid, because a wallet shows it to others without asking us.
/// </summary>
internal sealed class LateGuarantors(
    GrowrNode node, AccountsStore store, Guarantors guarantors, People people, CreditHistories histories)
    : Job<TenantId>("late-guarantors")
{
    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Days];

    public override int KeysAtOnceMax => 1;

    // The next day's end repeats a run that a restart has cut.
    public override Task<IEnumerable<TenantId>> FindAsync() => Found([]);

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        if (!await store.DoAsync(db => db.Set<GuaranteeLoanRow>().AnyAsync(row => row.TenantId == tenant.Value)))
            return Next.Done;
        var lists = await (await node.ListsAsync(tenant)).AgedAsync();
        var overdue = lists.Loans(new() { IsRunning = true, LateByMoreThan = LateDaysMax })
            .Concat(lists.Loans(new() { Status = LoanStatus.WrittenOff }).Where(loan => loan.Outstanding.IsPositive));
        var late = (await people.BorrowersAsync(tenant, [.. overdue.Select(loan => loan.UserDid)])).Values
            .Select(person => person.Id).ToHashSet();
        var doubtful = new List<ActorId?>();
        foreach (var loan in lists.Rows(Tables.Loans, GuaranteeAccess.Waiting(LoanWaits.GuarantorCheck)).ToList())
            doubtful.AddRange(
                (await guarantors.OfAsync(tenant, loan.Key))!.Guarantees.Select(one => guarantors.IdOf(tenant, one)));
        foreach (var person in late.Union(doubtful.OfType<ActorId>()))
        {
            stop.ThrowIfCancellationRequested();
            await NoteAsync(tenant, person, late.Contains(person));
        }
        return Next.Done;
    }

    private async Task NoteAsync(TenantId tenant, ActorId person, bool hasLateLoan)
    {
        var today = await node.TodayAsync(tenant);
        var all = await guarantors.GivenAsync(tenant, person);
        var isUnpaid = all.Exists(given => given.IsUnpaidOn(today));
        var isLate = hasLateLoan || isUnpaid;
        foreach (var (loan, guarantee) in all)
            if (guarantee.Status == GuaranteeStatus.Running && guarantee.IsLate != isLate)
                (await node.Lending.Send(new GuaranteeCommands.NoteGuarantorLate(LendingGateway.IdOf(tenant, loan.Key),
                    new(Ids.NewRandom()), ActorId.System, guarantee.Number, isLate))).OrThrow();
        if (isUnpaid)
            await histories.TryUpdateAsync(WalletGateway.IdOf(tenant, person), isLook: true);
    }

    private const int LateDaysMax = 30;
}
